# The pipeline of a release. It also runs every night, so that a slow test does not fail unnoticed.
name: All tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container:
      # The pipeline installs Debian's packages.
      image: node:20-bookworm
      # Real clusters run in network namespaces.
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run --all
