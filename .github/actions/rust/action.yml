name: Install Rust
description: Installs one Rust version and selects it in place of the one in rust-toolchain.toml.

runs:
  using: composite
  steps:
    - shell: bash
      env:
        # Pinned, because warnings are denied and each Rust release adds lints.
        VERSION: 1.100.1
      run: |
        rustup toolchain install "$VERSION" --no-self-update --profile minimal \
          --component clippy,rustfmt --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$VERSION" >>"$GITHUB_ENV"
