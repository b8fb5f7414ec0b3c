"""Durable files, checksummed records and the log of messages."""
import os
import sys
import time
import zlib


def log(text: str, level: str = "INFO") -> None:
    now = time.time()
    sys.stderr.write(f"{time.strftime('%H:%M:%S', time.gmtime(now))}.{int(now % 1 * 1000):03} {level} {text}\n")


def read(path: str) -> bytes:
    with open(path, "rb") as file:
        return file.read()


def write(path: str, data: bytes, *, synced: bool = True) -> None:
    with open(path, "wb") as file:
        file.write(data)
        file.flush()
        if synced:
            os.fsync(file.fileno())


def sync_directory(path: str) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def rename(old: str, new: str) -> None:
    os.rename(old, new)
    sync_directory(os.path.dirname(new))


def framed(record: bytes) -> bytes:
    return b"%08x %s\n" % (zlib.crc32(record), record)
