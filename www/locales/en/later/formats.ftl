### Links, recordings and exercise files: versions and limits.
