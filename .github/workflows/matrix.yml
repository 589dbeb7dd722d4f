# Runs every piece of the matrix (scripts/testing/pieces.ts), each in a job of its own.
name: Matrix

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      pieces: ${{ steps.list.outputs.pieces }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: npm ci
      - id: list
        run: echo "pieces=$(npm run --silent test:matrix -- --list --json)" >> "$GITHUB_OUTPUT"

  piece:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        piece: ${{ fromJSON(needs.list.outputs.pieces) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # .ci/run needs Debian and root. It starts its own Docker engines, which keep their files in /tmp.
    container:
      image: node:24-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global safe.directory "$PWD"
      - run: bash .ci/run matrix "$PIECE"
        env:
          PIECE: ${{ matrix.piece }}
