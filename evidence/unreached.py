#!/usr/bin/env python3
"""Searches a benchmark store without a planted bug, and lists the lines that none of its nodes executed.

Other options, such as --time and --seed, go to `minos search`, whose exit code is returned.
"""

import argparse
import ast
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HOME = Path(__file__).resolve().parent.parent
STORES = HOME / "planted-bugs"

# All nodes share one byte for each statement. A store into a mapped file needs no system call and survives SIGKILL.
RECORDER = """import mmap, os
REACHED = mmap.mmap(os.open(os.path.join(os.path.dirname(__file__), "reached.bin"), os.O_RDWR), 0)
"""


def needs_mistake(test: ast.expr) -> bool:
    if isinstance(test, ast.BoolOp):
        return (any if isinstance(test.op, ast.And) else all)(map(needs_mistake, test.values))
    return isinstance(test, ast.Call) and ast.unparse(test.func).endswith("mistake.made")


def instrumented(file: Path, statements: list[str]) -> str:
    """Returns the module with a probe before each statement of a function, and describes those in `statements`."""
    source = file.read_text()

    def probe(statement: ast.stmt, function: str) -> list[ast.stmt]:
        line = source.splitlines()[statement.lineno - 1].strip()
        # The list is for tuning, so it must not name the bugs that are set aside.
        statements.append(f"{file.name}:{statement.lineno}: {function}: {'...' if 'mistake.' in line else line}")
        return ast.parse(f"REACHED[{len(statements) - 1}] = 1").body

    def visit(node: ast.AST, function: str) -> None:
        function = node.name if isinstance(node, ast.FunctionDef) else function
        for field, children in ast.iter_fields(node):
            is_planted = isinstance(node, ast.If) and field == "body" and needs_mistake(node.test)
            if is_planted or field not in ("body", "handlers", "orelse", "finalbody", "cases"):
                continue
            block = []
            for child in children:
                is_docstring = isinstance(child, ast.Expr) and isinstance(child.value, ast.Constant)
                if function and isinstance(child, ast.stmt) and not is_docstring:
                    block += probe(child, function)
                visit(child, function)
                block.append(child)
            setattr(node, field, block)

    module = ast.parse(source)
    visit(module, "")
    return "from reached import REACHED\n" + ast.unparse(module) + "\n"


def instrument(store: Path) -> list[str]:
    """Rewrites the copy of a store in place, and returns its statements."""
    statements: list[str] = []
    for file in sorted(store.glob("*.py")):
        if file.name != "mistakes.py":
            file.write_text(instrumented(file, statements))
    (store / "reached.py").write_text(RECORDER)
    (store / "reached.bin").write_bytes(bytes(len(statements)))
    return statements


def unreached(store: Path, statements: list[str]) -> list[str]:
    return [each for each, reached in zip(statements, (store / "reached.bin").read_bytes()) if not reached]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("store", choices=sorted(file.parent.name for file in STORES.glob("*/mistakes.tsv")))
    parser.add_argument("--time", default="180s", help="default: 180s")
    options, others = parser.parse_known_args()
    runs = HOME / "runs" / "unreached"
    runs.mkdir(parents=True, exist_ok=True)
    # The system file finds the copy through {here}, and a new directory keeps the search from continuing another.
    work = Path(tempfile.mkdtemp(prefix=options.store + "-", dir=runs))
    copy = work / STORES.name / options.store
    shutil.copytree(STORES / options.store, copy, ignore=shutil.ignore_patterns("__pycache__"))
    statements = instrument(copy / "store")
    command = [str(HOME / "minos"), "search", f"--system={copy}/system.yaml", f"--time={options.time}", *others]
    if options.store != "raft":
        command.append("--with=strict-disk")
    try:
        code = subprocess.run(command, cwd=work, stdout=sys.stderr).returncode
    except KeyboardInterrupt:
        code = 130
    missed = unreached(copy / "store", statements)
    if missed == statements:
        parser.exit(code or 3, "unreached.py: no node was started.\n")
    print(*missed, f"{len(missed)} of {len(statements)} statements were never executed. See {work}.", sep="\n")
    return code


if __name__ == "__main__":
    sys.exit(main())
