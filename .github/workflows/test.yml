# Runs the tests on Linux, and takes a learner's first steps on macOS and Windows.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # .ci/run needs Debian and root. It starts its own Docker engines, which keep their files in /tmp.
    container:
      image: node:24-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global safe.directory "$PWD"
      - run: bash .ci/run
        env:
          DSC_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

  first-steps:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.x"
      # The README's command. Each step runs in the system's own shell.
      - run: npm run setup
      - name: The starter fails
        run: npx dsc verify; [ $? -eq 1 ]
        shell: bash {0}
        working-directory: dsc-course
      - run: npx dsc chaos kill-leader
        working-directory: dsc-course
      - run: npx dsc stop
        working-directory: dsc-course
      - run: npx dsc verify 2 --solution --runtime process
      - run: npx dsc verify 2 --solution --runtime process --lang py
      - run: npx dsc book --build
