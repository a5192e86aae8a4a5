### Saved data: export, import, and what cannot be opened.
