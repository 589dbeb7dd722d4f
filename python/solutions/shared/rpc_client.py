import json
import math
import uuid
from dataclasses import dataclass
from typing import Any

import aiohttp
from yarl import URL

from shared.config import Config
from shared.connections import connections
from shared.trace import Trace, describe_request


@dataclass(slots=True)
class PeerAnswer:
    status: int
    body: Any
    """Parsed JSON, or None if the response has no body."""


class NoAnswer(Exception):
    """No complete response arrived in time. The peer may have carried out the request, or may never have seen it."""


class RpcClient:
    """Sends requests to other nodes, and never retries: the result is a response or a NoAnswer."""

    def __init__(self, config: Config, trace: Trace) -> None:
        self._config = config
        self._trace = trace

    # ANCHOR: post
    async def post(self, to: str, path: str, body: Any, timeout_ms: float) -> PeerAnswer:
        """Posts JSON to a peer and waits for the response, whatever its status.

        Args:
            to: A peer named in PEERS.
            timeout_ms: How long to wait for the whole response.

        Raises:
            NoAnswer: The connection failed or the time is up.
        """
        url = self._config.peers[to]
        sender = self._config.node_id
        request_id = str(uuid.uuid4())
        message = describe_request(body, request_id=request_id, from_=sender, to=to, method="POST", path=path)
        self._trace.message("send", message)
        try:
            cluster_id = self._config.cluster_id
            headers = {"x-message-id": request_id, "x-message-from": sender, "x-cluster-id": cluster_id}
            return await _exchange(url + path, headers, body, timeout_ms)
        except NoAnswer as error:
            message.summary = str(error)
            self._trace.message("timeout", message)
            raise

    # ANCHOR_END: post


async def _exchange(url: str, headers: dict[str, str], body: Any, timeout_ms: float) -> PeerAnswer:
    if connections().closed:
        raise NoAnswer("this node is stopping")
    target = URL(url, encoded=True)
    # ANCHOR: time-limit
    # By default, aiohttp rounds long timeouts up to whole seconds.
    timeout = aiohttp.ClientTimeout(total=max(1, timeout_ms) / 1000, ceil_threshold=math.inf)
    data = json.dumps(body, separators=(",", ":")).encode()
    headers = {**headers, "content-type": "application/json"}
    try:
        async with connections().post(target, data=data, headers=headers, timeout=timeout) as response:
            text = await response.read()
            return PeerAnswer(response.status, json.loads(text) if text else None)
    except TimeoutError:
        raise NoAnswer(f"no response within {round(timeout_ms)} ms") from None
    except aiohttp.ClientError as error:
        raise NoAnswer(str(error)) from error
    except ValueError as error:
        raise NoAnswer(f"the response isn't JSON: {error}") from error
    # ANCHOR_END: time-limit
