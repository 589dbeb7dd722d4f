"""Runs all nodes in one interpreter, because Windows can't fork processes.

The protocol is that of `simulation.channel`, but each turn is a function call. There are no threads, so a node
has to return where a process would wait.

`driver` takes the requests, `process` keeps nodes apart, `stepping` lets them return, `rewriting` prepares their code
for that, and `supervisor` stops the ones that never do.
"""
