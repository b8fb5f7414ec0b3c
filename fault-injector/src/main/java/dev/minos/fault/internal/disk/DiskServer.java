package dev.minos.fault.internal.disk;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.language.DiskTrouble;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Serves a disk on another machine to a {@link RemoteDisk}. It reads one command per line, a verb and its arguments,
 * and responds with one line: {@code ok} and the result, or {@code error} and a message. It exits at the end of its
 * input.
 */
public final class DiskServer {
    static final String OK = "ok ";
    static final String ERROR = "error ";

    private DiskServer() {}

    /**
     * Serves the disk whose directory, store and seed are the arguments, as for {@link VolatileDisk#over}. It first
     * prints {@code ok} and its pid.
     */
    public static void main(String[] arguments) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        PrintStream answers = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (Disk disk =
                VolatileDisk.mounted(Path.of(arguments[0]), Path.of(arguments[1]), Long.parseLong(arguments[2]))) {
            answers.println(OK + ProcessHandle.current().pid());
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.println(answer(disk, line));
            }
        } catch (IOException e) {
            answers.println(error(e));
        }
    }

    /** Executes one command. */
    static String answer(Disk disk, String line) {
        try {
            String[] words = line.split(" ", 2);
            return OK + perform(disk, words[0], words.length == 1 ? "" : words[1]);
        } catch (IOException | RuntimeException e) {
            return error(e);
        }
    }

    private static String error(Exception e) {
        return ERROR
                + String.valueOf(e.getMessage() == null ? e : e.getMessage()).replace('\n', ' ');
    }

    private static String perform(Disk disk, String verb, String rest) throws IOException {
        switch (verb) {
            case "impose" -> disk.impose(trouble(rest));
            case "lift" -> disk.lift(trouble(rest));
            case "look" -> {
                Disk.Look look = disk.look();
                return look.write() + " " + look.read() + " " + look.fsync() + " "
                        + look.fsyncTook().toNanos();
            }
            case "fail" -> {
                return loss(disk.powerFailure());
            }
            case "tear" -> {
                return loss(disk.tornPowerFailure(Long.parseLong(rest)));
            }
            case "hold" -> {
                String[] words = rest.split(" ", 2);
                return "" + disk.holdFsync(words[1], Duration.ofMillis(Long.parseLong(words[0])));
            }
            case "hold-sectors" -> {
                String[] words = rest.split(" ", 2);
                return "" + disk.holdFsyncOfSectors(words[1], Duration.ofMillis(Long.parseLong(words[0])));
            }
            case "release" -> disk.releaseFsync();
            case "sync" -> disk.sync();
            case "used" -> {
                return "" + disk.isUsed();
            }
            case "durable" -> {
                return "" + disk.showsOnlyWhatIsDurable();
            }
            case "met" -> {
                return "" + disk.met(trouble(rest));
            }
            case "counters" -> {
                return disk.counters();
            }
            case "unsupported" -> {
                return disk.unsupportedCalls();
            }
            case "close" -> disk.close();
            default -> throw new IllegalArgumentException("unknown disk command '" + verb + "'");
        }
        return "";
    }

    private static DiskTrouble trouble(String line) {
        List<String> words = List.of(line.strip().split(" ", -1));
        return DiskTrouble.parse(words.get(0), words.subList(1, words.size()));
    }

    private static String loss(Disk.Loss loss) {
        String torn = loss.torn();
        return loss.files() + " " + loss.pages() + " " + loss.directories()
                + (torn == null ? "" : " " + loss.isTornInsideSector() + " " + torn);
    }
}
