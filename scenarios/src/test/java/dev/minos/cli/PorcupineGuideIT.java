package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guide's Go code. A local module declares the one type that it needs of Porcupine, so nothing is downloaded. */
class PorcupineGuideIT {
    private static final String GO_TEST = """
            package kv

            import ("errors"; "testing"; "github.com/anishathalye/porcupine")

            func TestWrite(t *testing.T) {
                const now = 1790000000000000000
                for name, last := range map[string]output{"old": {Value: "a"}, "new": {Value: "b"}, "lost": {}} {
                    writeHistory(t, name+".jsonl", []porcupine.Operation{
                        {ClientId: 1, Input: input{"get", "k", ""}, Output: last, Call: now + 6, Return: now + 7},
                        {Input: input{"get", "k", ""}, Output: output{}, Call: now, Return: now + 1},
                        {Input: input{"put", "k", "a"}, Output: output{}, Call: now + 2, Return: now + 3},
                        {Input: input{"put", "k", "b"}, Output: output{Err: errors.New("timeout")},
                            Call: now + 4, Return: now + 5},
                    })
                }
            }
            """;

    @Test
    @TakesLong
    void aTimeoutMayTakeEffectOrNotAndALostKeyIsFound(@TempDir Path directory) throws Exception {
        Shell shell = new Shell(directory);
        assumeTrue(shell.run("command -v go").code() == 0, "go is not installed");
        String guide = Files.readString(Path.of("../docs/guides/check-a-history.md"));
        Files.writeString(
                directory.resolve("history_test.go"),
                guide.split("```go\n", 2)[1].split("```", 2)[0]);
        Files.writeString(directory.resolve("kv_test.go"), GO_TEST);
        Shell.Said go = shell.run("""
                set -e
                export HOME=$PWD GOPROXY=off GOTOOLCHAIN=local GOWORK=off CGO_ENABLED=0
                mkdir -p porcupine .config/go/telemetry
                echo off > .config/go/telemetry/mode
                module=github.com/anishathalye/porcupine
                echo "module $module" > porcupine/go.mod
                echo 'package porcupine
                type Operation struct { ClientId int; Input, Output interface{}; Call, Return int64 }' > porcupine/type.go
                printf '%s\\n' 'module kv' 'go 1.18' "require $module v0.0.0" "replace $module => ./porcupine" > go.mod
                go test -vet=off -count=1 .
                """);
        assertEquals(0, go.code(), go.text());
        Shell.Said correct = shell.run("./minos check --fail-on-vacuous old.jsonl new.jsonl");
        assertEquals(0, correct.code(), correct.text());
        Shell.Said lost = shell.run("./minos check lost.jsonl");
        assertEquals(1, lost.code(), lost.text());
        assertTrue(lost.text().contains("VIOLATED"), lost.text());
    }
}
