# Client libraries and their options.
