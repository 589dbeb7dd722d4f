import functools

import aiohttp

# Servers close idle connections after 5 seconds or more. Closing ours sooner keeps a request from racing that.
IDLE_MS = 2000


@functools.cache
def connections() -> aiohttp.ClientSession:
    """This node's connections to the others. They're reused, because connecting costs more than most requests do.
    If all of them are busy, a request opens another one, so it never waits behind a slow peer.

    Every call returns the same session. `main` closes it.
    """
    # Without a DNS cache, because a restarted container can have a new address.
    connector = aiohttp.TCPConnector(limit=0, keepalive_timeout=IDLE_MS / 1000, use_dns_cache=False)
    return aiohttp.ClientSession(connector=connector, middlewares=[_once])


async def _once(request: aiohttp.ClientRequest, handler: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    """Keeps aiohttp from repeating a PUT or DELETE when the connection breaks. The first attempt
    may have been carried out, and only the client knows whether it's safe to repeat it.
    """
    try:
        return await handler(request)
    except (aiohttp.ClientOSError, aiohttp.ServerDisconnectedError) as error:
        raise aiohttp.ClientError(f"the connection broke: {error}") from error
