package dev.minos.fault.internal.linux;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An open file descriptor, for files that {@link java.io} cannot open or drive: devices that need an ioctl, namespaces.
 * The processes that Java starts do not inherit it. Closing is safe from any thread, but it must not be used
 * afterwards.
 */
public final class Descriptor implements AutoCloseable {
    private final int number;
    private final AtomicBoolean open = new AtomicBoolean(true);

    private Descriptor(int number) {
        this.number = number;
    }

    static Descriptor of(int number) {
        return new Descriptor(number);
    }

    /** Opens for reading, as a handle that keeps the thing behind the path alive. */
    public static Descriptor openForReading(String path) throws IOException {
        return open(path, Libc.O_RDONLY);
    }

    /** For reading and writing; a read that finds nothing returns 0 at once. */
    public static Descriptor openWithoutWaiting(String path) throws IOException {
        return open(path, Libc.O_RDWR | Libc.O_NONBLOCK);
    }

    private static Descriptor open(String path, int flags) throws IOException {
        try {
            return new Descriptor(Libc.open(path, flags | Libc.O_CLOEXEC));
        } catch (LastErrorException e) {
            throw failed("open " + path, e);
        }
    }

    public int number() {
        return number;
    }

    /** Reads once into the direct buffer's remaining room; 0 when there is nothing now. */
    public int read(ByteBuffer buffer) throws IOException {
        while (true) {
            int count = (int) Libc.Unchecked.read(number, buffer.slice(), buffer.remaining());
            if (count >= 0) {
                buffer.position(buffer.position() + count);
                return count;
            }
            int errno = Native.getLastError();
            if (errno == Libc.EAGAIN) {
                return 0;
            }
            if (errno != Libc.EINTR) {
                throw failed("read", new LastErrorException(errno));
            }
        }
    }

    /** Writes what remains in the direct buffer, as one message; false when the receiver has no room now. */
    public boolean write(ByteBuffer buffer) throws IOException {
        while (true) {
            try {
                int count = (int) Libc.write(number, buffer.slice(), buffer.remaining());
                buffer.position(buffer.position() + count);
                return true;
            } catch (LastErrorException e) {
                if (e.getErrorCode() == Libc.EAGAIN || e.getErrorCode() == Libc.ENOBUFS) {
                    return false;
                }
                if (e.getErrorCode() != Libc.EINTR) {
                    throw failed("write", e);
                }
            }
        }
    }

    void ioctl(String what, long request, ByteBuffer argument) throws IOException {
        try {
            Libc.ioctl(number, request, argument);
        } catch (LastErrorException e) {
            throw failed(what, e);
        }
    }

    @Override
    public void close() {
        if (open.compareAndSet(true, false)) {
            try {
                Libc.close(number);
            } catch (LastErrorException e) {
                // The descriptor is free all the same (close(2)).
            }
        }
    }

    static LinuxException failed(String what, LastErrorException e) {
        return new LinuxException(what, e.getErrorCode(), e);
    }
}
