"""No module of ours imports itself through others, not even inside a function or for type checkers."""

import ast
import graphlib
import unittest
from collections.abc import Iterator
from pathlib import Path

PYTHON = Path(__file__).parent.parent


def modules_in(root: Path, pattern: str) -> dict[str, str]:
    """The source of each file that matches, by the name that imports it from the root."""
    modules = {}
    for file in root.glob(pattern):
        name = ".".join(file.relative_to(root).with_suffix("").parts)
        modules[name] = file.read_text(encoding="utf-8")
    return modules


def imported_by(module: str, source: str) -> Iterator[str]:
    """The full name of everything that the source imports, including names that aren't modules."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            package = module.split(".")[: -node.level] if node.level else []
            origin = ".".join(filter(None, [*package, node.module]))
            yield origin
            yield from (f"{origin}.{alias.name}" for alias in node.names)


def cycle_in(modules: dict[str, str]) -> list[str]:
    """The modules of one import cycle. Empty if there is none."""
    graph = {name: set(imported_by(name, source)) for name, source in modules.items()}
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        return list(error.args[1])
    return []


class ImportCycles(unittest.TestCase):
    def test_the_simulation_has_none(self) -> None:
        modules = modules_in(PYTHON, "simulation/**/*.py")
        self.assertIn("simulation.transport", modules)
        self.assertEqual(cycle_in(modules), [])

    def test_the_solutions_have_none(self) -> None:
        modules = modules_in(PYTHON / "solutions", "**/*.py")
        self.assertIn("consensus.core", modules)
        self.assertEqual(cycle_in(modules), [])

    def test_every_way_to_import_counts(self) -> None:
        for source in [
            "import package.one",
            "from package import one",
            "from . import one",
            "from .one import One",
            "def later():\n    from package.one import One",
            "if TYPE_CHECKING:\n    from package.one import One",
        ]:
            with self.subTest(source):
                cycle = cycle_in({"package.one": "import package.other", "package.other": source})
                self.assertEqual(set(cycle), {"package.one", "package.other"})
