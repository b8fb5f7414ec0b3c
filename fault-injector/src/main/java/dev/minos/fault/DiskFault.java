package dev.minos.fault;

import dev.minos.fault.internal.effect.DiskEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Corrupts, saves or restores the files of some nodes while they are down. A node that runs is killed for it, and
 * healing starts it again; the damage stays. Which file and which bytes follows from the seed and from the files that
 * are there.
 *
 * <pre>
 * flip-bit n3                  one bit of one file of n3's directory
 * tear leader raft/**          a file whose name, relative to the directory, matches the glob
 * truncate n3 ** seed 17       the same file and offset again, if the files are the same
 * save n3, restore n3          a copy of the directory, and the directory as it was then
 * </pre>
 *
 * @param seed null until the fault is resolved
 */
public record DiskFault(
        Verb verb, Target target, String glob, @Nullable Long seed) implements Fault {
    public static final String ANY_FILE = "**";

    private static final Pattern GLOB = Pattern.compile("[^\\s|]+");

    /** What is done to the files. */
    public enum Verb {
        /** One bit of one file is inverted. */
        FLIP_BIT,
        /** One file is truncated. */
        TRUNCATE,
        /** The last bytes that were written to one file, up to a page of them, are zeros. */
        TEAR,
        /** Up to a page of one file is copied to another offset in it. */
        COPY_CHUNK,
        /** One file is deleted. */
        LOSE_FILE,
        /** A copy is taken; a running node is paused meanwhile. */
        SAVE,
        /** The directory is as it was when the last copy was taken. */
        RESTORE;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** Whether it applies to a single file, so that it takes a glob and a seed. */
        boolean picksFile() {
            return this != SAVE && this != RESTORE;
        }
    }

    public DiskFault {
        checkGlob(glob);
        if (!verb.picksFile() && (seed != null || !glob.equals(ANY_FILE))) {
            throw new IllegalArgumentException(verb.text() + " applies to all files and takes no glob");
        }
    }

    static void checkGlob(String glob) {
        if (!GLOB.matcher(glob).matches() || glob.equals("seed")) {
            throw new IllegalArgumentException("'" + glob + "' is not a valid glob");
        }
    }

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return verb.text() + " " + target.text() + (glob.equals(ANY_FILE) ? "" : " " + glob)
                + (seed == null ? "" : " seed " + seed);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        Target named = Target.of(target.resolve(scope).toArray(String[]::new));
        boolean draws = verb.picksFile() && seed == null;
        return new DiskFault(
                verb, named, glob, draws ? Long.valueOf(scope.random().nextInt(1_000_000)) : seed);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new DiskEffect(cluster, this, target.resolve(Scope.of(cluster)));
    }
}
