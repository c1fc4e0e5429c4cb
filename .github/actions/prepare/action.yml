name: Prepare
description: Installs the Rust of rust-toolchain.toml and Node.js, and restores compiled libraries and tools.

runs:
  using: composite
  steps:
    - if: runner.os == 'Linux'
      shell: bash
      run: |
        # git refuses folders of another user, and the runner's aren't root's.
        git config --system --add safe.directory '*'
        apt-get update
    - shell: bash
      run: rustup toolchain install
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: Swatinem/rust-cache@v2
    - uses: actions/cache@v6
      with:
        path: |
          .tools/bin
          .tools/releases
        key: tools-${{ runner.os }}-${{ github.job }}-${{ strategy.job-index }}-${{ hashFiles('xtask/src/setup/*', 'xtask/src/releases.rs') }}
