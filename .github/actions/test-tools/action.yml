name: Install the test tools
description: Installs Node and the packages that .ci/run names, in a Debian container.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 26
        cache: npm
    - shell: bash
      run: |
        apt-get update -qq
        grep -zoP '\npackages=\(\K[^)]+' .ci/run | tr -d '\0' | xargs apt-get install -y -qq --no-install-recommends
    # The build runs git, and the workspace belongs to a user outside the container.
    - shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
