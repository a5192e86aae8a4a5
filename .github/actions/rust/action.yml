name: Install Rust
description: Installs one Rust version and selects it in place of the one in rust-toolchain.toml.

inputs:
  version:
    description: Pinned, because warnings are denied and each Rust release adds lints.
    default: 1.95.0

runs:
  using: composite
  steps:
    - shell: bash
      env:
        VERSION: ${{ inputs.version }}
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal \
          --component clippy,rustfmt --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$VERSION" >>"$GITHUB_ENV"
