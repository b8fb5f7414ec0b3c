"""Makes random calls on a file while its disk fails, and exits with the rules that were broken.

failing_calls.py ext4 DIRECTORY SEED ROUNDS   mounts an image there; needs root and a mount namespace of its own
failing_calls.py ours DIRECTORY SEED ROUNDS   prints each fault, and reads a line once it is in force
"""
import contextlib
import ctypes
import errno
import fcntl
import mmap
import os
import random
import re
import struct
import subprocess
import sys

LIBC = ctypes.CDLL(None, use_errno=True)
PAGE = 4096
MAPPED = 4 * PAGE
LENGTHS = [1, 100, PAGE, PAGE + 1, 3 * PAGE]
KEEP_SIZE = 1
LOOP_SET_STATUS64, LOOP_GET_STATUS64, SIZE_LIMIT_OFFSET = 0x4c04, 0x4c05, 32

VISIBLE = 'reads and mappings show the accepted bytes and no refused ones'
REPORTED = 'a failed writeback is reported once to each descriptor that was open'
SYNCFS = 'syncfs reports a failed fsync once to each descriptor that was opened before its first report'
DURABLE = 'a page that was synced after its last change survives a power failure'
SPARSE = 'ftruncate needs no space'
ALLOCATED = 'a full disk accepts a write within allocated blocks that begins in the file or in reserved space'


class Ext4:
    """The image is in memory and the loop device detaches itself, so both end with this process."""
    BYTES = 8 << 20

    def __init__(self):
        self.image = os.memfd_create('ext4')
        self.path = '/proc/%d/fd/%d' % (os.getpid(), self.image)
        os.ftruncate(self.image, self.BYTES)
        subprocess.check_output(['mkfs.ext4', '-qF', '-b4096', '-m0', '-Elazy_itable_init=0', self.path])
        # Only the blocks behind the journal fail, because a commit that failed would make the file system read-only.
        layout = subprocess.run(['dumpe2fs', self.path], capture_output=True, text=True, check=True).stdout
        self.metadata_bytes = PAGE * int(re.findall(r'Free blocks: (\d+)-\d+$', layout, re.MULTILINE)[0])
        self.mount()

    def mount(self):
        # A periodic commit would write data at a time that the rules do not know.
        subprocess.check_call(['mount', '--no-canonicalize', '-text4', '-oloop,commit=600', self.path, directory])
        self.device = subprocess.check_output(['findmnt', '-noSOURCE', directory]).strip()

    def sees_syncfs(self):
        return True

    def limit(self, size):
        with open(self.device, 'rb') as device:
            status = bytearray(fcntl.ioctl(device, LOOP_GET_STATUS64, bytes(232)))
            struct.pack_into('Q', status, SIZE_LIMIT_OFFSET, size)
            fcntl.ioctl(device, LOOP_SET_STATUS64, status)

    def impose(self, fault):
        if fault != 'disk-full':
            self.limit(self.metadata_bytes)
            return
        with open(directory + '/filler', 'ab', buffering=0) as filler:
            for length in 64 * PAGE, PAGE, PAGE:
                while attempt(os.posix_fallocate, filler.fileno(), filler.seek(0, os.SEEK_END), length) == 0:
                    pass
                os.fsync(filler)

    def lift(self, fault):
        if fault != 'disk-full':
            self.limit(0)
            return
        with open(directory + '/filler', 'wb') as filler:
            os.fsync(filler)

    def power_failure(self):
        durable = os.pread(self.image, self.BYTES, 0)
        subprocess.check_call(['umount', directory])
        os.pwrite(self.image, durable, 0)
        self.mount()


class Ours:
    def sees_syncfs(self):
        return input('sees-syncfs\n') == 'true'

    def impose(self, fault):
        input('impose %s\n' % fault)

    def lift(self, fault):
        input('lift %s\n' % fault)

    def power_failure(self):
        input('power-failure\n')


class Broken(Exception):
    pass


def require(rule, holds):
    checked.add(rule)
    if not holds:
        raise Broken(rule)


def attempt(call, *arguments):
    """Returns the result, or the negated errno."""
    try:
        return call(*arguments) or 0
    except OSError as error:
        # On the shrunken loop device, ext4 also refuses some writes with ENOMEM.
        if error.errno not in (errno.EIO, errno.ENOSPC, errno.ENOMEM):
            raise
        return -error.errno


@contextlib.contextmanager
def under(fault):
    disk.impose(fault)
    try:
        yield
    finally:
        disk.lift(fault)


class File:
    """A file with three descriptors and a mapping, and what the rules say of it."""

    def __init__(self, path):
        self.path = path
        self.expected = bytearray()
        self.dirty, self.failed = set(), set()
        self.open()
        self.write_at(0, 2 * MAPPED)
        self.fsync()

    def open(self):
        self.descriptors = [os.open(self.path, os.O_RDWR | os.O_CREAT) for _ in range(3)]
        self.untold = set()
        self.memory = None

    def close(self):
        if self.memory:
            self.memory.close()
        for descriptor in self.descriptors:
            os.close(descriptor)

    def restart(self):
        self.close()
        self.open()

    def any(self):
        return r.choice(self.descriptors)

    def changed(self, offset, data):
        self.expected[offset:offset + len(data)] = data
        pages = set(range(offset // PAGE, (offset + len(data) - 1) // PAGE + 1))
        self.dirty |= pages
        self.failed -= pages

    def write_at(self, offset, length):
        data = r.randbytes(length)
        count = attempt(os.pwrite, self.any(), data, offset)
        if count > 0:
            self.changed(offset, data[:count])
        else:
            refusals.add(-count)
        return count

    def write(self):
        self.write_at(r.choice([PAGE, r.randrange(1, len(self.expected)), len(self.expected)]), r.choice(LENGTHS))

    def write_mapped(self):
        """No write(2) covers this byte. A refused one would undo it, which the manual lists as a difference."""
        self.memory = self.memory or mmap.mmap(self.any(), MAPPED)
        self.memory[:1] = data = r.randbytes(1)
        self.changed(0, data)

    def fsync(self, descriptor=None):
        descriptor = descriptor or self.any()
        result = attempt(os.fsync, descriptor)
        require(REPORTED, result == (-errno.EIO if descriptor in self.untold else 0))
        self.untold.discard(descriptor)
        if result == 0:
            self.dirty.clear()

    def settle(self):
        for descriptor in self.descriptors + self.descriptors[:1]:
            self.fsync(descriptor)

    def failed_writeback(self):
        self.settle()
        is_mapped = r.random() < 0.5
        if is_mapped:
            self.write_mapped()
        else:
            self.write_at(r.randrange(1, MAPPED), r.choice(LENGTHS))
        self.untold = set(self.descriptors)
        with under('disk-error write' if is_mapped and r.random() < 0.5 else 'disk-error fsync'):
            self.fsync()
        self.failed |= self.dirty

    def refused_write(self):
        """ext4 refuses a write if it cannot read the rest of the page."""
        self.settle()
        if not self.failed and r.random() < 0.5:
            os.posix_fadvise(self.any(), 0, 0, os.POSIX_FADV_DONTNEED)
        with under('disk-error write'):
            self.write()

    def grow(self):
        length = r.choice(LENGTHS)
        require(SPARSE, attempt(os.ftruncate, self.any(), len(self.expected) + length) == 0)
        self.changed(len(self.expected), bytes(length))

    def grow_when_full(self):
        with under('disk-full'):
            self.grow()

    def append_when_full(self):
        self.write_at(len(self.expected), r.choice(LENGTHS))
        size, reserved = len(self.expected), r.choice([0, PAGE])
        if reserved:
            assert LIBC.fallocate64(self.any(), KEEP_SIZE, ctypes.c_int64(size), ctypes.c_int64(reserved)) == 0
        self.settle()
        room = -size % PAGE + reserved
        overlap = 0 if reserved else 1  # The manual lists an append within the last block as a difference.
        with under('disk-full'):
            require(ALLOCATED, attempt(os.posix_fallocate, self.any(), 0, PAGE) == 0)
            require(ALLOCATED, self.write_at(size - overlap, overlap + room) == overlap + room)
            self.write_at(len(self.expected) - r.choice([0, 100, PAGE]), 3 * PAGE)
        self.grow()

    def compare(self):
        require(VISIBLE, not self.memory or self.memory[:] == self.expected[:MAPPED])
        require(VISIBLE, os.pread(self.any(), len(self.expected) + 1, 0) == self.expected)

    def compare_durable(self):
        with open(self.path, 'rb') as file:
            for start in range(0, len(self.expected), PAGE):
                page = file.read(PAGE)
                if start // PAGE not in self.dirty | self.failed:
                    require(DURABLE, page == self.expected[start:start + PAGE])


def syncfs_after_failed_fsync():
    with contextlib.closing(File(directory + '/synced')) as file:
        file.write_at(0, PAGE)
        with under('disk-error fsync'):
            attempt(os.fsync, file.any())
        file.descriptors.append(os.open(directory, os.O_RDONLY))
        for descriptor in file.descriptors:
            require(SYNCFS, [LIBC.syncfs(descriptor), LIBC.syncfs(descriptor)] == [-1, 0])
        file.descriptors.append(os.open(directory + '/later', os.O_CREAT))
        require(SYNCFS, LIBC.syncfs(file.descriptors[-1]) == 0)


CALLS = [File.write, File.write_mapped, File.fsync, File.restart, File.grow, File.failed_writeback,
         File.refused_write, File.refused_write, File.grow_when_full, File.append_when_full]

kind, directory, seed, rounds = sys.argv[1:]
r = random.Random(int(seed))
disk = Ext4() if kind == 'ext4' else Ours()
checked: set[str] = set()
refusals: set[int] = set()
broken = []
for number in range(int(rounds)):
    file, made = File(directory + '/file'), []
    try:
        with contextlib.closing(file):
            for call in r.choices(CALLS, k=20):
                made.append(call.__name__)
                call(file)
                file.compare()
        disk.power_failure()
        file.compare_durable()
    except Broken as rule:
        broken.append('round %d breaks "%s" after %s' % (number, rule, ', '.join(made)))
    os.unlink(file.path)
if checked != {VISIBLE, REPORTED, DURABLE, SPARSE, ALLOCATED} or not refusals >= {errno.EIO, errno.ENOSPC}:
    broken.append('only %s were checked, with the errors %s' % (checked, refusals))
if disk.sees_syncfs():
    syncfs_after_failed_fsync()
sys.exit('\n'.join(broken) or 0)
