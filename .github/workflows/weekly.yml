# Runs the release's tests and the recipes every week. GitHub disables a workflow that has a schedule in forks and
# after 60 idle days, so no workflow that checks pushes may have one.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  exhaustive:
    runs-on: ubuntu-latest
    # The tests compare with Redis 7.0.15, which is the version in Debian 12.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 240
    env:
      CI: 'true'
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/test-tools
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: cargo xtask test --exhaustive

  recipes:
    uses: ./.github/workflows/recipes.yml
