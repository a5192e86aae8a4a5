# Attaches the binaries, the site as a zip, slotlab.html and the npm tarball to the GitHub release of a tag such as v0.2.0.
# The site itself is deployed by ci.yml. The logic is in .ci/, where .ci/test-release tests it.
name: Release

on:
  push:
    tags: ['v*']
  # To be started on a tag: the first job refuses a branch.
  workflow_dispatch:
    inputs:
      crates:
        description: Also publish the crates to crates.io, which cannot be undone
        type: boolean

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  CARGO_INCREMENTAL: 0

jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - run: .ci/version "${GITHUB_REF#refs/tags/}"

  web:
    needs: version
    runs-on: ubuntu-latest
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      # The build draws the first screens in Chromium, with the fonts of the tests.
      - uses: ./.github/actions/test-tools
      - run: cargo xtask build
      - run: .ci/pack web
      - uses: actions/upload-artifact@v7
        with:
          name: assets-web
          path: target/assets
          if-no-files-found: error

  binaries:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        # The container fixes the glibc that the Linux binary needs, whichever Ubuntu the runner has.
        include:
          - { os: ubuntu-latest, binary: slotlab, container: 'rust:1-bookworm' }
          - { os: macos-latest, binary: slotlab }
          - { os: windows-latest, binary: slotlab.exe }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 60
    steps:
      # Embedded files must have the same bytes on every system.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - run: cargo build --release --locked --package slotlab-cli
      - run: .ci/check-binary target/release/${{ matrix.binary }}
      - name: Check that glibc 2.35 is enough
        if: runner.os == 'Linux'
        run: |
          needed=$(readelf -V target/release/slotlab | grep -oP 'GLIBC_2\.\K\d+' | sort -n | tail -1)
          [ "$needed" -le 35 ]
      - run: .ci/pack cli target/release/${{ matrix.binary }}
      - uses: actions/upload-artifact@v7
        with:
          name: assets-${{ matrix.os }}
          path: target/assets
          if-no-files-found: error

  downloads:
    # A system whose build has failed loses only its own file.
    if: ${{ !cancelled() && needs.version.result == 'success' }}
    needs: [version, web, binaries]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          pattern: assets-*
          merge-multiple: true
          path: target/assets
      - run: .ci/release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}

  crates:
    if: inputs.crates
    needs: version
    runs-on: ubuntu-latest
    # The first release waits about 160 minutes for the rate limit on new crates.
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - run: .ci/check-install
      - run: .ci/publish-crates "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
