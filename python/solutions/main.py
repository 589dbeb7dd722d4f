import asyncio
import importlib
import importlib.util
import os
import re
import signal
import sys
import traceback
from typing import Protocol

from shared.config import ConfigError, Environment
from shared.connections import connections

# The calls that wait for someone to type, by the event that Python reports for them.
PROMPTS = {"builtins.breakpoint": "breakpoint()", "pdb.Pdb": "pdb.set_trace()", "builtins.input": "input()"}


class Program(Protocol):
    """The program that runs in this process. `stop` finishes its work and then releases everything."""

    async def start(self) -> None: ...

    async def stop(self) -> None: ...


async def main(args: list[str], env: Environment) -> None:
    """Runs the program that the command line names: `python3 -m main messaging`, `... -m main workqueue broker`."""
    system, *rest = args or [""]
    if not re.fullmatch("[a-z]+", system) or importlib.util.find_spec(system) is None:
        raise ConfigError(f'no such program: "{" ".join(args)}"')
    program: Program = importlib.import_module(f"{system}.main").create(rest, env)
    stopping = asyncio.Event()
    loop = asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        try:
            loop.add_signal_handler(number, stopping.set)
        except NotImplementedError:  # On Windows.
            signal.signal(number, lambda *_: loop.call_soon_threadsafe(stopping.set))
    async with connections():
        await program.start()
        await stopping.wait()
        await program.stop()


def exit_at_prompt(event: str, _: object) -> None:
    """No one can type to a node that runs in the background, so it names the line and exits."""
    if event in PROMPTS:
        calls = [call for call in traceback.extract_stack()[:-1] if not call.filename.endswith("pdb.py")]
        error = f"RuntimeError: a leftover {PROMPTS[event]} stopped this node"
        print(*traceback.format_list(calls[-1:]), error, sep="", file=sys.stderr, flush=True)
        os._exit(1)


if __name__ == "__main__":
    if not sys.stdout.isatty():
        sys.addaudithook(exit_at_prompt)
    try:
        asyncio.run(main(sys.argv[1:], os.environ))
        # Don't let unfinished work keep the process running.
        sys.stdout.flush()
        os._exit(0)
    except ConfigError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    except Exception:
        traceback.print_exc()
        sys.exit(1)
