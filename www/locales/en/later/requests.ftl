# The Requests view.
