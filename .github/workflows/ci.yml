# Tests every push and pull request. docs/contribute/releasing.md describes the jobs.
name: CI

on:
  push:
    branches: ['**']
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

env:
  # A test that lacks a tool fails instead of being skipped.
  CI: 'true'
  CARGO_INCREMENTAL: 0

jobs:
  linux:
    name: Linux (${{ matrix.name }})
    strategy:
      fail-fast: false
      matrix:
        # Every part of `cargo xtask test --all`, grouped by the build that it needs.
        include:
          - name: lint
            parts: fmt clippy doc eslint tsc
          - name: native
            parts: engine transcripts oracle compile native live serve cli
          # The published build with its size budgets, in Chromium, Firefox and WebKit.
          - name: browser
            parts: wasm page browser
    runs-on: ubuntu-latest
    # The tests compare with Redis 7.0.15, which is the version in Debian 12.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/test-tools
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
      - run: cargo xtask test --only ${{ matrix.parts }}
      - if: failure() && matrix.name == 'browser'
        uses: actions/upload-artifact@v7
        with:
          name: browser-failures
          path: target/playwright
          retention-days: 7

  native:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      # Embedded files and test data must have the same bytes on every system.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask test --only native cli

  minimum-rust:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - id: manifest
        run: sed -n 's/^rust-version = "\(.*\)"/version=\1/p' Cargo.toml | grep . >>"$GITHUB_OUTPUT"
      - uses: ./.github/actions/rust
        with:
          version: ${{ steps.manifest.outputs.version }}
      - uses: Swatinem/rust-cache@v2
      - run: cargo check --workspace --locked

  scripts:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - uses: docker://rhysd/actionlint:1.7.12
      - run: shellcheck --severity=warning .ci/*
      - run: .ci/test-release
