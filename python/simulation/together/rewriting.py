"""Compiles a learner's code with two changes that keep every line in its place.

A node can only be ended with an exception, so each block that could run after one first checks whether the node is
alive. And `asyncio.run(...)` in the main module is awaited, so that the module can be suspended there.
"""

import ast
import functools
import re
from types import CodeType

# The names of the built-ins that the changed code calls.
CHECK, RUN = "__check_alive__", "__run_in_steps__"

_MIGHT_CATCH = re.compile(rb"except\s*:|finally|BaseException|SystemExit")
_SCOPES = ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef, ast.Lambda, ast.GeneratorExp


@functools.lru_cache(maxsize=500)
def compile_module(source: bytes, path: str, is_main: bool = False) -> CodeType:
    """Evaluating a main module returns a coroutine if it uses `asyncio.run`. Raises SyntaxError."""
    # This also refuses an `await` outside of a function, which the changed code is allowed to have.
    plain = compile(source, path, "exec", dont_inherit=True)
    if not is_main and not _MIGHT_CATCH.search(source):
        return plain
    tree = ast.parse(source, path)
    for node in ast.walk(tree):
        if block := node.body if isinstance(node, ast.ExceptHandler) else getattr(node, "finalbody", None):
            check = ast.Expr(ast.Call(ast.Name(CHECK, ast.Load()), [], []))
            block.insert(0, ast.copy_location(check, block[0]))
    if is_main:
        _AwaitRun().visit(tree)
    ast.fix_missing_locations(tree)
    code: CodeType = compile(tree, path, "exec", ast.PyCF_ALLOW_TOP_LEVEL_AWAIT, dont_inherit=True)
    return code


class _AwaitRun(ast.NodeTransformer):
    def visit(self, node: ast.AST) -> ast.AST:
        match node:
            case ast.Call(ast.Attribute(ast.Name("asyncio"), "run"), [_], [] | [ast.keyword("debug")]):
                node.func = ast.Name(RUN, ast.Load())
                return ast.copy_location(ast.Await(node), node)
        return node if isinstance(node, _SCOPES) else self.generic_visit(node)
