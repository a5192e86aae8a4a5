# Runs the checks that are too slow for every push, or that can fail without a change. Nothing waits for them.
# GitHub disables a workflow that has a schedule in forks and after 60 idle days, so no workflow that checks pushes may have one.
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

  install:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - run: .ci/check-install

  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - run: cargo install --locked cargo-audit
      # Fails for a vulnerability, and only lists unmaintained crates.
      - run: cargo audit
      - if: ${{ !cancelled() }}
        run: npm audit --audit-level=high

  recipes:
    uses: ./.github/workflows/recipes.yml
