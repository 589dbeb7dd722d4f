# Runs one job of .ci/run, for the other workflows.
name: Job

on:
  workflow_call:
    inputs:
      job:
        type: string
        required: true
      piece:
        description: The piece to run, if the job is "matrix".
        type: string

permissions:
  contents: read

jobs:
  run:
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
      - run: bash .ci/run "$JOB" ${PIECE:+"$PIECE"}
        env:
          JOB: ${{ inputs.job }}
          PIECE: ${{ inputs.piece }}
