# Runs the three jobs of .ci/run for every pull request and every push to main. If they pass on main, and the download isn't too
# large, the page that was tested goes to GitHub Pages.
# Only --full builds the published page, so every run that may publish uses it. If a tag passes on all systems, the release gets
# the single file, and the live cluster with that file inside.
# Before the first run, choose "GitHub Actions" as the source in the repository's Settings → Pages.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# Runs on main take turns, so an older page never replaces a newer one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  FULL: ${{ github.event_name != 'pull_request' && '--full' || '' }}

# The tests take their browsers and real etcds from Debian's packages, which Ubuntu doesn't have.
jobs:
  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    container: rust:bookworm
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache-dependency-path: static/programs/go.sum
      - run: .ci/run lint

  native:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: rust:bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: .ci/run native ${{ env.FULL }}

  browsers:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: rust:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      # Firefox refuses a home that belongs to another user
      - run: HOME=/root .ci/run browsers ${{ env.FULL }}
        env:
          # set the repository's variable SITE if the page has a domain of its own
          # GitHub serves a repository named OWNER.github.io at the root, and any other in a folder
          ETCDSCOPE_SITE: >-
            ${{ vars.SITE
            || github.event.repository.name == format('{0}.github.io', github.repository_owner)
            && format('https://{0}.github.io/', github.repository_owner)
            || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
      - if: env.FULL != ''
        run: cargo xtask size
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: page
          path: dist/etcdscope.html

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: cargo check --locked --workspace --all-targets
      - run: cargo test --locked
      # starts the program that a release ships for this system
      - run: cargo test --locked --package cluster
      - run: cargo xtask build --release

  publish:
    if: github.ref == 'refs/heads/main'
    needs: [lint, native, browsers]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

  package:
    if: github.ref_type == 'tag'
    needs: [lint, native, browsers, other-systems]
    strategy:
      matrix:
        include:
          # a program runs with the C library that it was built with, or a later one
          - { system: ubuntu-latest, container: "rust:bookworm", name: linux-x86_64 }
          - { system: macos-latest, name: macos-arm64 }
          - { system: windows-latest, name: windows-x86_64, suffix: .exe }
    runs-on: ${{ matrix.system }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: dist
      # the last step of `cargo xtask package`, with the page that was tested
      - shell: bash
        run: |
          ETCDSCOPE_PAGE="$GITHUB_WORKSPACE/dist/etcdscope.html" cargo build --locked --release --package cluster
          cp static/licenses/cluster.txt licenses.txt
          tar -czf etcdscope-cluster-${{ matrix.name }}.tar.gz LICENSE NOTICE licenses.txt -C target/release etcdscope-cluster${{ matrix.suffix }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: etcdscope-cluster-*.tar.gz

  release:
    needs: package
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" --clobber etcdscope.html etcdscope-cluster-*.tar.gz
