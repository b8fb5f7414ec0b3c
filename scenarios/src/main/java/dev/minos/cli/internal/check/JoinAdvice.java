package dev.minos.cli.internal.check;

import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.internal.format.HistoryFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Notices files that were checked separately but look like the clients of one run. One thread. */
final class JoinAdvice {
    private static final int SAMPLE = 1_000;

    private final List<Path> files = new ArrayList<>();
    private final Set<Integer> processes = new HashSet<>();
    private boolean looksLikeClients = true;
    private boolean areDisjoint = true;
    private int homeMade;
    private long operations;

    /** The file of a client has one process, names none, or has only processes that no other file has. */
    void add(JudgedHistory judged) {
        Format format = Format.of(judged.format());
        if (judged.isOfRun() || !HistoryFile.hasNamedFields(format) || !Files.isRegularFile(judged.file())) {
            return;
        }
        homeMade += HistoryJudge.isHomeMade(format) ? 1 : 0;
        if (!looksLikeClients) {
            return;
        }
        History history = judged.history();
        Set<Integer> own = new HashSet<>();
        for (int op = 0; op < Math.min(history.size(), SAMPLE); op++) {
            own.add(history.process(op));
        }
        areDisjoint &= Collections.disjoint(own, processes);
        looksLikeClients = own.size() == 1 || own.size() == Math.min(history.size(), SAMPLE) || areDisjoint;
        processes.addAll(own);
        files.add(judged.file());
        operations += history.size();
    }

    /** Clients that number their threads alike cannot be told from separate runs. */
    boolean mayBeOfOneRun() {
        return homeMade > 1;
    }

    /** Tries to join the files; null if they do not look like clients. */
    @Nullable
    String warning(HistoryJudge judge) {
        if (!looksLikeClients || files.size() < 2) {
            return null;
        }
        String warning =
                "warning: " + files.size() + " files were checked separately, but may be the clients of one run. ";
        if (operations > UnusedInput.MAX_OPERATIONS) {
            return warning + "They are too long to try whether --join changes the verdict";
        }
        List<JudgedMode> results =
                FieldTrials.attempt(judge, new HistoryFile(files.get(0), judge.reading(), judge.fields(), files));
        if (results.isEmpty()) {
            return areDisjoint
                    ? warning + "They cannot be joined, which needs one format and a time for every event"
                    : null;
        } else if (results.stream().anyMatch(JudgedMode::violated)) {
            return warning + "With --join the history is invalid";
        }
        return warning + "With --join the history is "
                + (results.stream().anyMatch(JudgedMode::unknown) ? "undecided" : "valid");
    }
}
