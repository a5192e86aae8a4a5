# Releases a tag such as v0.2.0, from any fork: the page goes to https://YOU.github.io/REPOSITORY/v0.2/,
# and the binaries, slotlab.html and the npm tarball go to the tag's GitHub release.
#
# Once, in the fork: enable Actions, and after the first run choose Settings, Pages, Branch: gh-pages.
# The logic is in .ci/, where .ci/test-release tests it.
name: Release

on:
  push:
    tags: ['v*']
  # To be started on a tag: the first job refuses a branch.
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  # For a domain of your own: a repository variable such as https://slotlab.example
  SITE: ${{ vars.SITE }}
  CARGO_INCREMENTAL: 0

jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - run: .ci/version "${GITHUB_REF#refs/tags/}"
      - run: .ci/test-release

  site:
    needs: version
    runs-on: ubuntu-latest
    # The tests compare with Redis 7.0.15, which is the version in Debian 12.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - run: rustup toolchain install
      - name: Install the test tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends \
            redis-server redis-tools python3-pip chromium fonts-noto-cjk docker-compose
      - run: .ci/build-site
      - run: .ci/pack web
      - uses: actions/upload-artifact@v4
        with:
          name: dist
          path: dist
          include-hidden-files: true
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        with:
          name: assets-web
          path: target/assets
          if-no-files-found: error

  install:
    needs: version
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install
      - run: .ci/check-install

  binaries:
    needs: version
    strategy:
      matrix:
        # A Linux binary needs at least the glibc it was built with, hence the older Ubuntu.
        include:
          - { os: ubuntu-22.04, binary: slotlab }
          - { os: macos-latest, binary: slotlab }
          - { os: windows-latest, binary: slotlab.exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      # Embedded files must have the same bytes on every system.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - run: rustup toolchain install
      - run: cargo build --release --locked --package slotlab-serve
      - run: .ci/check-binary target/release/${{ matrix.binary }}
      - run: .ci/pack cli target/release/${{ matrix.binary }}
      - uses: actions/upload-artifact@v4
        with:
          name: assets-${{ matrix.os }}
          path: target/assets
          if-no-files-found: error

  publish:
    needs: [site, install, binaries]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    concurrency: pages
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: dist
          path: dist
      - uses: actions/download-artifact@v4
        with:
          pattern: assets-*
          merge-multiple: true
          path: target/assets
      - run: .ci/pages "$GITHUB_REF_NAME"
      - run: .ci/release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
