"""The stage `random-runs` of the Raft and store projects, for Python.

It runs the learner's protocol in whole clusters, without HTTP or files, and checks the rules after every step. Read
`cluster` first, then `network`, and then `rules`. `raft` and `store` are the adapters. lessons/random-runs/ has the
same files for TypeScript, and the wording of each rule. `host` provides virtual time, and `player`
serves src/verify/random-runs/.
"""
