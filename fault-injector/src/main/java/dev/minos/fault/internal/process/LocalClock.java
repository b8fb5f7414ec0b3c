package dev.minos.fault.internal.process;

import dev.minos.fault.FakeClock;
import dev.minos.fault.internal.clock.ClockReader;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Clocks of processes of this machine. */
public record LocalClock(
        String library,
        String file,
        ClockReader reader,
        @Nullable SharedMemory memory) implements FakeClock.Machine {
    private static final String LIBRARY = "libfaketimeMT.so.1";

    static final Path SHARED_MEMORY = Path.of("/dev/shm");

    public static LocalClock at(Path file) throws IOException {
        return at(file, null);
    }

    /** libfaketime names its shared memory after pids, which repeat among testbeds, so readers use that of the cluster. */
    public static LocalClock at(Path file, @Nullable SharedMemory memory) throws IOException {
        Path library = find();
        if (library == null) {
            throw new IOException("libfaketime is missing: apt-get install libfaketime");
        }
        ClockReader reader = ClockReader.find(LocalClock::output, library.toString());
        if (reader == null) {
            throw new IOException(ClockReader.NONE_WORKS);
        }
        return new LocalClock(library.toString(), file.toAbsolutePath().toString(), reader, memory);
    }

    public static @Nullable String obstacle() {
        try {
            LocalClock unused = at(Path.of("unused"));
            return null;
        } catch (IOException missing) {
            return missing.getMessage();
        }
    }

    private static String output(List<String> command) throws IOException {
        return Commands.runPiped(command, Commands.PATIENCE).out();
    }

    private static @Nullable Path find() {
        String machine = System.getProperty("os.arch").equals("aarch64") ? "aarch64" : "x86_64";
        for (String directory :
                List.of("/usr/lib/" + machine + "-linux-gnu", "/usr/lib64", "/usr/lib", "/usr/local/lib")) {
            Path candidate = Path.of(directory, "faketime", LIBRARY);
            if (Files.isReadable(candidate)) {
                return candidate;
            }
        }
        return null;
    }

    @Override
    public void set(String ahead) throws IOException {
        Path next = Path.of(file + ".next");
        Files.writeString(next, ahead + "\n");
        Files.move(next, Path.of(file), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public FakeClock.Reading read(Map<String, String> environment) throws IOException {
        List<String> command = reader.command(environment);
        long before = System.currentTimeMillis();
        String output = Tools.run(memory == null ? command : memory.around(command));
        long after = System.currentTimeMillis();
        List<Long> seen = ClockReader.millis(output);
        if (seen.size() != 1) {
            throw new IOException("cannot read the fake clock: " + output);
        }
        return new FakeClock.Reading(before, seen.get(0), after);
    }

    @Override
    public boolean rules(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/maps")).contains("libfaketime")
                    && !isGo(Path.of("/proc/" + pid + "/exe"));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Whether a program is one in Go: it may load the library, and asks the kernel for the time all the same. */
    static boolean isGo(Path program) throws IOException {
        try (InputStream in = new FileInputStream(program.toFile())) {
            byte[] chunk = new byte[1 << 16];
            String text = "";
            for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
                // The marker may begin in the chunk before.
                text = text.substring(Math.max(0, text.length() - FakeClock.GO.length()))
                        + new String(chunk, 0, count, StandardCharsets.ISO_8859_1);
                if (text.contains(FakeClock.GO)) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Removes what libfaketime leaves in shared memory for a process that was killed. */
    public static void sweep(long pid, @Nullable SharedMemory memory) throws IOException {
        Path directory = memory == null ? SHARED_MEMORY : memory.directory();
        Files.deleteIfExists(directory.resolve("faketime_shm_" + pid));
        Files.deleteIfExists(directory.resolve("sem.faketime_sem_" + pid));
    }
}
