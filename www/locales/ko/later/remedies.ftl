### Remedies, and their results on a copy of the cluster.
