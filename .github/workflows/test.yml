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
    timeout-minutes: 60
    env:
      DSC_REQUIRE_ALL: "1"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends tmux zsh webkit2gtk-driver xvfb dbus-x11
      # Some tests fill a disk or lower a limit in a user namespace of their own, which Ubuntu restricts.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: npm run lint
      - run: npm test
      # Without test/slow/platforms, which needs root. .ci/run has that, and the tests of the checks.
      - run: npx node scripts/test.ts test/slow/process test/slow/browser test/slow/docker test/slow/e2e --every 4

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
