# Runs the tests on Linux, and takes a learner's first steps on macOS and Windows.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# A newer push replaces a pull request's run. Any other run has a group of its own, so that it's never canceled.
concurrency:
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  quick:
    uses: ./.github/workflows/job.yml
    with:
      job: quick

  tests:
    needs: quick
    strategy:
      fail-fast: false
      matrix:
        job: [local, docker, searches]
    uses: ./.github/workflows/job.yml
    with:
      job: ${{ matrix.job }}

  touched:
    needs: quick
    # A tag adds no change of its own.
    if: github.ref_type != 'tag'
    uses: ./.github/workflows/matrix.yml
    with:
      changed-since: ${{ github.event.pull_request.base.sha || github.event.before }}

  first-steps:
    needs: quick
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
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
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
