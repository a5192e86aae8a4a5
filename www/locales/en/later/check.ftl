### The diagnosis of a pasted cluster or a project in `slotlab check`.
