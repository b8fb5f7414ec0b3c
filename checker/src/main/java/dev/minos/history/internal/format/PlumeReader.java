package dev.minos.history.internal.format;

import dev.minos.history.History;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.PackedSteps;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Lookalikes;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the text format of PolySI, Plume, IsoVista and AWDIT: one step a line, {@code r(key,value,session,transaction)}
 * or {@code w(…)}. It has session order but no times, and the transaction -1 marks an aborted step. One thread, one file.
 */
public final class PlumeReader {
    private static final String NUMBER = "\\s*+(-?\\d{1,100}+)\\s*+";
    private static final Pattern STEP =
            Pattern.compile("(?i)([rw])\\s*+\\(" + String.join(",", NUMBER, NUMBER, NUMBER, NUMBER) + "\\)");

    /** Also a malformed step, so that the mistake is explained as one of this format. */
    private static final Pattern START = Pattern.compile("(?i)(?:\\s++|(?:#|//)[^\\n]*+)*+[rw]\\s*+\\([^(),\\n]*+,");

    private static final EdnText READ = new EdnText(":r");
    private static final EdnText WRITE = new EdnText(":w");
    private static final long ABORTED = -1;
    private static final Long INITIAL = 0L;

    private record Step(boolean writes, Object key, Object value) {}

    private record Transaction(int session, long id, long line, List<Step> steps) {}

    private final LineSource lines;
    private final HistoryDraft to = new HistoryDraft();
    private final List<Transaction> transactions = new ArrayList<>();
    private final List<Transaction> aborted = new ArrayList<>();
    private final Map<List<Long>, Transaction> bySessionAndId = new HashMap<>();

    public PlumeReader(InputStream in, BlockOptions options) {
        lines = new LineSource(in, options);
    }

    static boolean recognizes(String sample) {
        return START.matcher(sample).lookingAt();
    }

    public HistoryDraft read() throws IOException {
        while (lines.next()) {
            String line = lines.text().strip();
            if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("//")) {
                parse(line);
            }
        }
        to.columns.hasRealTime = false;
        to.note("the file records no invocations or times, so only session order is checked; keys begin as 0;"
                + " timelines show no order between sessions");
        dropInitialization();
        addAbortedWrites();
        boolean named = hasUsableIds();
        if (!named) {
            to.note("the transaction numbers repeat or are too large, so each transaction is named by its first line");
        }
        long unused = transactions.stream().mapToLong(Transaction::id).max().orElse(0) + 1;
        for (Transaction transaction : transactions) {
            add(transaction, !named ? transaction.line() : transaction.id() == ABORTED ? unused++ : transaction.id());
        }
        return to;
    }

    private void parse(String line) {
        Matcher step = STEP.matcher(line);
        if (!step.matches()) {
            String expected = "expected r(key,value,session,transaction) or w(key,value,session,transaction) with four"
                    + " whole numbers, found " + BadInput.brief(line);
            throw new BadInput(lines.line(), Lookalikes.orElse(line, expected));
        }
        long session = number(step.group(4), 0, Integer.MAX_VALUE, "a session between 0 and 2^31-1");
        long id = number(step.group(5), ABORTED, Long.MAX_VALUE, "a transaction from 0, or -1 for an aborted step");
        Transaction transaction = bySessionAndId.get(List.of(session, id));
        if (transaction == null || id == ABORTED) {
            transaction = new Transaction((int) session, id, lines.line(), new ArrayList<>(1));
            bySessionAndId.put(List.of(session, id), transaction);
            (id == ABORTED ? aborted : transactions).add(transaction);
        }
        boolean writes = step.group(1).equalsIgnoreCase("w");
        transaction.steps().add(new Step(writes, EdnReader.whole(step.group(2)), EdnReader.whole(step.group(3))));
    }

    private long number(String text, long least, long most, String expected) {
        if (EdnReader.whole(text) instanceof Long number && number >= least && number <= most) {
            return number;
        }
        throw new BadInput(lines.line(), "expected " + expected + ", not " + BadInput.brief(text));
    }

    /** Some files spell out the initial state as a transaction that writes 0 to each key. */
    private void dropInitialization() {
        Set<Integer> begun = new HashSet<>();
        boolean dropped = transactions.removeIf(transaction -> {
            boolean initializes = !begun.contains(transaction.session())
                    && transaction.steps().stream()
                            .allMatch(step -> step.writes() && step.value().equals(INITIAL));
            if (!initializes) {
                begun.add(transaction.session());
            }
            return initializes;
        });
        if (dropped) {
            to.note("transactions that start a session and only write 0 are taken as the initial state");
        }
    }

    /** An aborted write matters only if nothing else wrote its value: a retry may have, and then a read saw that. */
    private void addAbortedWrites() {
        Set<Step> unexplained = new HashSet<>();
        aborted.forEach(transaction -> unexplained.addAll(transaction.steps()));
        if (!unexplained.isEmpty()) {
            transactions.forEach(transaction -> transaction.steps().forEach(unexplained::remove));
        }
        for (Transaction transaction : aborted) {
            Step step = transaction.steps().get(0);
            if (step.writes() && !step.value().equals(INITIAL) && unexplained.remove(step)) {
                transactions.add(transaction);
            }
        }
    }

    private boolean hasUsableIds() {
        Set<Long> ids = new HashSet<>();
        return transactions.stream()
                .map(Transaction::id)
                .allMatch(id -> id == ABORTED || (id < History.NEVER - transactions.size() && ids.add(id)));
    }

    private void add(Transaction transaction, long index) {
        List<List<@Nullable Object>> steps = new ArrayList<>();
        for (Step step : transaction.steps()) {
            steps.add(Arrays.asList(step.writes() ? WRITE : READ, step.key(), step.value()));
        }
        PackedSteps packed = PackedSteps.of(steps);
        int position = to.events();
        to.line(transaction.line());
        to.invoke(transaction.session(), "txn", null, packed);
        to.columns.invokedIndexShift.set(to.size() - 1, (int) index - position);
        if (transaction.id() == ABORTED) {
            to.fail(transaction.session(), "aborted");
        } else {
            to.ok(transaction.session(), packed);
        }
    }
}
