# The application's panel, and Replay with one change.
