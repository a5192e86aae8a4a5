# Tests every push and pull request, and deploys the tested site of main.
# docs/contribute/releasing.md describes the jobs.
name: CI

on:
  push:
    branches: ['**']
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  # The runs of main wait for each other, so that deployments are complete and in order.
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

defaults:
  run:
    shell: bash

env:
  # A test that lacks a tool fails instead of being skipped.
  CI: 'true'
  CARGO_INCREMENTAL: 0
  # For a domain of your own: a repository variable such as https://slotlab.example
  SITE: ${{ vars.SITE }}

jobs:
  linux:
    name: Linux (${{ matrix.name }})
    strategy:
      fail-fast: false
      matrix:
        # Every part of `cargo xtask test --all`, grouped by the build that it needs.
        include:
          - name: lint
            command: cargo xtask test --only fmt clippy doc eslint tsc
          - name: native
            command: cargo xtask test --only engine transcripts oracle compile native live serve cli
          # The published build with its size budgets, in Chromium, Firefox and WebKit.
          - name: browser
            command: .ci/build-site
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
      - run: ${{ matrix.command }}
      - if: matrix.name == 'browser' && github.event_name == 'push' && github.ref == 'refs/heads/main'
        uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          if-no-files-found: error
          overwrite: true
          retention-days: 7
      - if: failure() && matrix.name == 'browser'
        uses: actions/upload-artifact@v7
        with:
          name: browser-failures
          path: target/playwright
          retention-days: 7

  pages:
    if: github.event_name == 'push' && github.ref == 'refs/heads/main'
    needs: linux
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - uses: actions/upload-pages-artifact@v5
        with:
          # The name must be unique even if the job is run again.
          name: pages-${{ github.run_attempt }}
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
        with:
          artifact_name: pages-${{ github.run_attempt }}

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

  scripts:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - uses: docker://rhysd/actionlint:1.7.12
      - run: shellcheck --severity=warning .ci/*
      - run: .ci/test-release
