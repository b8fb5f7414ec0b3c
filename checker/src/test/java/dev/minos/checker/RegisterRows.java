package dev.minos.checker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Jepsen's register test on a linearizable store, as CSV: half reads, a quarter writes and a quarter compare-and-sets, of
 * five values. Everything follows from the seed.
 *
 * @param unknownPercent how many updates in a hundred are indeterminate; half of those take effect
 */
public record RegisterRows(int operations, int keys, int clients, int unknownPercent, long seed) {
    private static final int VALUES = 5;
    private static final List<String> FUNCTIONS = List.of("read", "write", "read", "cas");

    /** An operation, which is applied at the time {@code effect}. */
    private record Call(int client, int number, long start, double effect, long end) {}

    /** {@code FILE OPERATIONS KEYS CLIENTS UNKNOWN-PERCENT SEED}. */
    public static void main(String[] arguments) throws IOException {
        int[] given =
                List.of(arguments).stream().skip(1).mapToInt(Integer::parseInt).toArray();
        Files.writeString(
                Path.of(arguments[0]), new RegisterRows(given[0], given[1], given[2], given[3], given[4]).csv());
    }

    public String csv() {
        SplittableRandom random = new SplittableRandom(seed);
        String[] rows = new String[operations];
        Integer[] store = new Integer[keys];
        List<Call> calls = calls(random);
        calls.sort(Comparator.comparingDouble(Call::effect));
        for (Call call : calls) {
            rows[call.number] = row(call, store, random);
        }
        return "client,op,key,expected,value,output,start,end,status\n" + String.join("\n", rows) + "\n";
    }

    /** Each client pauses for up to 300 ticks, and then waits for 200 and on average 800 more. */
    private List<Call> calls(SplittableRandom random) {
        PriorityQueue<Call> latest = new PriorityQueue<>(Comparator.comparingLong(Call::end));
        for (int client = 0; client < clients; client++) {
            latest.add(new Call(client, -1, 0, 0, random.nextInt(1_000)));
        }
        List<Call> calls = new ArrayList<>();
        while (calls.size() < operations) {
            Call before = latest.remove();
            long start = before.end + random.nextInt(1, 300);
            long end = start + 200 - (long) (800 * StrictMath.log(1 - random.nextDouble()));
            double effect = random.nextDouble((double) start, (double) end);
            Call call = new Call(before.client, calls.size(), start, effect, end);
            latest.add(call);
            calls.add(call);
        }
        return calls;
    }

    private String row(Call call, Integer[] store, SplittableRandom random) {
        String f = FUNCTIONS.get(random.nextInt(FUNCTIONS.size()));
        int key = random.nextInt(keys);
        Integer expected = random.nextInt(VALUES);
        int value = random.nextInt(VALUES);
        boolean isUnknown = !f.equals("read") && random.nextInt(100) < unknownPercent;
        boolean matches = expected.equals(store[key]);
        String values = switch (f) {
            case "read" -> ",," + (store[key] == null ? "" : store[key]);
            case "write" -> "," + value + ",";
            default -> expected + "," + value + "," + (isUnknown ? "" : matches);
        };
        if ((f.equals("write") || (f.equals("cas") && matches)) && (!isUnknown || random.nextBoolean())) {
            store[key] = value;
        }
        return call.client + "," + f + ",k" + key + "," + values + "," + call.start + "," + call.end + ","
                + (isUnknown ? "info" : "ok");
    }
}
