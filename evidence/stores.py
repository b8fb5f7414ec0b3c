"""Reads rows.toml, and installs a row's store. README.md describes the keys."""

import os
import shutil
import subprocess
import tempfile
import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from trials import ROOT

Keys = dict[str, Any]

# One logger for every library, which the system files configure.
LOGGER = ["org.slf4j:slf4j-api:1.7.36", "org.slf4j:slf4j-simple:1.7.36"]


class Problem(Exception):
    """A row cannot be searched. The message is for the user."""


@dataclass(frozen=True)
class Store:
    """The subject of a row, or its control: the row's keys, with its own added."""

    row: str
    side: str
    keys: Keys

    def label(self) -> str:
        return str(self.keys["version"]) + (f", {self.keys['setting']}" if "setting" in self.keys else "")

    def options(self) -> list[str]:
        own: list[str] = self.keys.get("options", [])
        # A known bug needs no rate, and the replays of other findings would use up its time.
        return own + (["--replays", "0"] if "shows" in self.keys and "--replays" not in own else [])

    def system_file(self) -> str:
        text = (ROOT / str(self.keys["file"])).read_text()
        for old, new in self.keys.get("edits", {}).items():
            # An edit that silently did nothing would make a control equal to its subject.
            if old not in text:
                raise Problem(f"{self.row}: {self.keys['file']} no longer contains '{old}'.")
            text = text.replace(old, new)
        return text


@dataclass(frozen=True)
class Row:
    name: str
    published: bool
    subject: Store
    control: Store | None


def read_rows() -> dict[str, Row]:
    groups = tomllib.loads(Path(__file__).with_name("rows.toml").read_text())
    rows = {}
    for group, members in groups.items():
        for name, keys in members.items():
            if "like" in keys:
                other_group, other = keys["like"].split(".")
                own = ("bug", "shows", "set-aside", "subject", "control")
                keys = {key: value for key, value in groups[other_group][other].items() if key not in own} | keys
            control = _store(name, "control", keys) if "control" in keys else None
            rows[name] = Row(name, group == "published", _store(name, "subject", keys), control)
    return rows


def _store(row: str, side: str, keys: Keys) -> Store:
    own = keys.get(side, {})
    sources = keys.get("sources", []) + own.get("sources", [])
    return Store(row, side, keys | own | {"sources": sources, "edits": keys.get("edits", {}) | own.get("edits", {})})


def install(store: Store, work: Path) -> tuple[Path, dict[str, str]]:
    """Returns the directory in which Minos must run, with system.yaml in it, and the environment for that."""
    directory = work / f"{store.row}-{store.side}"
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "system.yaml").write_text(store.system_file())
    keys = store.keys
    path = [keys["path"]] if "path" in keys else []
    if "maven" in keys:
        _maven([name.format(version=keys["version"]) for name in keys["maven"]], keys["sources"], directory)
    if "conda" in keys:
        prefix = work / "programs" / f"{keys['conda']}-{keys['version']}"
        if not any(prefix.glob(f"conda-meta/{keys['conda']}-[0-9]*.json")):
            _call(["micromamba", "create", "-qy", "-p", str(prefix), "--override-channels", "-c", "conda-forge",
                   f"{keys['conda']}=={keys['version']}"])
        path = [str(prefix / "bin")]
    if "unstable" in keys:
        prefix = work / "programs" / f"{keys['unstable']}-{keys['version']}"
        if not prefix.exists():
            _unpack_unstable(keys["unstable"], keys["version"], prefix)
        path = [str(prefix / "usr/bin"), str(prefix / "usr/sbin")]
    if "debian" in keys:
        _debian(keys["debian"], None if "maven" in keys else keys["version"])
    environment = os.environ | keys.get("environment", {}) | {"PATH": ":".join(path + [os.environ["PATH"]])}
    return directory, environment | ({keys["home"]: str(directory)} if "home" in keys else {})


def _maven(artifacts: list[str], sources: list[str], directory: Path) -> None:
    dependency = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    pom = ("<project><modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>store</artifactId>"
           "<version>1</version><dependencies>"
           + "".join(dependency.format(*name.split(":")) for name in artifacts + LOGGER)
           + "</dependencies></project>\n")
    jars, classes = directory / "libs", directory / "classes"
    (directory / "pom.xml").write_text(pom)
    _make(jars, pom, [os.environ.get("MVN", "mvn"), "-B", "-q", "-f", str(directory / "pom.xml"),
                      "dependency:copy-dependencies", f"-DoutputDirectory={jars}", "-DexcludeGroupIds=ch.qos.logback"])
    if sources:
        files = [ROOT / source for source in sources]
        _make(classes, pom + "".join(file.read_text() for file in files),
              ["javac", "-proc:none", "-cp", f"{jars}/*", "-d", str(classes), *map(str, files)])


def _make(output: Path, inputs: str, command: list[str]) -> None:
    """Runs the command on an empty output directory, unless it has succeeded with the same inputs."""
    stamp = output / ".inputs"
    if not stamp.exists() or stamp.read_text() != inputs:
        shutil.rmtree(output, ignore_errors=True)
        _call(command)
        stamp.write_text(inputs)


def _debian(packages: list[str], version: str | None) -> None:
    """The version is that of the first package. Debian serves only one, so another release is refused."""
    def installed(package: str) -> str:
        query = ["dpkg-query", "-W", "-f=${db:Status-Status} ${source:Upstream-Version}", package]
        status, _, release = subprocess.run(query, capture_output=True, text=True).stdout.partition(" ")
        return release if status == "installed" else ""

    missing = [package for package in packages if not installed(package)]
    if missing:
        _call(["apt-get", "install", "-y", "--no-install-recommends", *missing])
    release = installed(packages[0])
    if version is not None and not f"{release}.".startswith(f"{version}."):
        raise Problem(f"{packages[0]} has version {release}, but rows.toml names {version}.")


def _unpack_unstable(package: str, version: str, prefix: Path) -> None:
    """Takes a package from Debian's unstable suite, without its dependencies and without changing the system."""
    mirror = subprocess.run(["apt-get", "indextargets", "--format", "$(REPO_URI)", "Label: Debian"],
                            capture_output=True, text=True).stdout.split()
    if not mirror:
        raise Problem("apt knows no mirror of Debian. Run 'apt-get update' first.")
    prefix.parent.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=prefix.parent) as name:
        state = Path(name)
        (state / "lists").mkdir()
        (state / "sources.list").write_text(f"deb {mirror[0]} unstable main\n")
        apt = ["apt-get", "-qq", f"-oDir::Etc::SourceList={state}/sources.list", "-oDir::Etc::SourceParts=-",
               f"-oDir::State::Lists={state}/lists", f"-oDir::Cache={state}"]
        _call([*apt, "update"])
        _call([*apt, "download", f"{package}={version}-*"], state)
        _call(["dpkg-deb", "--extract", str(next(state.glob("*.deb"))), str(state / "files")])
        (state / "files").rename(prefix)


def _call(command: list[str], directory: Path | None = None) -> None:
    if subprocess.run(command, cwd=directory, stdin=subprocess.DEVNULL).returncode != 0:
        raise Problem("This command failed: " + " ".join(command))
