"""Which tests .ci/long and .ci/quick choose, in a small repository with a stand-in for Maven."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

CI = Path(__file__).resolve().parent
REPORT = """
  <testcase name="slow" classname="p.OneIT" time="0.0">
    <skipped type="x"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no nginx
"""


def java(method: str, comment: str = "") -> str:
    return f"// {comment}\n    @Test\n    void fast() {{}}\n    @Test\n    @TakesLong\n    void {method}() {{}}\n"


class ChangesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(CI, self.home / ".ci")
        self.write(".gitignore", "calls\ntarget/\n")
        for module, name in ("a", "One"), ("b", "Two"):
            self.write(f"{module}/pom.xml", "")
            self.write(f"{module}/src/test/java/p/{name}IT.java", java("slow"))
            self.write(f"{module}/src/test/java/p/{name}Test.java", "")
        for program in "bin/mvn", "minos", "compat/build":
            self.write(program, f'#!/bin/sh\necho "{program} $*" >>calls\neval "$THEN"')
        self.assertEqual(0, self.shell("git init -q && git add . && git -c user.name=a -c user.email=a commit -qm a"))
        self.assertEqual(0, self.shell("git rev-parse HEAD >.ci/base"))

    def write(self, name: str, text: str) -> None:
        file = self.home / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def shell(self, line: str, then: str = "") -> int:
        self.write("calls", "")
        done = subprocess.run(["bash", "-c", line], cwd=self.home, capture_output=True, text=True, timeout=120,
                              env={"PATH": f"{self.home}/bin:{os.environ['PATH']}", "THEN": then, "REPORT": REPORT})
        self.said = done.stdout.splitlines()
        self.calls = (self.home / "calls").read_text()
        return done.returncode

    def test_only_long_tests_of_changed_or_new_files_are_chosen(self) -> None:
        self.assertEqual((0, ""), (self.shell(".ci/long"), self.calls))
        self.write("a/src/test/java/p/OneIT.java", java("slow", "changed"))
        self.write("a/src/test/java/p/NewTest.java", java("everyCell"))
        self.write("b/src/test/java/p/WholeIT.java", "@TakesLong\nclass WholeIT {\n    @Test\n    void all() {}\n}")
        (self.home / "b/src/test/java/p/TwoIT.java").unlink()
        self.assertEqual((0, ""), (self.shell(".ci/long --list"), self.calls))
        self.assertRegex(self.said[0], "^skipped: NewTest#everyCell ")
        self.assertEqual(["long: a p.OneIT#slow", "long: b p.WholeIT#all"], self.said[1:])

    def test_an_unknown_base_is_refused(self) -> None:
        for line in "MINOS_BASE=none .ci/long", "MINOS_BASE=none .ci/run", ".ci/quick none", ".ci/lint none":
            self.assertEqual((64, ""), (self.shell(line), self.calls), line)

    def test_a_long_test_must_leave_a_report_and_its_skip_is_named(self) -> None:
        self.write("a/src/test/java/p/OneIT.java", java("slow", "changed"))
        report = 'mkdir -p a/target/failsafe-reports; echo "$REPORT" >a/target/failsafe-reports/TEST-p.OneIT.xml'
        self.assertEqual(0, self.shell(".ci/long", report))
        self.assertIn("skipped: OneIT: no nginx", self.said)
        self.assertEqual(1, self.shell(".ci/long"))
        self.assertEqual(1, self.shell(".ci/long", report + "; exit 1"))

    def test_a_release_is_built_only_for_a_chosen_test_that_names_it(self) -> None:
        self.write("a/src/test/java/p/OneIT.java", java("slow", "MINOS_FORMAT_2_CLASSPATH"))
        self.write("b/src/test/java/p/NewIT.java", java("everyCell", "MINOS_OLD_CLASSPATH"))
        self.shell(".ci/long", 'echo "jars $MINOS_FORMAT_2_CLASSPATH" >>calls')
        self.assertEqual(["0.2.0"], re.findall(r"compat/build (\S+)", self.calls))
        self.assertRegex(self.calls, r"jars /\S+0\.2\.0/scenarios/target/lib/\*")

    def test_the_quick_check_tests_the_changed_modules_and_fails_with_any_of_its_parts(self) -> None:
        self.write("b/src/main/java/p/Two.java", "")
        self.assertEqual(0, self.shell(".ci/quick"))
        self.assertIn(" -pl b -am -Denforcer.skip -Dtest=p/TwoTest.java ", self.calls)
        for part in "spotless:check", "test", "isolated-leader":
            self.assertEqual(1, self.shell(".ci/quick", f'case " $* " in *" {part} "*) exit 1; esac'), part)
        self.write("pom.xml", "")
        self.shell(".ci/quick")
        self.assertIn(" -pl a,b ", self.calls)

    def test_the_workflow_runs_every_step_and_every_nightly_part(self) -> None:
        workflow = (CI.parent / ".github/workflows/ci.yml").read_text()
        for script in "run", "nightly":
            known = re.findall(r"^all=\((.*)\)$", (CI / script).read_text(), re.MULTILINE)[0]
            self.assertCountEqual(known.split(), " ".join(re.findall(rf'"\.ci/{script} (.*?)"', workflow)).split())
