package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv elect}. */
@Command(
        name = "elect",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "minos kv elect [OPTIONS] NAME [VALUE [-- COMMAND [ARGUMENTS]]]",
        description = {
            "Campaign for leadership, or without VALUE print the current leader.",
            "The winner prints its fencing token and leads until it is stopped, or until COMMAND exits. COMMAND finds the"
                    + " token in MINOS_LEADER_TOKEN and is terminated when leadership is lost (exit code 2) or this process is killed."
        })
public final class ElectCommand extends KvSubcommand {
    private static final Duration WITHOUT_END = Duration.ofDays(36_500);

    @Parameters(index = "0", paramLabel = "NAME", description = "The election: a key that must not be used otherwise.")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "Value of the key while this candidate leads.")
    private @Nullable String value;

    @Parameters(index = "2..*", paramLabel = "COMMAND", description = "Program to run as the leader.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--ttl",
            paramLabel = "10s",
            description = "Time until the term of a crashed leader expires. Default: 10s.")
    private String ttl = "10s";

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "Give up after this time, with exit code 1. Default: never.")
    private @Nullable String wait;

    @Override
    int with(KvClient client) throws IOException, InterruptedException {
        if (value == null) {
            return printLeader(client);
        }
        Duration patience = wait == null ? WITHOUT_END : Connection.duration("--wait", wait);
        Duration timeToLive = Connection.duration("--ttl", ttl);
        String own = value;
        Optional<Leadership> won =
                Holder.inQueue(client, () -> client.election(name).campaign(own, timeToLive, patience));
        if (won.isEmpty()) {
            return no("Another candidate leads '" + name + "'.");
        }
        try (Leadership term = won.get()) {
            out().println(
                            json()
                                    ? object().put("elected", true).put("token", term.token())
                                    : "elected, token " + term.token());
            out().flush();
            Holder holder = new Holder(timeToLive, term.lost(), term::isLeader, term::remaining, term::close);
            Optional<Integer> code =
                    command.isEmpty() ? holder.await() : holder.run(command, "MINOS_LEADER_TOKEN", term.token());
            return code.orElseGet(
                    () -> fail(new IOException("leadership of '" + name + "' was lost"), ExitCode.UNKNOWN));
        }
    }

    private int printLeader(KvClient client) {
        Entry leader = client.election(name).leader().orElse(null);
        if (leader == null) {
            return no("'" + name + "' has no leader.");
        }
        out().println(json() ? object(leader) : shown(leader.value()) + "\ttoken " + leader.version());
        return ExitCode.AS_EXPECTED;
    }

    /** The arguments of the command are not ours to check. */
    @Override
    List<String> words() {
        return value == null ? List.of(name) : List.of(name, value);
    }
}
