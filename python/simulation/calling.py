"""Calls a learner's functions on a system that can't fork.

    python -m simulation.calling <folder> <epoch>

Scenarios come from stdin, and their outcomes go to stdout. See `Node.perform`.
"""

import sys

from simulation.forking import take_standard_streams
from simulation.node import Node

if __name__ == "__main__":
    folder, epoch = sys.argv[1:]
    inbox, outbox = take_standard_streams()
    node = Node()
    node.load_packages()
    node.use(folder)
    node.perform(inbox, outbox, float(epoch))
