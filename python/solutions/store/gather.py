import asyncio
from collections.abc import Awaitable, Callable, Sequence

from shared.http_error import HttpError
from shared.rpc_client import NoAnswer

# The requests that are no longer needed. If nothing refers to a task, Python might discard it before it's done.
_stragglers: set[asyncio.Task[None]] = set()


# ANCHOR: gather
async def gather[T](
    nodes: Sequence[str], ask: Callable[[str], Awaitable[T]], enough: Callable[[int], bool]
) -> dict[str, T]:
    """Asks several nodes at once. Leaves out nodes that refuse or don't respond, and waits for them no longer
    than necessary.

    Args:
        ask: Asks one node; must have a time limit.
        enough: Whether this many responses are enough.

    Returns:
        The responses by node, in order of arrival, as soon as there are enough or no more can
        arrive. Raises if `ask` fails in any other way.
    """
    answers: dict[str, T] = {}

    async def settle(node: str) -> None:
        try:
            answers[node] = await ask(node)
        except NoAnswer, HttpError:
            pass

    waiting = {asyncio.create_task(settle(node)) for node in nodes}
    while waiting and not enough(len(answers)):
        done, waiting = await asyncio.wait(waiting, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    for task in waiting:
        _stragglers.add(task)
        task.add_done_callback(_stragglers.discard)
    return dict(answers)


# ANCHOR_END: gather


def everyone(_answers: int) -> bool:
    """For `gather`: waits for all nodes."""
    return False
