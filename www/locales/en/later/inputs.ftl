# inputs
