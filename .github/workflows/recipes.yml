# Tests docs/write/sites.md in the real site generators. Installing them takes too long for every push.
name: Recipes

on:
  push:
    branches: ['**']
    paths: [embed/**, tests/recipes/**, docs/write/sites.md, .github/workflows/recipes.yml]
  pull_request:
    paths: [embed/**, tests/recipes/**, docs/write/sites.md, .github/workflows/recipes.yml]
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: recipes-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

env:
  CI: 'true'
  CARGO_INCREMENTAL: 0

jobs:
  recipes:
    runs-on: ubuntu-latest
    # Debian 12 has the version of Jekyll that the guide names.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/rust
      - uses: ./.github/actions/test-tools
      - uses: Swatinem/rust-cache@v2
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: apt-get install -y -qq --no-install-recommends jekyll jekyll-theme-minima python3-venv
      - run: npm ci
      - run: npm run recipes
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: recipe-failures
          path: target/screenshots
          retention-days: 7
