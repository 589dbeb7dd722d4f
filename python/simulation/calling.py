"""Calls a learner's functions on a system that can't fork.

    python -m simulation.calling <folder> <epoch> [<module>]

Scenarios come from stdin, and their outcomes go to stdout. See `Node.perform`.
"""

import sys

from simulation.forking import take_standard_streams
from simulation.loading import load_packages
from simulation.node import Node

if __name__ == "__main__":
    folder, epoch, *modules = sys.argv[1:]
    inbox, outbox = take_standard_streams()
    node = Node()
    load_packages()
    node.use(folder, modules)
    node.perform(inbox, outbox, float(epoch))
