package dev.minos.scenario.internal.execute.reuse;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * What the machine has, and how much of it is in use, within the limits of a container.
 *
 * @param utilization of the processors since the previous sample, from 0 to 1
 * @param usedBytes the resident memory of the testbed and its nodes
 */
public record MachineUse(int cores, double utilization, long usedBytes, long freeBytes) {
    public static MachineUse sample() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long used = Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .mapToLong(process -> bytes("/proc/" + process.pid() + "/status", "VmRSS:"))
                .sum();
        double load = system.getCpuLoad();
        return new MachineUse(
                system.getAvailableProcessors(),
                load >= 0 ? load : 1,
                used,
                Math.min(bytes("/proc/meminfo", "MemAvailable:"), system.getTotalMemorySize() - used));
    }

    /** Returns 0 for a process that has ended. */
    private static long bytes(String file, String field) {
        try (Stream<String> lines = Files.lines(Path.of(file), StandardCharsets.ISO_8859_1)) {
            return lines.filter(one -> one.startsWith(field))
                    .mapToLong(one -> Long.parseLong(one.replaceAll("\\D", "")) << 10)
                    .findFirst()
                    .orElse(0);
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }
}
