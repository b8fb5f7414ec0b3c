package dev.minos.fault.ssh;

/** Bodies of shell scripts that behave like other implementations of {@code date}; {@code real} runs the machine's. */
public final class FakeDates {
    /** Sh exits without letting libfaketime free its shared memory. */
    private static final String TIDY =
            "trap 'unset LD_PRELOAD; PATH=/usr/bin:/bin; rm -f /dev/shm/faketime_shm_$$ /dev/shm/sem.faketime_sem_$$' EXIT\n";

    /** As in Ubuntu 26.04: a width before N is ignored, and the nanoseconds have no leading zeros. */
    public static final String UUTILS = TIDY + """
            case $1 in *%3N) format=${1%\\%3N} ;; *) format=${1%\\%N} ;; esac
            set -- $(real "$format %N")
            echo "$1${2#"${2%%[!0]*}"}"
            """;

    /** As in Debian's BusyBox, which has no {@code %N}. */
    public static final String WITHOUT_NANOSECONDS = TIDY + "real \"${1%\\%*N}%%N\"\n";

    /** Statically linked: libfaketime has no effect on it. */
    public static final String STATIC = TIDY + "unset LD_PRELOAD; real \"$@\"\n";

    /** As if it were not installed. */
    public static final String MISSING = TIDY + "echo 'not found' >&2; exit 127\n";

    private FakeDates() {}
}
