"""Randomness that depends only on the run's seed."""

import os
import random
import uuid
from typing import Any

# A node's process id, as in a container.
PROCESS_ID = 1


class Entropy:
    """Replaces the system's source of randomness."""

    def __init__(self) -> None:
        self.source = random.Random()

    @property
    def state(self) -> object:
        """Changes with each random number."""
        return self.source.getstate()

    def install(self) -> None:
        os.urandom = self.source.randbytes
        os.getpid = lambda: PROCESS_ID
        random._urandom = self.source.randbytes  # type: ignore[attr-defined]
        seed_generator = random.Random.seed

        def seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
            seed_generator(generator, self.source.getrandbits(256) if a is None else a, version)

        random.Random.seed = seed  # type: ignore[assignment, method-assign]
        random.seed = random._inst.seed
        # Otherwise, `uuid1` would ask the system for the time and the address of a network card.
        uuid._generate_time_safe = uuid._UuidCreate = None  # type: ignore[attr-defined]
        uuid._node = PROCESS_ID  # type: ignore[attr-defined]

    def begin(self, seed: int) -> None:
        """From now on, everything random depends only on this seed."""
        self.source.seed(seed)
        random.seed()
