package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.dispatch.KnossosTimes;
import dev.minos.history.History;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long histories take to be read, decided and, if violated, explained, each apart, as the median of some
 * repetitions after a warm-up. The whole history is decided, whatever read modes it has. Beside it stand
 * the times of other checkers: a command of the user's, and Knossos if its class path is known.
 */
public final class CheckBench {
    /** The warm-up ends with the round in which this time passes, or after this many rounds for each repetition. */
    private static final Duration WARM_UP = Duration.ofSeconds(3);

    private static final int WARM_UP_ROUNDS = 10;

    private final HistoryJudge judge;
    private final int repetitions;
    private final @Nullable PeerCommand peer;
    private final Duration patience;
    private final PrintWriter out;
    private final Row sum = new Row();

    /** Of one file, or of all. */
    private static final class Row {
        String name = "";
        int operations;
        double megabytes;
        double readMillis;
        double decideMillis;
        double explainMillis;
        String verdict = "";
        double knossosMillis = Double.NaN;
        String peer = "";
    }

    /** {@code patience}: how long a peer may take for a history. */
    public CheckBench(
            HistoryJudge judge, int repetitions, @Nullable PeerCommand peer, Duration patience, PrintWriter out) {
        this.judge = judge;
        this.repetitions = repetitions;
        this.peer = peer;
        this.patience = patience;
        this.out = out;
    }

    public void run(List<Path> files) throws IOException {
        double[] knossos = knossos(files);
        out.printf(
                Locale.ROOT,
                "%-44s %10s %8s %9s %10s %10s%s%s  %s%n",
                "file",
                "operations",
                "MB",
                "read ms",
                "decide ms",
                "explain ms",
                knossos == null ? "" : String.format("%12s", "knossos ms"),
                peer == null ? "" : String.format("%20s", "peer ms, verdict"),
                "verdict");
        warmUp(files);
        for (int i = 0; i < files.size(); i++) {
            Row row = measure(files.get(i));
            row.knossosMillis = knossos == null ? Double.NaN : knossos[i];
            add(row);
            print(row, knossos != null);
        }
        if (files.size() > 1) {
            sum.name = "sum of the medians (" + files.size() + " files)";
            sum.peer = peer == null ? "" : peer.sum();
            print(sum, knossos != null);
        }
        notes(knossos);
    }

    /** Medians of Knossos; null if it is not here or does not know the model. */
    private double @Nullable [] knossos(List<Path> files) throws IOException {
        List<History> histories = new ArrayList<>();
        CheckOptions options = judge.options();
        for (Path file : files) {
            History history = judge.read(file);
            options = judge.fitting(file, history);
            if (!Models.register(options.model())) {
                return null;
            }
            histories.add(history);
        }
        Duration limit = patience.multipliedBy((long) files.size() * repetitions);
        return KnossosTimes.medians(histories, options, repetitions, limit);
    }

    private void notes(double @Nullable [] knossos) {
        if (knossos != null) {
            long silent = Arrays.stream(knossos).filter(Double::isNaN).count();
            out.println("knossos: medians within one JVM, without parsing; it ignores CAS mismatches."
                    + " Histories without a result in " + patience.toSeconds() + " s: " + silent + " of "
                    + knossos.length);
        }
        if (peer != null) {
            out.println("peer: the whole command including startup, at most " + patience.toSeconds() + " s: " + peer);
        }
        out.flush();
    }

    private void add(Row row) {
        sum.operations += row.operations;
        sum.megabytes += row.megabytes;
        sum.readMillis += row.readMillis;
        sum.decideMillis += row.decideMillis;
        sum.explainMillis += row.explainMillis;
        if (!Double.isNaN(row.knossosMillis)) {
            sum.knossosMillis = row.knossosMillis + (Double.isNaN(sum.knossosMillis) ? 0 : sum.knossosMillis);
        }
    }

    private void print(Row row, boolean withKnossos) {
        String knossos = Double.isNaN(row.knossosMillis) ? "-" : String.format(Locale.ROOT, "%.1f", row.knossosMillis);
        out.printf(
                Locale.ROOT,
                "%-44s %10d %8.2f %9.2f %10.3f %10.3f%s%s  %s%n",
                row.name,
                row.operations,
                row.megabytes,
                row.readMillis,
                row.decideMillis,
                row.explainMillis,
                withKnossos ? String.format("%12s", knossos) : "",
                peer == null ? "" : String.format("%20s", row.peer),
                row.verdict);
        out.flush();
    }

    private void warmUp(List<Path> files) throws IOException {
        long start = System.nanoTime();
        long rounds = (long) WARM_UP_ROUNDS * repetitions;
        for (long round = 0; round < rounds && System.nanoTime() - start < WARM_UP.toNanos(); round++) {
            for (Path file : files) {
                History history = judge.read(file);
                Linearizability.check(history, judge.fitting(file, history));
            }
        }
    }

    private Row measure(Path file) throws IOException {
        CheckOptions options = judge.fitting(file, judge.read(file));
        double[] read = new double[repetitions];
        double[] decide = new double[repetitions];
        double[] explain = new double[repetitions];
        Row row = new Row();
        for (int i = 0; i < repetitions; i++) {
            long start = System.nanoTime();
            History history = judge.read(file);
            read[i] = (System.nanoTime() - start) / 1e6;
            Verdict found = Linearizability.check(history, options);
            explain[i] = found.explainNanos() / 1e6;
            decide[i] = found.nanos() / 1e6 - explain[i];
            row.verdict = found.word() + " (" + found.engines() + ")";
            row.operations = history.size();
        }
        row.name = name(file);
        row.megabytes = Files.size(file) / 1e6;
        row.readMillis = median(read);
        row.decideMillis = median(decide);
        row.explainMillis = median(explain);
        row.peer = peer == null ? "" : peer.measure(file, repetitions, patience);
        return row;
    }

    private static String name(Path file) {
        String name = file.toString();
        return name.length() <= 44 ? name : "..." + name.substring(name.length() - 41);
    }

    static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
