"""Learners know the packages that they import, but not the ones that those depend on."""

import ast
import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path


def package_of(file: str) -> str | None:
    """The name under which an installed file's package is imported. None for any other file."""
    _, found, inside = file.rpartition(f"{os.sep}site-packages{os.sep}")
    name = inside.split(os.sep)[0].removesuffix(".py")
    return name if found else None


def direct_package(running: Sequence[str], own_files: Iterable[str]) -> str:
    """Finds the package that the learner imports, and that's responsible for what some code does.

    Args:
        running: The packages on the call stack, innermost first. There's at least one.
        own_files: The paths of the learner's modules.

    Returns:
        The first of them that's imported, or else an imported one that depends on them, or else the outermost one.
    """
    imported = {name for file in own_files for name in _imports_in(file)}
    for name in running:
        if name in imported:
            return name
    # Importing this in advance would delay every verdict.
    from importlib.metadata import packages_distributions

    distributions = packages_distributions()
    wanted = {_normalize(name) for name in distributions.get(running[-1], [])}
    for name in sorted(imported):
        if wanted & _with_dependencies(distributions.get(name, [])):
            return name
    return running[-1]


def _imports_in(file: str) -> Iterable[str]:
    try:
        tree = ast.parse(Path(file).read_bytes())
    except OSError, SyntaxError:
        # The learner is editing it.
        return
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name.split(".")[0] for alias in node.names)
        elif isinstance(node, ast.ImportFrom) and node.module and node.level == 0:
            yield node.module.split(".")[0]


def _with_dependencies(distributions: Iterable[str]) -> set[str]:
    """The names of these distributions and of all that they require, directly or not. Extras don't count."""
    from importlib.metadata import PackageNotFoundError, requires

    found: set[str] = set()
    waiting = list(distributions)
    while waiting:
        name = _normalize(waiting.pop())
        if name in found:
            continue
        found.add(name)
        try:
            waiting += [line for line in requires(name) or [] if "extra ==" not in line]
        except PackageNotFoundError:
            # It's required only on another platform.
            continue
    return found


def _normalize(requirement: str) -> str:
    """A distribution's name in its standard form (PEP 503), without a version."""
    name = re.split(r"[^\w.-]", requirement)[0]
    return re.sub(r"[-_.]+", "-", name).lower()
