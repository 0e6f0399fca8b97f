"""Plant one fault in a function, with cosmic-ray's operators, and load it without touching the file."""

import ast
import gc
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from types import CodeType, FunctionType

import parso
from cosmic_ray.ast import ast_nodes
from cosmic_ray.operators.provider import OperatorProvider

# The slips that people make. Most other operators, such as `+` to `>>`, only raise a TypeError.
PLAUSIBLE = re.compile(
    r"AddNot|NumberReplacer|ZeroIteration|With|Delete_(Not|USub|Invert)$"
    r"|_(Add_Sub|Sub_Add|Mul_Add|Div_Mul|BitOr_BitAnd|BitAnd_BitOr)$"
    r"|_(Eq_NotEq|NotEq_Eq|Lt_LtE|LtE_Lt|Gt_GtE|GtE_Gt|Is_IsNot|IsNot_Is)$"
)
OPERATORS = [OperatorProvider()[name]() for name in OperatorProvider() if PLAUSIBLE.search(name)]


@dataclass(frozen=True)
class Mutant:
    path: Path
    line: int  # where its statement starts
    name: str  # has no line number, so that its reason outlives other edits
    source: str


def iter_mutants(path: Path) -> Iterator[Mutant]:
    lines = path.read_text("utf-8").splitlines(keepends=True)
    for function in _list_functions(ast.parse("".join(lines))):
        start = function.body[0].lineno - 1
        body = lines[start : function.end_lineno]
        statements = [node for node in ast.walk(function) if isinstance(node, ast.stmt)]
        for changed in _iter_faulty("".join(body)):
            offset, text = next((at, new) for at, new in enumerate(changed.splitlines(True)) if new != body[at])
            line = max(each.lineno for each in statements if each.lineno <= start + offset + 1)
            source = "".join([*lines[:start], changed, *lines[function.end_lineno :]])
            code = " ".join(text.partition("  # ")[0].split())
            yield Mutant(path, line, f"{path.stem}.{function.name}: {code}", source)
        for each in filter(_is_side_effect, statements):
            source = "".join([*lines[: each.lineno - 1], " " * each.col_offset + "pass\n", *lines[each.end_lineno :]])
            name = f"{path.stem}.{function.name}: without {lines[each.lineno - 1].strip()}"
            yield Mutant(path, each.lineno, name, source)


def load(path: Path, source: str | ast.Module) -> None:
    """Swap the code of a module's functions, which also reaches those that were imported by name or decorated."""
    codes = {code.co_qualname: code for code in _iter_codes(compile(source, str(path), "exec"))}
    for function in _find_loaded(str(path)):
        function.__code__ = codes[function.__code__.co_qualname]


def add_probes(path: Path, reached: set[str]) -> None:
    """Make each statement add its place to `reached`. A tracer would slow all of Django down."""

    class Prober(ast.NodeTransformer):
        def visit(self, node: ast.AST) -> ast.AST | list[ast.stmt]:
            self.generic_visit(node)
            if not isinstance(node, ast.stmt):
                return node
            return [*ast.parse(f"_reached.add({f'{path}:{node.lineno}'!r})").body, node]

    for function in _find_loaded(str(path)):
        function.__globals__["_reached"] = reached
    load(path, Prober().visit(ast.parse(path.read_text("utf-8"))))


def _list_functions(module: ast.Module) -> list[ast.FunctionDef]:
    members = [member for node in module.body if isinstance(node, ast.ClassDef) for member in node.body]
    return [node for node in [*module.body, *members] if isinstance(node, ast.FunctionDef)]


def _iter_faulty(body: str) -> Iterator[str]:
    for position, original in enumerate(ast_nodes(parso.parse(body))):
        for operator in OPERATORS:
            for index, _span in enumerate(operator.mutation_positions(original)):
                tree = parso.parse(body)
                node = list(ast_nodes(tree))[position]
                siblings = node.parent.children
                place = [each is node for each in siblings].index(True)
                prefix = node.get_first_leaf().prefix
                siblings[place] = operator.mutate(node, index)
                siblings[place].get_first_leaf().prefix = prefix
                if not re.search(r"not \w+ :=", code := tree.get_code()):  # a syntax error
                    yield code


def _is_side_effect(statement: ast.stmt) -> bool:
    """A forgotten call or field is a common fault, for which cosmic-ray has no operator."""
    if isinstance(statement, ast.Assign):
        return isinstance(statement.targets[0], ast.Attribute)
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Call)


def _iter_codes(code: CodeType) -> Iterator[CodeType]:
    for each in code.co_consts:
        if isinstance(each, CodeType):
            yield each
            yield from _iter_codes(each)


@cache
def _find_loaded(filename: str) -> list[FunctionType]:
    gc.unfreeze()  # frozen objects are not listed
    found = [each for each in gc.get_objects() if type(each) is FunctionType and each.__code__.co_filename == filename]
    return [each for each in found if "<" not in each.__code__.co_qualname]
