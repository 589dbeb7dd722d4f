from shared.http_error import HttpError


def unavailable(message: str) -> HttpError:
    """503 `no_quorum`: the request can't be served right now, and had no effect."""
    return HttpError(503, "no_quorum", message)


def ring_is_changing(started_by: str) -> HttpError:
    """Only the node that started a change of the ring can end it, so it's the one to look at if this goes on."""
    return unavailable(f"This has to wait until {started_by} has finished changing the ring.")
