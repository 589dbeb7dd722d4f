from consensus.shell import Shell
from shared.http_error import HttpError
from shared.http_server import HttpAnswer, HttpRequest, Route
from shared.json_body import object_body, string_field, value_field


def command_routes(shell: Shell) -> list[Route]:
    """Lets clients add a command to the leader's log."""

    # ANCHOR: raft-command
    async def command(request: HttpRequest) -> HttpAnswer:
        fields = object_body(request.body)
        committed = await shell.propose(
            {"key": string_field(fields, "key"), "value": value_field(fields, "value")}
        )
        if committed is None:
            raise _not_leader(shell.node.id, shell.node.leader)
        return HttpAnswer(200, {"index": committed.index, "term": committed.term})

    # ANCHOR_END: raft-command
    return [Route("POST", "/command", command)]


def _not_leader(node_id: str, leader: str | None) -> HttpError:
    """421 `not_leader`: the command wasn't added. The response names the leader, if this node knows it."""
    known = None if leader == node_id else leader
    advice = "and has no leader" if known is None else f"but {known} does"
    return HttpError(421, "not_leader", f"{node_id} doesn't lead, {advice}.", {"leader": known})
