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
    # In a cgroup namespace of its own, they couldn't limit a container's memory. Some tests need the address ::1.
    container:
      image: node:26-bookworm
      options: --privileged --cgroupns=host --init --volume /tmp --sysctl net.ipv6.conf.lo.disable_ipv6=0
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
      # The checkout's folder belongs to the runner's user, so git would refuse to read it, or to clone it.
      - run: chown root .
      - run: bash .ci/run "$JOB" ${PIECE:+"$PIECE"}
        env:
          JOB: ${{ inputs.job }}
          PIECE: ${{ inputs.piece }}
