package dev.minos.scenario.internal.workload;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.verdict.LeaderOnlyReads;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Once everything is healed and nobody writes any more: every prefix as one page, from every node, in every mode, recorded
 * like any other, so that an acknowledged write that was lost shows in the verdict. And all nodes must come to hold the
 * same, whatever the prefix. Belongs to one thread.
 *
 * @param scan sends the request for a page
 * @param invocation how the page of a prefix in a mode is recorded
 */
record FinalPages(
        WorkloadRun run,
        List<String> prefixes,
        BiFunction<ClientSession, Request.Page, Reply> scan,
        BiFunction<String, String, ClientSession.Invocation> invocation,
        Function<Reply, @Nullable Object> result)
        implements SimpleClients.Finish {
    @Override
    public List<String> read(ClientSession session) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        List<String> local = new ArrayList<>();
        for (String mode : run.workload().readModes()) {
            if (run.workload().role(mode) == ReadMode.Role.NODE_LOCAL) {
                local.add(mode);
            } else {
                Set<String> byDesign =
                        run instanceof ClientContext context ? context.rejectionsByDesign(mode) : Set.of();
                Stream.ofNullable(run.settle(() -> refused(session, mode, byDesign)))
                        .forEach(wrong::add);
            }
        }
        local.forEach(mode -> refused(session, mode, Set.of()));
        wrong.addAll(run.compareReplicas());
        return wrong;
    }

    /** Reads everything in this mode; why that is not possible, or null. All nodes but one may reject it by design. */
    private @Nullable String refused(ClientSession session, String mode, Set<String> byDesign) {
        List<String> nodes = run.system().members();
        int rejecting = 0;
        for (String node : nodes) {
            ClientSession there = session.at(node);
            for (String prefix : prefixes) {
                Request.Page page = new Request.Page(prefix + ".", null, SetWorkload.LARGEST, mode);
                Reply reply = there.record(invocation.apply(prefix, mode), () -> scan.apply(there, page), result);
                if (reply.outcome() != Outcome.OK) {
                    if (byDesign.contains(LeaderOnlyReads.kindOf(reply.error())) && ++rejecting < nodes.size()) {
                        break;
                    }
                    return run.notRecovered("the " + mode + " range scan of " + prefix + " at " + node
                            + " still fails: " + reply.error());
                }
            }
        }
        return null;
    }
}
