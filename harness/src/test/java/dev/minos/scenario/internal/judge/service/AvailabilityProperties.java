package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.service.Availability.Share;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the one-pass computation with the definition, applied to every tick at every node. */
final class AvailabilityProperties {
    private static final long TICK = Outages.PATIENCE_NANOS / 5;
    private static final int ENDED = 110;
    private static final int TICKS = 120;
    private static final int NEVER = Integer.MAX_VALUE;
    private static final int NODES = 4;
    private static final List<String> MODES = List.of("a", "b", "write");

    private record Request(String mode, int node, int invoked, int completed, boolean served, int responder) {}

    private record Fault(int from, int to, boolean cuts, List<String> links) {}

    @Property(tries = 200)
    void agreesWithTheDefinition(@ForAll long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        Path directory = Files.createTempDirectory("availability");
        RunFilesFixture files = new RunFilesFixture(NODES, ENDED * TICK);
        List<Request> requests = requests(random, files);
        List<Fault> faults = faults(random, files);
        Availability availability;
        try {
            availability = new RecordedRun(files.write(directory)).availability();
        } finally {
            RunFilesFixture.delete(directory);
        }

        List<List<Set<Scope>>> scopes =
                IntStream.range(0, TICKS).mapToObj(tick -> scopes(faults, tick)).toList();
        List<Integer> changes = Stream.concat(
                        Stream.of(0, NEVER), faults.stream().flatMap(one -> Stream.of(one.from, one.to)))
                .distinct()
                .sorted()
                .toList();
        for (String mode : MODES) {
            for (Scope scope : Scope.values()) {
                Share expected = Share.NONE;
                for (int node = 0; node < NODES; node++) {
                    for (int phase = 1; phase < changes.size(); phase++) {
                        int from = changes.get(phase - 1);
                        int to = changes.get(phase);
                        if (from < ENDED && scopes.get(from).get(node).contains(scope)) {
                            expected = expected.plus(inPhase(
                                    at(node, requests, scopes),
                                    mode,
                                    from,
                                    to,
                                    scopes.get(from).get(node)));
                        }
                    }
                }
                assertEquals(expected, availability.share(mode, scope), mode + " " + scope);
            }
        }
    }

    private static List<Request> at(int node, List<Request> requests, List<List<Set<Scope>>> scopes) {
        List<Request> own = new ArrayList<>();
        for (Request one : requests) {
            boolean served = one.served
                    && scopes.get(one.completed)
                            .get(one.node)
                            .equals(scopes.get(one.completed).get(one.responder));
            own.add(new Request(one.mode, one.node, one.invoked, one.completed, served, one.responder));
        }
        return own.stream()
                .filter(one -> one.node == node && one.invoked < ENDED)
                .toList();
    }

    private static List<Request> of(String mode, List<Request> requests) {
        return requests.stream().filter(one -> one.mode.equals(mode)).toList();
    }

    private static Share inPhase(List<Request> atNode, String mode, int from, int to, Set<Scope> scopes) {
        Share share = share(of(mode, atNode), from, to);
        boolean isSilent = scopes.contains(Scope.FAULTS)
                && Math.min(to, ENDED) - from >= 5
                && of(mode, atNode).stream().noneMatch(one -> one.served && from <= one.invoked && one.completed < to)
                && MODES.stream()
                        .map(any -> share(of(any, atNode), from, to))
                        .anyMatch(any -> any.servedNanos() < any.observedNanos());
        return isSilent ? new Share(0, share.observedNanos(), share.wholeNanos()) : share;
    }

    private static Share share(List<Request> own, int from, int to) {
        return IntStream.range(from, Math.min(to, ENDED))
                .mapToObj(tick -> share(own, tick))
                .reduce(Share.NONE, Share::plus);
    }

    private static Share share(List<Request> own, int tick) {
        int last = -1;
        int next = NEVER;
        for (Request one : own) {
            last = one.served && one.completed <= tick ? Math.max(last, one.completed) : last;
            next = one.served && one.completed > tick ? Math.min(next, one.completed) : next;
        }
        boolean observed = own.stream().anyMatch(one -> one.invoked <= tick);
        boolean out = false;
        for (Request one : own) {
            out |= last < one.completed && one.completed <= next && (!one.served || one.invoked + 5 <= tick);
        }
        return new Share(observed && !out ? TICK : 0, observed ? TICK : 0, TICK);
    }

    /** For each node, the scopes that cover it. */
    private static List<Set<Scope>> scopes(List<Fault> faults, int tick) {
        List<Fault> active =
                faults.stream().filter(one -> one.from <= tick && tick < one.to).toList();
        boolean[][] talk = new boolean[NODES][NODES];
        int[] side = new int[NODES];
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < NODES; b++) {
                talk[a][b] = talk(active, link(a, b), link(b, a));
                side[a] += talk[a][b] ? 1 : 0;
            }
        }
        boolean transitive = true;
        for (int a = 0; a < NODES; a++) {
            for (int b = 0; b < NODES; b++) {
                for (int c = 0; c < NODES; c++) {
                    transitive &= !talk[a][b] || !talk[b][c] || talk[a][c];
                }
            }
        }
        List<Set<Scope>> scopes = new ArrayList<>();
        for (int size : side) {
            Set<Scope> own = EnumSet.of(Scope.OVERALL, active.isEmpty() ? Scope.OVERALL : Scope.FAULTS);
            if (transitive && size < NODES) {
                own.add(size == 3 ? Scope.MAJORITY : Scope.MINORITY);
            }
            scopes.add(own);
        }
        return scopes;
    }

    private static boolean talk(List<Fault> active, String there, String back) {
        return active.stream().noneMatch(one -> one.cuts && (one.links.contains(there) || one.links.contains(back)));
    }

    private static String link(int from, int to) {
        return "n" + from + ">n" + to;
    }

    /** One event a tick, by a few clients that may share a node and a mode. */
    private static List<Request> requests(SplittableRandom random, RunFilesFixture files) {
        List<Request> requests = new ArrayList<>();
        Request[] pending = new Request[1 + random.nextInt(6)];
        int homes = 1 + random.nextInt(NODES);
        for (int tick = 0; tick < TICKS; tick++) {
            int client = random.nextInt(pending.length);
            Request open = pending[client];
            if (open == null) {
                open = new Request(MODES.get(random.nextInt(3)), client % homes, tick, NEVER, false, -1);
                files.invoke(tick * TICK, client, open.mode, "n" + open.node);
                pending[client] = open;
            } else {
                String outcome = List.of("ok", "ok", "mismatch", "fail", "info").get(random.nextInt(5));
                int responder = random.nextInt(NODES);
                files.complete(tick * TICK, client, outcome, "n" + responder);
                boolean served = outcome.equals("ok") || outcome.equals("mismatch");
                requests.add(new Request(open.mode, open.node, open.invoked, tick, served, responder));
                pending[client] = null;
            }
        }
        for (Request open : pending) {
            if (open != null) {
                requests.add(open);
            }
        }
        return requests;
    }

    /** Overlapping faults, some never healed: splits in one or both directions, single cuts, and slow links. */
    private static List<Fault> faults(SplittableRandom random, RunFilesFixture files) {
        List<Fault> faults = new ArrayList<>();
        for (int id = random.nextInt(4); id > 0; id--) {
            int side = random.nextInt(1 << NODES);
            int shape = random.nextInt(3);
            List<String> links = new ArrayList<>();
            for (int a = 0; a < NODES; a++) {
                for (int b = 0; b < NODES; b++) {
                    int across = (side >> a & 1) - (side >> b & 1);
                    if (shape == 0 ? across != 0 : shape == 1 ? across > 0 : a != b && random.nextInt(6) == 0) {
                        links.add(link(a, b));
                    }
                }
            }
            int from = random.nextInt(TICKS);
            int to = random.nextInt(5) == 0 ? NEVER : from + random.nextInt(60);
            Fault fault = new Fault(from, to, random.nextInt(4) > 0, links);
            files.fault(id, "installed", fault.cuts ? "cut" : "delay", from * TICK, links);
            if (to != NEVER) {
                files.fault(id, "healed", fault.cuts ? "cut" : "delay", to * TICK, links);
            }
            faults.add(fault);
        }
        return faults;
    }
}
