# The suites that take too long for every change. `releases` and `programs` build real servers of 3.5, 3.6 and 3.7.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        task: [test --full, releases, programs, drills, soak, monkey, clients robustness]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: rust:bookworm
      # the drills slow down a real disk with strace
      options: --init --shm-size=2g --cap-add=SYS_PTRACE
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache: false
      # Firefox refuses a home that belongs to another user
      - run: HOME=/root cargo xtask ${{ matrix.task }}
