"""Runs all nodes in one interpreter, where processes can't be forked: on Windows, and in a browser.

The protocol is that of `simulation.channel`, but each turn is a function call. There are no threads, so a node
has to return where a process would wait.

`driver` takes the requests, `process` keeps nodes apart, `stepping` lets them return, `rewriting` prepares their code
for that, and `supervisor` stops the ones that never do. `__main__` and `browser` are the two ways in.
"""
