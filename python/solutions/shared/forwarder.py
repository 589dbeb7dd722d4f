import json
import math
import uuid

import aiohttp
from yarl import URL

from shared.config import Config
from shared.connections import connections
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest
from shared.json_body import MISSING
from shared.trace import Trace, describe_request

# Headers to pass on with a request and its response, in lowercase.
PASSED_ON = ["x-session-token", "x-client-id", "x-request-id"]


class Forwarder:
    """Passes a client's request on to the node that should serve it."""

    def __init__(self, config: Config, trace: Trace, timeout_ms: float) -> None:
        self._config = config
        self._trace = trace
        self.timeout_ms = timeout_ms

    # ANCHOR: forward
    async def forward(self, to: str, request: HttpRequest) -> HttpAnswer:
        """Forwards a request unchanged, and returns the response unchanged. The header X-Forwarded-By keeps the
        request from being forwarded again.

        Args:
            to: A node named in PEERS.

        Raises:
            HttpError: 504 `timeout` if there was no response, although the request may have been carried out.
        """
        sender = self._config.node_id
        request_id = str(uuid.uuid4())
        message = describe_request(
            None, request_id=request_id, from_=sender, to=to, method=request.method, path=request.target
        )
        self._trace.message("send", message)
        try:
            cluster_id = self._config.cluster_id
            about = {"x-message-id": request_id, "x-message-from": sender, "x-cluster-id": cluster_id}
            headers = {"x-forwarded-by": sender, **about}
            return await _exchange(self._config.peers[to], request, headers, self.timeout_ms)
        except (TimeoutError, aiohttp.ClientError, ValueError) as error:
            message.summary = str(error)
            self._trace.message("timeout", message)
            text = f"{to} hasn't responded. It may have carried out the request."
            raise HttpError(504, "timeout", text) from None

    # ANCHOR_END: forward


async def _exchange(url: str, request: HttpRequest, own: dict[str, str], timeout_ms: float) -> HttpAnswer:
    """Sends a request once. Raises if the connection fails or the time is up."""
    timeout = aiohttp.ClientTimeout(total=timeout_ms / 1000, ceil_threshold=math.inf)
    target = URL(url + request.target, encoded=True)
    data = request.raw_body or None
    headers = {**_passed_on(request.headers), **own}
    async with connections().request(
        request.method, target, data=data, headers=headers, timeout=timeout
    ) as response:
        text = await response.read()
        answered = _passed_on({name.lower(): value for name, value in response.headers.items()})
        return HttpAnswer(response.status, json.loads(text) if text else MISSING, answered)


def _passed_on(headers: dict[str, str]) -> dict[str, str]:
    return {name: headers[name] for name in PASSED_ON if name in headers}
