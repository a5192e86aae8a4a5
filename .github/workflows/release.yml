# Releases a tag such as v0.2.0, from any fork: the page goes to https://YOU.github.io/REPOSITORY/v0.2/,
# and the binaries, the site as a zip, slotlab.html and the npm tarball go to the tag's GitHub release.
#
# docs/contribute/releasing.md lists the settings that the repository needs.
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
      - uses: actions/checkout@v6
      - run: .ci/version "${GITHUB_REF#refs/tags/}"
      - run: .ci/test-release

  site:
    needs: version
    runs-on: ubuntu-latest
    # The tests compare with Redis 7.0.15, which is the version in Debian 12.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/test-tools
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: apt-get install -y -qq zip
      - run: .ci/build-site
      - run: .ci/pack web
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          include-hidden-files: true
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: assets-web
          path: target/assets
          if-no-files-found: error

  install:
    needs: version
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - run: .ci/check-install

  binaries:
    needs: version
    strategy:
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
      - run: cargo build --release --locked --package slotlab-serve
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

  pages:
    needs: [site, install, binaries]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    concurrency: pages
    permissions:
      contents: write
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - run: .ci/pages "$GITHUB_REF_NAME"
      - id: upload
        if: hashFiles('target/pages/index.html') != ''
        uses: actions/upload-pages-artifact@v5
        with:
          # The name must be unique even if the job is run again.
          name: pages-${{ github.run_attempt }}
          path: target/pages
      - id: deployment
        if: steps.upload.outcome == 'success'
        uses: actions/deploy-pages@v5
        with:
          artifact_name: pages-${{ github.run_attempt }}

  downloads:
    needs: [site, install, binaries]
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
    # Off by default: only one repository can own the crates' names.
    if: vars.PUBLISH_CRATES == 'true'
    needs: downloads
    runs-on: ubuntu-latest
    # The first release waits about 160 minutes for the rate limit on new crates.
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - run: .ci/publish-crates "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
