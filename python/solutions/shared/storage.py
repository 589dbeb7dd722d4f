import asyncio
import json
import os
import sys
from collections.abc import Iterator
from io import BytesIO, FileIO
from pathlib import Path
from typing import Any


class Storage:
    """A log file of JSON records, one per line.

    Appended records stay in this process until `sync` writes them and the disk confirms them. A SIGKILL therefore
    loses exactly what wasn't synced. (Bytes that the operating system already has would survive, so a missing sync
    would show only when the power fails.)
    """

    def __init__(self, file: FileIO) -> None:
        self._file = file
        self._unwritten = ""
        # Done once the last write and all earlier ones are on disk.
        self._last_write: asyncio.Task[None] | None = None
        # The next write, if one is scheduled. It will include `_unwritten`.
        self._planned_write: asyncio.Task[None] | None = None

    @staticmethod
    def open(data_dir: str, name: str) -> tuple[Storage, Iterator[Any]]:
        """Opens or creates a log and reads its records. If the last record is torn, it's cut off.

        Raises:
            ValueError: A record before the last one can't be read.
        """
        directory = Path(data_dir)
        directory.mkdir(parents=True, exist_ok=True)
        file = (directory / name).open("ab", buffering=0)
        data = (directory / name).read_bytes()
        records, valid_bytes = read_records(data, name)
        if valid_bytes < len(data):
            torn = len(data) - valid_bytes
            print(f"{name}: cut off a torn record of {torn} bytes at the end", file=sys.stderr)
            file.truncate(valid_bytes)
        os.fsync(file)
        _sync_directory(directory)
        return Storage(file), records

    def append(self, record: Any) -> None:
        """Adds a record to the log. It's safe only after the next `sync` has returned."""
        self._unwritten += json.dumps(record, separators=(",", ":")) + "\n"

    async def sync(self) -> None:
        """Returns when everything appended so far is on disk. Calls made during a write share the
        next one. If a write fails, the process exits.
        """
        if self._unwritten and self._planned_write is None:
            self._planned_write = asyncio.create_task(self._write(after=self._last_write))
            self._last_write = self._planned_write
        if self._last_write is not None:
            # The write is shared, so a caller that gives up must not cancel it.
            await asyncio.shield(self._last_write)

    async def close(self) -> None:
        await self.sync()
        self._file.close()

    async def _write(self, after: asyncio.Task[None] | None) -> None:
        if after is not None:
            await after
        data = self._unwritten.encode()
        self._unwritten = ""
        self._planned_write = None
        try:
            await asyncio.to_thread(_write_and_sync, self._file, data)
        except OSError as error:
            # There's no telling what's on disk now, and a second sync could report success for data that's lost.
            print(f"The log can't be written, so this node exits: {error}", file=sys.stderr, flush=True)
            os._exit(1)


def read_records(data: bytes, name: str) -> tuple[Iterator[Any], int]:
    """Reads all complete records. Raises ValueError if a broken one is followed by others."""
    start = 0
    while start < len(data):
        end = data.find(b"\n", start)
        if end == -1:
            break
        try:
            json.loads(data[start:end])
        except ValueError:
            if end + 1 < len(data):
                raise ValueError(f"{name} is damaged at byte {start}") from None
            break
        start = end + 1
    # A parsed record is many times as large as its line, so the caller gets one at a time.
    return (json.loads(line) for line in BytesIO(data[:start])), start


def _write_and_sync(file: FileIO, data: bytes) -> None:
    while data:
        data = data[file.write(data) :]
    os.fsync(file)


def _sync_directory(path: Path) -> None:
    """A new file's name is on disk only after its directory has been synced. Windows has no such call."""
    if sys.platform == "win32":
        return
    directory = os.open(path, os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)
