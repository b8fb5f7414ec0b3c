#!/usr/bin/env python3
"""Records what a release stores and offers, by running it.

    compat/record.py VERSION TREE

TREE is a built source tree of the release. The result is compat/VERSION/stored.zip, and more lines in interface.txt.
It needs unprivileged user namespaces, to hide the host name from RocksDB and Ratis, and FUSE for the sweep.
"""
import base64
import http.client
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path
from typing import Iterator

HERE = Path(__file__).resolve().parent
HOST = "localhost"
# Reports are derived, locks are transient, and RocksDB's diagnostic logs describe the machine.
OMITTED = re.compile(r"report\.html|in_use\.lock|LOG(\.old.*)?")


class Node:
    """A single-node cluster of the release, and the keys that were written to it."""

    def __init__(self, minos: str) -> None:
        with socket.create_server(("127.0.0.1", 0)) as first, socket.create_server(("127.0.0.1", 0)) as second:
            self.address, raft = (f"127.0.0.1:{each.getsockname()[1]}" for each in (first, second))
        self.process = subprocess.Popen(
            [minos, "node", "--id", "n1", "--http", self.address, "--raft", raft, "--data", "data"])
        self.keys: dict[str, bytes | None] = {}
        self.retries: list[dict[str, object]] = []

    def send(self, method: str, path: str, body: bytes = b"", status: int = 200,
             headers: dict[str, str] | None = None) -> tuple[bytes, str | None]:
        connection = http.client.HTTPConnection(self.address, timeout=30)
        accept = {"Accept": "application/octet-stream"} if "level=" in path else {}
        connection.request(method, path, body, accept | (headers or {}))
        response = connection.getresponse()
        content = response.read()
        connection.close()
        if response.status != status:
            raise OSError(f"{method} {path}: {response.status} {content!r}")
        return content, response.getheader("ETag")

    def await_health(self) -> None:
        for _ in range(300):
            try:
                self.send("GET", "/health")
                return
            except OSError:
                time.sleep(0.2)
        sys.exit("the node did not start")

    def put(self, key: str, value: bytes, query: str = "") -> None:
        self.send("PUT", f"/key/{key}{query}", value)
        self.keys[key] = value

    def write(self, prefix: str, offered: list[str]) -> None:
        """Sends every kind of write that the release offers."""
        self.put(f"{prefix}/binary%00%FF", bytes(range(256)))
        self.put(f"{prefix}/empty", b"")
        self.put(f"{prefix}/swapped", b"old")
        self.put(f"{prefix}/swapped", "né".encode(), "?prevValue=old")
        self.send("PUT", f"/key/{prefix}/swapped?prevValue=old", b"rejected", 412)
        self.put(f"{prefix}/deleted", b"x")
        self.send("DELETE", f"/key/{prefix}/deleted")
        self.send("POST", "/key", json.dumps({f"{prefix}/a": "1", f"{prefix}/b": "2"}).encode())
        self.put(f"{prefix}/expired", b"x", "?ttl=1s")
        self.keys |= {f"{prefix}/a": b"1", f"{prefix}/b": b"2", f"{prefix}/deleted": None, f"{prefix}/expired": None}
        if "POST /txn" in offered:
            put = {"op": "put", "key": f"{prefix}/txn", "value": "3"}
            self.send("POST", "/txn", json.dumps({"success": [put]}).encode())
            self.put(f"{prefix}/tree/leaf", b"x")
            self.send("DELETE", f"/key?prefix={prefix}/tree/")
            lease = json.loads(self.send("POST", "/lease?ttl=60s")[0])["lease"]
            self.put(f"{prefix}/leased", b"x", f"?lease={lease}")
            self.send("PUT", f"/lease/{lease}")
            self.send("DELETE", f"/lease/{lease}")
            self.keys |= {f"{prefix}/txn": b"3", f"{prefix}/tree/leaf": None, f"{prefix}/leased": None}
        session = json.loads(self.send("PUT", "/v1/session/create")[0])["ID"]
        self.send("PUT", f"/v1/kv/{prefix}/locked?flags=7&acquire={session}", b"4")
        self.keys[f"{prefix}/locked"] = b"4"
        path, headers = f"/key/{prefix}/once", {"Idempotency-Key": f"{prefix}:1"}
        response = json.loads(self.send("PUT", path, headers=headers)[0])
        self.retries.append({"path": path, **headers, "response": response})
        self.put(f"{prefix}/once", b"a retry must not overwrite this")
        time.sleep(3)  # for the expiry; stored_keys verifies it

    def stored_keys(self) -> Iterator[tuple[str, dict[str, str | None] | None]]:
        for key, written in self.keys.items():
            value, etag = self.send("GET", f"/key/{key}?level=consistent", status=404 if written is None else 200)
            assert written in (None, value), key
            yield key, None if written is None else {"base64": base64.b64encode(value).decode(), "etag": etag}

    def routes(self) -> Iterator[str]:
        for path, methods in json.loads(self.send("GET", "/openapi.json")[0])["paths"].items():
            for method in sorted(methods.keys() - {"parameters"}):
                route = f"{method.upper()} {path}"
                yield route
                yield from (f"{route} {each['name']}" for each in methods[method].get("parameters", []))


def commands(minos: str, *words: str) -> Iterator[str]:
    text = subprocess.run([minos, *words, "--help"], capture_output=True, text=True, check=True).stdout
    name = " ".join(["minos", *words])
    yield name
    for names in re.findall(r"^ {2,6}((?:-\w, )?--[a-z][\w-]*)", text, re.MULTILINE):
        yield from (f"{name} {flag}" for flag in names.split(", "))
    for child in re.findall(r"^  ([a-z][\w-]*)  ", text, re.MULTILINE):
        if child != "help":
            yield from commands(minos, *words, child)


def record_node(minos: str) -> list[str]:
    """Leaves keys both in a snapshot and in the log after it. Returns the HTTP routes."""
    node = Node(minos)
    try:
        node.await_health()
        routes = list(node.routes())
        node.write("snapshot", routes)
        node.send("POST", "/snapshot")
        node.write("log", routes)
        Path("keys.json").write_text(json.dumps(dict(node.stored_keys()), indent=1))
        Path("retries.json").write_text(json.dumps(node.retries))
        paths = ["/v1/kv/snapshot/locked", "/v1/kv/log/locked", "/v1/session/list"]
        Path("consul.json").write_text(json.dumps({path: json.loads(node.send("GET", path)[0]) for path in paths}))
        if "GET /backup" in routes:
            subprocess.run([minos, "kv", "backup", "backup", "--endpoint", node.address], check=True)
            export = subprocess.check_output([minos, "kv", "export", "--endpoint", node.address])
            Path("export.jsonl").write_bytes(export)
        return routes
    finally:
        node.process.kill()  # a clean shutdown could take a snapshot and leave no log to replay
        node.process.wait()


def record_runs(minos: str, has_transactions: bool) -> None:
    suite = ["passed", "counter", "list-append"] if has_transactions else ["passed", "counter"]
    for names, code in ((suite, 0), (["violated"], 1)):
        files = [str(HERE / "scenarios" / f"{name}.yaml") for name in names]
        if subprocess.run([minos, "run", *files, "--seed", "1", "--out", "out"]).returncode != code:
            sys.exit(f"expected exit code {code} from {names}")
        Path("runs").mkdir(exist_ok=True)
        Path("out/latest").resolve().rename(f"runs/exit-{code}")


def record_search(minos: str) -> None:
    """Leaves a search with one finding, and the document that it printed."""
    options = "--faults partition --nodes 3 --jobs 1 --time 2m --stop-at-violation --replays 0 --seed 1 --json".split()
    workload = str(HERE / "scenarios" / "violated.yaml")
    search = subprocess.run([minos, "search", "--workload", workload, *options, "--out", "out"], stdout=subprocess.PIPE)
    if search.returncode != 1:
        sys.exit("expected exit code 1 from the search")
    Path("search.json").write_bytes(search.stdout)
    Path("out/latest").resolve().rename("runs/search")


def record_sweep(minos: str) -> None:
    """Leaves an unfinished sweep, and the document that it printed."""
    options = "--crash-points --time 90s --replays 0 --seed 1 --store-build recorded --json --out out/sweep".split()
    sweep = subprocess.run([minos, "search", *options], stdout=subprocess.PIPE)
    if sweep.returncode != 2:
        sys.exit("expected exit code 2 from an unfinished sweep")
    Path("sweep.json").write_bytes(sweep.stdout)
    Path("out/sweep/latest").resolve().rename("runs/sweep")


def pack(target: Path, paths: list[Path]) -> None:
    """Zips the recorded files. Text files lose the given paths; a binary file that has one is an error."""
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        for file in sorted(Path().rglob("*")):
            is_node_data = file.parts[0] == "runs" and "nodes" in file.parts and file.name != "node.log"
            if file.parts[0] == "out" or is_node_data or OMITTED.fullmatch(file.name):
                continue
            if file.is_dir():
                archive.writestr(f"{file}/", b"")
                continue
            content = file.read_bytes()
            for path in map(bytes, paths):
                if path in content and b"\0" in content:
                    sys.exit(f"{file} contains {path.decode()}")
                content = content.replace(path, b".")
            archive.writestr(str(file), content)


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    if "MINOS_RECORDING" not in os.environ:
        os.execvp("unshare", ["unshare", "--map-root-user", "--uts", "env", "MINOS_RECORDING=1", *sys.orig_argv])
    socket.sethostname(HOST)
    target, tree = HERE / sys.argv[1], Path(sys.argv[2]).resolve()
    minos = str(tree / "minos")
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        # The first start may build, or make class archives, which must not delay the node.
        offered = list(commands(minos))
        routes = record_node(minos)
        record_runs(minos, "POST /txn" in routes)
        record_search(minos)
        record_sweep(minos)
        target.mkdir(exist_ok=True)
        pack(target / "stored.zip", [Path(work), tree, HERE.parent, Path.home()])
        earlier = (HERE / "interface.txt").read_text().splitlines()
        (HERE / "interface.txt").write_text("\n".join(sorted({*earlier, *offered, *routes})) + "\n")


if __name__ == "__main__":
    main()
