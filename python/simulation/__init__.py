"""Runs a learner's node in virtual time, unmodified.

This package replaces what a program gets from the operating system: the clock, the event loop's waiting,
connections, randomness, and disk syncs. All of it comes from the simulation. A node never waits on its own.
When it has nothing left to do, it tells the simulation what it has done, and pauses until it learns what
happens next. The same seed therefore always leads to the same run.

`channel` documents the protocol, `forking` starts the nodes, and src/simulator/python/ has the other end of the pipes.
Where processes can't be forked, `together` runs all nodes in one interpreter.
"""
