"""Imports other texts in place of a learner's files, which stay as they are."""

import os
from importlib.machinery import SourceFileLoader
from typing import Any

from simulation.loading import forget_modules

_get_code = SourceFileLoader.get_code


def use_sources(folder: str, sources: dict[str, str]) -> None:
    """Makes the learner's modules load again, from these texts if there are any, by their path in the folder."""
    texts = {os.path.normpath(os.path.join(folder, path)): text for path, text in sources.items()}

    def get_code(loader: Any, name: str) -> Any:
        text = texts.get(os.path.normpath(loader.path))
        return _get_code(loader, name) if text is None else loader.source_to_code(text, loader.path)

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]
    forget_modules(folder)
