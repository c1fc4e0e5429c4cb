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
    container:
      image: rust:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/prepare
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache-dependency-path: static/programs/go.sum
      # Firefox refuses a home that belongs to another user
      - run: HOME=/root .ci/run
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v4
        with:
          path: dist

  api:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container: rust:bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - run: cargo xtask api

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/prepare
      - run: cargo check --locked --workspace --all-targets
      - run: cargo test --locked
      - run: cargo xtask build --release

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
