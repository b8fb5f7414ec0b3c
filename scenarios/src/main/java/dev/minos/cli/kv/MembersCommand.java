package dev.minos.cli.kv;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.kv.client.ClusterStatus;
import dev.minos.kv.client.KvClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code minos kv members}. */
@Command(
        name = "members",
        description = "List the members of the cluster with their state and version, and joins in progress.")
public final class MembersCommand extends KvSubcommand {
    private static final List<String> HEADINGS = List.of("ID", "ROLE", "STATE", "HTTP", "RAFT", "VERSION");

    /** @param state the member's own Raft role, "unreachable", or the phase of a join */
    private record Row(
            String id,
            String role,
            String state,
            @Nullable String http,
            String raft,
            @Nullable String version) {
        List<String> cells() {
            return List.of(
                    id,
                    role,
                    state,
                    Objects.requireNonNullElse(http, "-"),
                    raft,
                    Objects.requireNonNullElse(version, "-"));
        }
    }

    @Override
    int with(KvClient client) {
        ClusterStatus cluster = client.cluster().status();
        List<CompletableFuture<Optional<ClusterStatus>>> asked =
                cluster.members().stream().map(client.cluster()::status).toList();
        List<Row> rows = new ArrayList<>();
        List<ClusterStatus.Join> joins = new ArrayList<>(cluster.joins());
        for (int i = 0; i < asked.size(); i++) {
            ClusterStatus.Member member = cluster.members().get(i);
            Optional<ClusterStatus> own = member.id().equals(cluster.id())
                    ? Optional.of(cluster)
                    : asked.get(i).join();
            String state = own.map(ClusterStatus::role).orElse("unreachable");
            String version = own.map(ClusterStatus::version).orElse(null);
            rows.add(new Row(member.id(), member.role(), state, member.http(), member.raft(), version));
            own.ifPresent(status -> joins.addAll(status.joins()));
        }
        joins.stream()
                .map(join -> new Row(join.id(), "joining", join.phase(), null, join.raft(), null))
                .distinct()
                .forEach(rows::add);
        if (json()) {
            rows.forEach(row -> print(toJson(row).put("cluster", cluster.cluster())));
        } else {
            printTable(rows);
        }
        return ExitCode.AS_EXPECTED;
    }

    private static ObjectNode toJson(Row row) {
        return object().put("id", row.id())
                .put("role", row.role())
                .put("state", row.state())
                .put("http", row.http())
                .put("raft", row.raft())
                .put("version", row.version());
    }

    private void printTable(List<Row> rows) {
        List<List<String>> lines = new ArrayList<>(List.of(HEADINGS));
        rows.forEach(row -> lines.add(row.cells()));
        int[] widths = new int[HEADINGS.size()];
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], line.get(i).length());
            }
        }
        for (List<String> line : lines) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                text.append(line.get(i))
                        .append(" ".repeat(widths[i] + 2 - line.get(i).length()));
            }
            out().println(text.toString().stripTrailing());
        }
    }
}
