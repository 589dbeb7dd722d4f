# Runs the pieces of the matrix (scripts/testing/pieces.ts), each in a job of its own. A push runs those that it
# touches. Every night runs all, except that the sessions take turns with their random runs.
name: Matrix

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  workflow_call:
    inputs:
      changed-since:
        description: A commit. Only the pieces that later changes touch will run.
        type: string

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
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - id: list
        run: |
          pieces=$(npm run --silent test:matrix -- --list --json ${NIGHTLY:+--nightly} ${SINCE:+--changed-since "$SINCE"})
          echo "pieces=$pieces" >> "$GITHUB_OUTPUT"
        env:
          NIGHTLY: ${{ github.event.schedule }}
          SINCE: ${{ inputs.changed-since }}

  piece:
    needs: list
    if: needs.list.outputs.pieces != '[]'
    strategy:
      fail-fast: false
      matrix:
        piece: ${{ fromJSON(needs.list.outputs.pieces) }}
    uses: ./.github/workflows/job.yml
    with:
      job: matrix
      piece: ${{ matrix.piece }}
