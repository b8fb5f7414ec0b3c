package dev.minos.scenario.internal.execute;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/** The kernel's time counters, summed over the processors that this process may use, in clock ticks since boot. */
record CpuTimes(long idle, long total) {
    private static final String ALLOWED = "Cpus_allowed_list:";
    /** The columns of /proc/stat: user, nice, system, idle, iowait, irq, softirq, steal. Guest time is part of user. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 4;
    private static final int IOWAIT = 5;

    /** Returns the present counters, which are all zero where the kernel does not provide them. */
    static CpuTimes now() {
        try {
            return parse(
                    Files.readAllLines(Path.of("/proc/stat")),
                    Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1));
        } catch (IOException | NumberFormatException e) {
            return new CpuTimes(0, 0);
        }
    }

    static CpuTimes parse(List<String> stat, List<String> status) {
        BitSet allowed = allowed(status);
        long idle = 0;
        long total = 0;
        for (String line : stat) {
            String[] words = line.split(" +", -1);
            if (words[0].matches("cpu\\d+")
                    && (allowed.isEmpty() || allowed.get(Integer.parseInt(words[0].substring(3))))) {
                for (int column = 1; column <= COLUMNS && column < words.length; column++) {
                    long ticks = Long.parseLong(words[column]);
                    total += ticks;
                    idle += column == IDLE || column == IOWAIT ? ticks : 0;
                }
            }
        }
        return new CpuTimes(idle, total);
    }

    /** Returns the processors that this process may use, from a list such as {@code 0-3,8}. */
    private static BitSet allowed(List<String> status) {
        BitSet allowed = new BitSet();
        for (String line : status) {
            if (line.startsWith(ALLOWED)) {
                for (String range : line.substring(ALLOWED.length()).strip().split(",", -1)) {
                    String[] ends = range.split("-", -1);
                    allowed.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1);
                }
            }
        }
        return allowed;
    }

    /** Returns the utilization since an earlier reading, from 0 to 1, or NaN if the counters did not advance. */
    double utilizationSince(CpuTimes earlier) {
        long elapsed = total - earlier.total;
        // The kernel's iowait counter can run backwards.
        return elapsed <= 0 ? Double.NaN : Math.max(0, Math.min(1, 1 - (idle - earlier.idle) / (double) elapsed));
    }
}
