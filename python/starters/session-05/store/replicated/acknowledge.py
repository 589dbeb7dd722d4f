from store.replicated.leadership import Leadership
from store.replicated.levels import Ack


async def is_acknowledged(leadership: Leadership, index: int, ack: Ack) -> bool:
    """Waits until a write can be acknowledged. It's already on the leader's own disk.

    Args:
        index: The index of the entry that was written.
        ack: What the client asked for: `one`, `majority`, or `all` nodes.

    Returns:
        False if that took too long, or the leader was replaced.
    """
    # TODO(session 5): Which nodes must have the write if the client asked for one, majority, or all? Use
    # leadership to wait for them.
    # Helpers: await leadership.is_on_majority(index) and await leadership.is_on_all(index).
    raise NotImplementedError("not implemented: acknowledge")
