# Put this in .github/workflows/ of your own private repository, with your dsc-<version>.tgz at the top.
# In a learner's repository, they could change it.
name: Grade

on: workflow_dispatch

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        learner: [ann, bob]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/checkout@v7
        with:
          repository: ${{ github.repository_owner }}/dsc-${{ matrix.learner }}
          # A token that can only read the learners' repositories.
          token: ${{ secrets.SUBMISSIONS_TOKEN }}
          path: submissions/${{ matrix.learner }}
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: npm install --prefix grader --ignore-scripts ./dsc-*.tgz
      # The runner has Docker, which keeps the submission away from that token. The job fails if it needs you.
      - run: grader/node_modules/.bin/dsc grade 1 submissions/* --output grades
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: ${{ matrix.learner }}
          path: grades
