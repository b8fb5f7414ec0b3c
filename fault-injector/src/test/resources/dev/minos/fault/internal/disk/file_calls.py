"""Makes the same random file calls in two directories, and prints where they differ.

file_calls.py calls REAL OURS SEED   compares each call, syncs, and then changes only OURS without syncing
file_calls.py state REAL OURS SEED   compares the two trees
"""
import ctypes
import errno
import fcntl
import hashlib
import mmap
import os
import random
import socket
import stat
import sys

LIBC = ctypes.CDLL(None, use_errno=True)
LIBC.opendir.restype = LIBC.readdir64.restype = ctypes.c_void_p
AT_FDCWD, AT_SYMLINK_FOLLOW = -100, 0x400
NAMES = ['a', 'b', 'c', 'd', 'd/a', 'd/e', 'd/e/a', 'caf\u00e9'] * 4 + ['x' * 256]
SIZES = [0, 1, 511, 4095, 4096, 4097, 9000, 20000]
opened = []


def checked(result):
    if result < 0:
        raise OSError(ctypes.get_errno(), '')


def name(r):
    return r.choice(NAMES).encode()


def data(r):
    return r.randbytes(r.choice(SIZES))


def file(path, flags=0):
    opened.append(os.open(path, os.O_RDWR | os.O_NONBLOCK | flags, 0o644))
    return opened[-1]


def fallocate(r):
    mode = r.choice([0, 1, 3, 3, 16, 17])  # 1 keeps the size, 2 punches a hole, 16 zeroes
    checked(LIBC.fallocate64(file(name(r)), mode, ctypes.c_int64(r.choice(SIZES)), ctypes.c_int64(r.choice(SIZES))))


def tmpfile(r):
    descriptor = file('.', os.O_TMPFILE)
    os.write(descriptor, data(r))
    links = os.fstat(descriptor).st_nlink
    checked(LIBC.linkat(AT_FDCWD, b'/proc/self/fd/%d' % descriptor, AT_FDCWD, name(r), AT_SYMLINK_FOLLOW))
    return links


def unlinked(r):
    path = name(r)
    descriptor = file(path)
    os.unlink(path)
    os.pwrite(descriptor, data(r), 7)
    return os.pread(descriptor, 30, 0), os.fstat(descriptor).st_nlink


def bind(r):
    with socket.socket(socket.AF_UNIX) as server, socket.socket(socket.AF_UNIX) as client:
        server.bind(name(r))
        server.listen()
        client.connect(server.getsockname())


def mapped(r):
    with mmap.mmap(file(name(r)), 0) as memory:
        memory[r.randrange(len(memory))] = 7


def rewinddir(r):
    def names():
        return sorted(ctypes.string_at(entry + 19) for entry in iter(lambda: LIBC.readdir64(stream), None))
    stream = ctypes.c_void_p(LIBC.opendir(b'.'))
    before = names()
    attempt(r.choice(['write', 'unlink']), r.random())
    LIBC.rewinddir(stream)
    return before, names(), LIBC.closedir(stream)


def delete_while_listing(r):
    """Each name that stays is listed exactly once, also if the listing takes several requests."""
    os.mkdir('many')
    names = ['%0250d' % i for i in range(200)]
    for one in names:
        os.mkdir('many/' + one)
    gone = r.sample(names, 100)
    with os.scandir('many') as entries:
        listed = [next(entries).name]
        for one in gone:
            os.rmdir('many/' + one)
        return sorted(int(one) for one in listed + [entry.name for entry in entries] if one not in gone)


def directory_mtime(r):
    os.utime('.', (5, 5))
    attempt(r.choice(['write', 'unlink', 'rename', 'mkdir', 'link']), r.random())
    return os.stat('.').st_mtime == 5


def lock(r):
    path = name(r)
    for _ in range(2):
        fcntl.flock(file(path), r.choice([fcntl.LOCK_SH, fcntl.LOCK_EX]) | fcntl.LOCK_NB)


VOLATILE = {
    'write': lambda r: os.pwrite(file(name(r), os.O_CREAT), data(r), r.choice(SIZES)),
    'open': lambda r: os.write(file(name(r), os.O_CREAT | r.choice([os.O_APPEND, os.O_TRUNC, os.O_EXCL])), data(r)),
    'truncate': lambda r: os.truncate(name(r), r.choice(SIZES)),
    'copy': lambda r: os.copy_file_range(file(name(r)), file(name(r), os.O_CREAT), r.choice(SIZES)),
    'mkdir': lambda r: os.mkdir(name(r)),
    'rmdir': lambda r: os.rmdir(name(r)),
    'unlink': lambda r: os.unlink(name(r)),
    'link': lambda r: os.link(name(r), name(r)),
    'symlink': lambda r: os.symlink(name(r), name(r)),
    'rename': lambda r: checked(LIBC.renameat2(AT_FDCWD, name(r), AT_FDCWD, name(r), r.randrange(3))),
    'mkfifo': lambda r: os.mkfifo(name(r)),
    'setxattr': lambda r: os.setxattr(
        name(r), 'user.' + r.choice('ab'), r.randbytes(r.choice([0, 5, 300])), r.randrange(3)),
    'removexattr': lambda r: os.removexattr(name(r), 'user.' + r.choice('ab')),
    **{call.__name__: call for call in [fallocate, tmpfile, unlinked, bind, mapped, rewinddir, directory_mtime, lock]},
}
CALLS = {
    **VOLATILE,
    'fsync': lambda r: os.fsync(file(name(r))),
    'chmod': lambda r: os.chmod(name(r), r.choice([0o700, 0o755])),
    'delete_while_listing': delete_while_listing,
}


def attempt(call, seed):
    try:
        return CALLS[call](random.Random(seed))
    except OSError as error:
        return errno.errorcode.get(error.errno)
    except ValueError:  # An empty file cannot be mapped.
        return 'empty'
    finally:
        while opened:
            os.close(opened.pop())


def state(path):
    status = os.lstat(path)
    facts = [path, stat.filemode(status.st_mode), status.st_nlink]
    facts += sorted((key, hashlib.md5(os.getxattr(path, key)).hexdigest())
                    for key in attributes(path) if key.startswith('user.'))
    below = set()
    if stat.S_ISDIR(status.st_mode):
        below = below.union(*(state(path + '/' + entry) for entry in os.listdir(path)))
    elif stat.S_ISREG(status.st_mode):
        with open(path, 'rb') as content:
            facts += [status.st_size, hashlib.md5(content.read()).hexdigest()]
    elif stat.S_ISLNK(status.st_mode):
        facts.append(os.readlink(path))
    return below | {tuple(facts)}


def attributes(path):
    try:
        return os.listxattr(path, follow_symlinks=False)
    except OSError:
        return []


def agree(what, directory, observe):
    seen = []
    for root in real, ours:
        os.chdir(os.path.join(root, directory))
        seen.append(observe())
    expected, actual = seen
    if isinstance(expected, set):
        expected, actual = expected - actual, actual - expected
    if expected != actual:
        print('%s: Linux has %.200a, the disk %.200a' % (what, expected, actual))
    return expected == actual


def calls(r):
    directories = [str(i) for i in range(12)]
    usual = list(VOLATILE) + ['write', 'rename', 'fallocate', 'setxattr'] * 2
    for directory in directories:
        for root in real, ours:
            os.makedirs(os.path.join(root, directory, 'd'))
        sequence = r.choices(usual + ['fsync', 'chmod'], k=50)
        for call in ['delete_while_listing'] if directory == '0' else sequence:
            seed = r.random()
            if not (agree(call, directory, lambda: attempt(call, seed))
                    and agree('after ' + call, directory, lambda: state('.'))):
                break
    if r.random() < 0.5 and os.environ['SEES_SYNCFS'] == 'true':
        checked(LIBC.syncfs(os.open(ours, os.O_RDONLY)))
    else:
        for path, mode, *_ in sorted(state(os.path.dirname(ours)), key=str):
            if mode[0] in 'd-':
                descriptor = os.open(path, os.O_RDONLY)
                os.fsync(descriptor)
                os.close(descriptor)
    for directory in directories:
        os.chdir(os.path.join(ours, directory))
        for call in r.choices(usual, k=15):
            attempt(call, r.random())


command, real, ours, first_seed = sys.argv[1:]
if command == 'calls':
    calls(random.Random(int(first_seed)))
else:
    agree('after the power failure', '.', lambda: state('.'))
