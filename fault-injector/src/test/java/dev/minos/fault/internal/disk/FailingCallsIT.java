package dev.minos.fault.internal.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.namespace.Inside;
import dev.minos.fault.internal.support.Spawners;
import dev.minos.fault.internal.support.Tools;
import java.io.BufferedReader;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of {@code failing_calls.py} hold on the disk when it is full or fails. {@link FileCallsIT} checks them on ext4. */
class FailingCallsIT {
    @BeforeEach
    void assumePython() {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
    }

    @Test
    void theRulesHoldOnTheDisk() throws Exception {
        String obstacle = VolatileDisk.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        Inside.run(OnTheDisk.class);
    }

    public static final class OnTheDisk implements Inside.Body {
        @Override
        public void run() throws Exception {
            try (OneNode node = new OneNode("true")) {
                Process calls = Spawners.start(
                        new ProcessBuilder("python3", script(), "ours", "" + node.data(), "" + Inside.seed(), "8")
                                .redirectError(ProcessBuilder.Redirect.INHERIT));
                try (BufferedReader faults = calls.inputReader(UTF_8);
                        PrintStream done = new PrintStream(calls.getOutputStream(), true, UTF_8)) {
                    for (String line = faults.readLine(); line != null; line = faults.readLine()) {
                        List<String> words = List.of(line.split(" "));
                        switch (words.get(0)) {
                            case "impose" -> node.disk.impose(trouble(words));
                            case "lift" -> node.disk.lift(trouble(words));
                            case "sees-syncfs" -> done.print(node.disk.syncObstacle() == null);
                            default -> node.disk.powerFailure();
                        }
                        done.println();
                    }
                }
                assertEquals(0, calls.waitFor());
            }
        }

        private static DiskTrouble trouble(List<String> words) {
            return DiskTrouble.parse(words.get(1), words.subList(2, words.size()));
        }
    }

    static String script() throws URISyntaxException {
        return Path.of(Objects.requireNonNull(FailingCallsIT.class.getResource("failing_calls.py"))
                        .toURI())
                .toString();
    }
}
