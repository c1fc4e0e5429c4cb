# Runs .ci/run for every pull request and every push to main. If it passes on main, the page that it tested goes to GitHub Pages.
# Before the first run, choose "GitHub Actions" as the source in the repository's Settings → Pages.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# Runs on main take turns, so an older page never replaces a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests take their browsers and real etcds from Debian's packages, which Ubuntu doesn't have.
    # rustup installs the Rust of rust-toolchain.toml.
    container:
      image: rust:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
      - name: Keep the tools that are compiled from source
        uses: actions/cache@v4
        with:
          path: .tools/bin
          key: tools-${{ hashFiles('xtask/src/setup.rs') }}
      - name: Run .ci/run
        run: |
          # Firefox and git refuse folders of another user, and the runner's aren't root's.
          export HOME=/root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          apt-get update
          rustup toolchain install
          .ci/run
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v4
        with:
          path: dist

  publish:
    if: github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
