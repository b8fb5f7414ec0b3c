package dev.minos.fault.internal.disk.fuse;

import org.jspecify.annotations.Nullable;

/** A request is answered with an error of the kernel's list (man 3 errno). */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    static final int ENOENT = 2;
    static final int EINTR = 4;
    public static final int EIO = 5;
    static final int EEXIST = 17;
    static final int ENODEV = 19;
    static final int ENOTDIR = 20;
    static final int EISDIR = 21;
    static final int EINVAL = 22;
    static final int ENOTTY = 25;
    public static final int ENOSPC = 28;
    static final int ERANGE = 34;
    static final int ENAMETOOLONG = 36;
    static final int ENOSYS = 38;
    static final int ENOTEMPTY = 39;
    static final int ENODATA = 61;
    static final int EOPNOTSUPP = 95;
    static final int ECONNABORTED = 103;

    private final int errno;

    /** The call, if it fails only because this disk lacks it. */
    final @Nullable String unsupported;

    Refusal(int errno) {
        this(errno, null);
    }

    Refusal(int errno, @Nullable String unsupported) {
        super("errno " + errno, null, false, false); // answers are no breakdowns: no stack is looked at
        this.errno = errno;
        this.unsupported = unsupported;
    }

    int errno() {
        return errno;
    }
}
