import re
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal
from urllib.parse import urlsplit

Environment = Mapping[str, str]

MAX_INTEGER = 2**53 - 1


@dataclass(slots=True)
class Config:
    """A node's settings, read from its environment once when it starts."""

    node_id: str
    cluster_id: str
    """Sent with every request to another node. Nodes of other clusters refuse it."""
    host: str
    port: int
    peers: dict[str, str]
    """The URLs of the other nodes, by id. A peer can be reached only at this URL."""
    data_dir: str
    """The only directory this node may write to. It survives a restart."""
    clock_skew_ms: int
    """Added to every timestamp this node makes, in ms, but never to a timer."""
    trace: Literal["text", "json"] = "text"
    """Whether the node prints sentences for people, or JSON for dsc."""
    traces_clients: bool = False
    """Whether the JSON has everything that clients send, for dsc's live views."""


class ConfigError(Exception):
    """A setting is missing or malformed. The message names the variable."""


def read_config(env: Environment) -> Config:
    """Reads the settings that every node needs. Raises ConfigError."""
    node_id = _text(env, "NODE_ID")
    return Config(
        node_id=node_id,
        cluster_id=env.get("CLUSTER_ID", "").strip(),
        host=_text(env, "HOST"),
        port=_integer(env, "PORT", None, 0, 65_535),
        peers=_peers(env, node_id),
        data_dir=_text(env, "DATA_DIR"),
        clock_skew_ms=_integer(env, "CLOCK_SKEW_MS", 0, -MAX_INTEGER),
        trace="json" if env.get("TRACE") == "json" else "text",
        traces_clients=env.get("TRACE_CLIENTS") == "1",
    )


def milliseconds(env: Environment, name: str, fallback: int) -> int:
    """A duration in ms from the environment, or the default. Raises ConfigError."""
    return _integer(env, name, fallback, 1, 2**31 - 1)


def count(env: Environment, name: str, fallback: int) -> int:
    """A count from the environment, or the default. Raises ConfigError."""
    return _integer(env, name, fallback, 0)


def wall_clock(config: Config) -> int:
    """The time according to this node, in epoch ms. Use it for timestamps that people or other nodes read."""
    return time.time_ns() // 1_000_000 + config.clock_skew_ms


def _text(env: Environment, name: str) -> str:
    value = env.get(name, "").strip()
    if not value:
        raise ConfigError(f"{name} is missing")
    return value


def _integer(
    env: Environment, name: str, fallback: int | None = None, least: int = 0, most: int = MAX_INTEGER
) -> int:
    value = env.get(name, "").strip()
    if not value:
        if fallback is None:
            raise ConfigError(f"{name} is missing")
        return fallback
    if not re.fullmatch(r"-?[0-9]{1,16}", value) or not least <= int(value) <= most:
        raise ConfigError(f'{name} is not a whole number between {least} and {most}: "{value}"')
    return int(value)


def _peers(env: Environment, node_id: str) -> dict[str, str]:
    """Reads `PEERS`: `node2=http://node2:8080,node3=http://node3:8080`."""
    found: dict[str, str] = {}
    for entry in (part.strip() for part in env.get("PEERS", "").split(",") if part.strip()):
        peer, _, url = (part.strip() for part in entry.partition("="))
        if not peer or not re.fullmatch(r"http://[^/\s=]+", url) or not _is_url(url):
            raise ConfigError(f'PEERS has an entry that is not name=http://host:port: "{entry}"')
        if peer == node_id:
            raise ConfigError(f'PEERS names this node itself: "{peer}"')
        if peer in found:
            raise ConfigError(f'PEERS names "{peer}" twice')
        found[peer] = url
    return found


def _is_url(text: str) -> bool:
    try:
        parts = urlsplit(text)
        return bool(parts.hostname) and parts.port != 0
    except ValueError:
        return False
