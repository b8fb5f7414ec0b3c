package dev.minos.cli.check;

import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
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

/** Holds back the results of files while they look like the clients of one run, since joining may reverse them. One thread. */
final class SeparateFiles {
    private static final int SAMPLE = 1_000;

    private final HistoryJudge judge;
    private final List<JudgedHistory> held = new ArrayList<>();
    private final Set<Integer> processes = new HashSet<>();
    private boolean looksLikeClients;
    private boolean areDisjoint = true;
    private int homeMade;

    SeparateFiles(HistoryJudge judge, int files) {
        this.judge = judge;
        looksLikeClients = files > 1 && !judge.options().ignoredDoubts().contains(Doubt.Kind.SEPARATE_FILES);
    }

    /**
     * Returns the results that are final. The file of a client has one process, names none, or has only processes that no
     * other file has.
     */
    List<JudgedHistory> add(JudgedHistory judged) {
        Format format = Format.of(judged.format());
        held.add(judged);
        homeMade += !judged.isOfRun() && HistoryFile.isHomeMade(format) ? 1 : 0;
        if (!looksLikeClients
                || judged.isOfRun()
                || !HistoryFile.hasNamedFields(format)
                || !Files.isRegularFile(judged.file())) {
            return release();
        }
        History history = judged.history();
        Set<Integer> own = new HashSet<>();
        for (int op = 0; op < Math.min(history.size(), SAMPLE); op++) {
            own.add(history.process(op));
        }
        areDisjoint &= Collections.disjoint(own, processes);
        processes.addAll(own);
        return own.size() == 1 || own.size() == Math.min(history.size(), SAMPLE) || areDisjoint ? List.of() : release();
    }

    /** Gives up the idea that the files are of one run, and returns the results that were held back. */
    List<JudgedHistory> release() {
        looksLikeClients = false;
        List<JudgedHistory> all = List.copyOf(held);
        held.clear();
        return all;
    }

    /** Returns the remaining results, in doubt if the joined history has another verdict than the worst of them. */
    List<JudgedHistory> finish() {
        List<Path> files = held.stream().map(JudgedHistory::file).toList();
        List<JudgedMode> joined = files.size() < 2 ? List.of() : judge.attempt(files.get(0), files, List.of());
        boolean isViolated =
                held.stream().flatMap(each -> each.modes().stream()).anyMatch(JudgedMode::violated);
        boolean passes = joined.stream().allMatch(mode -> mode.check().validity() == Validity.VALID);
        if (joined.isEmpty() || passes != isViolated) {
            return release();
        }
        Validity asRead = passes ? Validity.INVALID : Validity.VALID;
        boolean isRefuted = joined.stream().anyMatch(JudgedMode::violated);
        Doubt doubt = new Doubt(
                Doubt.Kind.SEPARATE_FILES,
                asRead,
                files.size() + " files were checked separately, and each has processes of its own",
                "are they the clients of one run?",
                List.of(
                        new Doubt.Answer(
                                "--join", passes ? Validity.VALID : isRefuted ? Validity.INVALID : Validity.UNKNOWN),
                        new Doubt.Answer(Doubt.Kind.SEPARATE_FILES.option(), asRead)));
        return release().stream().map(each -> each.withDoubt(doubt)).toList();
    }

    /** Clients that number their threads alike cannot be told from separate runs. */
    boolean mayBeOfOneRun() {
        return homeMade > 1;
    }
}
