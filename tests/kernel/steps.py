"""What a process of a generated program can do. A step returns nothing that differs between two runs on Linux.

Each step names its topics, and the values from which each argument is drawn. Descriptors lie in numbered slots, and
processes have the numbers 0 to 3. Calls that may wait go through ctypes, since Python would repeat them after a signal.
"""
import ctypes
import fcntl
import mmap
import os
import select
import signal
import socket
import stat
import struct
import sys
import zlib

LIBC = ctypes.CDLL(None, use_errno=True)
SIMULATED = sys.argv[2:] == ["simulated"]
STEPS = {}
slots, pids, caught = {}, {}, set()

SLOT, PROCESS, BOOL = range(3), range(4), [False, True]
PATH = ["a", "a", "a", "b", "b", "d", "d", "d/a", "d/", "a/", "l", "l", "l/", "l/a", "d/../a",
        "~/a", "~/l", "~/d/", "~/l/a", "d/.", "~/d/."]
TARGET = ["a", "d", "d", "l", "~/d", "~/a", "d/a", "missing", "d/"]
SIZE = [0, 1, 1, 100, 4096, 5000, 65536, 70000, 300000]
CAUGHT = ["SIGUSR1", "SIGUSR2", "SIGRTMIN"]
SIGNAL = [*CAUGHT, *CAUGHT, "SIGTERM", "SIGKILL", "SIGSTOP", "SIGCONT", "SIGCONT", "SIGTSTP", "SIGURG"]
MODE = ["RDONLY", "RDWR", "RDWR CREAT", "RDWR CREAT", "WRONLY CREAT APPEND", "WRONLY CREAT EXCL", "RDWR CREAT TRUNC",
        "RDONLY DIRECTORY", "RDONLY NOFOLLOW"]
STREAMS = "pipes fifos sockets"


def step(topics, *arguments, weight=1, opens=False, timed=False):
    """`opens`: programs of these topics begin with such a step. `timed`: it ends by a short timer."""
    def add(function):
        function.topics, function.arguments = set(topics.split()), arguments
        function.weight, function.opens, function.timed = weight, opens, timed
        STEPS[function.__name__] = function
        return function
    return add


def c(name, *arguments):
    result = getattr(LIBC, name)(*arguments)
    if result == -1:
        raise OSError(ctypes.get_errno(), name)
    return result


def fd(slot):
    return slots.get(slot, 999)


def keep(slot, number):
    if slot in slots:
        close(slot)
    slots[slot] = number


def whole(path):
    return path.replace("~", os.getcwd())


def who(pid):
    return next((f"process {number}" for number in pids if pids[number] == pid), pid if pid <= 0 else "another")


def bits(module, prefix, names):
    return sum(getattr(module, prefix + name) for name in names.split())


def take(file, size, *flags):
    room = ctypes.create_string_buffer(size)
    count = c("recv" if flags else "read", file, room, ctypes.c_size_t(size), *flags)
    return room.raw[:count]


def signal_set(*names):
    return struct.pack("16Q", sum(1 << getattr(signal, name) - 1 for name in names), *[0] * 15)


# --- Names and contents of files.

@step("files", SLOT, PATH, MODE, weight=4, opens=True)
def open_file(slot, path, mode):
    keep(slot, c("open", whole(path).encode(), bits(os, "O_", mode), 0o644))


@step("files", ["mkdir", "mkdir", "rmdir", "unlink"], PATH, weight=3, opens=True)
def change_name(call, path):
    getattr(os, call)(whole(path))


@step("files", ["rename", "link"], PATH, PATH, weight=2)
def move(call, old, new):
    getattr(os, call)(whole(old), whole(new))


@step("files", TARGET, ["l", "l", "b", "d/a"], opens=True)
def symlink(target, path):
    os.symlink(whole(target), path)


@step("files", PATH)
def readlink(path):
    return os.readlink(whole(path)).replace(os.getcwd(), "~")


def describe(status):
    return [stat.filemode(status.st_mode), *([status.st_size, status.st_nlink] if stat.S_ISREG(status.st_mode) else [])]


@step("files", PATH, BOOL, weight=2)
def status(path, follow):
    return describe(os.stat(whole(path), follow_symlinks=follow))


@step("files", SLOT, ["", "a", "."])
def status_at(slot, path):
    return describe(os.stat(path, dir_fd=fd(slot)) if path else os.fstat(fd(slot)))


@step("files", [".", "d", "l"])
def list_names(path):
    return sorted(os.listdir(path))


@step("files", SLOT, SIZE)
def resize(slot, size):
    os.ftruncate(fd(slot), size)


@step("files", SLOT)
def rewind(slot):
    return os.lseek(fd(slot), 0, os.SEEK_SET)


@step("files", opens=True)
def watch():
    create_delete_move = 0x3C0
    keep("inotify", c("inotify_init1", 0))
    return c("inotify_add_watch", fd("inotify"), b".", create_delete_move)


@step("files")
def next_event():
    event = take(fd("inotify"), 32)
    return struct.unpack_from("iI", event), event[16:].rstrip(b"\0").decode()


# --- Descriptors of any kind.

@step("files " + STREAMS, SLOT, SIZE, weight=4)
def read(slot, size):
    data = take(fd(slot), size)
    return len(data), zlib.crc32(data)


@step("files " + STREAMS, SLOT, SIZE, BOOL, weight=4)
def write(slot, size, in_parts):
    data = ctypes.create_string_buffer(bytes(range(251)) * (size // 251 + 1))
    at, first = ctypes.addressof(data), min(size, 4096)
    if in_parts:
        return c("writev", fd(slot), struct.pack("4Q", at, first, at + first, size - first), 2)
    return c("write", fd(slot), data, ctypes.c_size_t(size))


@step("files locks " + STREAMS, SLOT, weight=2)
def close(slot):
    os.close(slots.pop(slot, 999))


@step("files locks " + STREAMS, SLOT, SLOT)
def duplicate(old, new):
    keep(new, os.dup(fd(old)))


@step(STREAMS, SLOT, BOOL)
def set_blocking(slot, blocks):
    os.set_blocking(fd(slot), blocks)


@step(STREAMS + " signals timers", [*SLOT, *SLOT, "signals", "timer"], ["IN", "OUT", "IN RDHUP"], [0, 0, -1],
      BOOL, weight=3)
def poll(slot, events, timeout, by_epoll):
    wanted = bits(select, "POLL", events)
    room = ctypes.create_string_buffer(struct.pack("ihh", fd(slot), wanted, 0), 12)
    if not by_epoll:
        return c("poll", room, 1, timeout), struct.unpack_from("ihh", room)[2]
    with select.epoll() as instance:
        instance.register(fd(slot), wanted)
        return c("epoll_wait", instance.fileno(), room, 1, timeout) and struct.unpack_from("I", room)


# --- Pipes and sockets.

@step("pipes", opens=True)
def pipe():
    for slot, end in enumerate(os.pipe()):
        keep(slot, end)


@step("fifos", SLOT, ["RDONLY", "WRONLY", "RDWR", "RDONLY NONBLOCK", "WRONLY NONBLOCK"], weight=6)
def open_fifo(slot, mode):
    if not os.path.exists("fifo"):
        os.mkfifo("fifo")
    open_file(slot, "fifo", mode)


@step("sockets", ["STREAM", "STREAM", "DGRAM", "SEQPACKET"], opens=True)
def socket_pair(kind):
    for slot, end in enumerate(socket.socketpair(type=bits(socket, "SOCK_", kind))):
        keep(slot, end.detach())


@step("sockets", [0, 1], opens=True)
def listen(backlog):
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind("socket")
        listener.listen(backlog)
        keep("listener", listener.detach())


@step("sockets", SLOT, weight=2)
def connect(slot):
    with socket.socket(socket.AF_UNIX) as one:
        c("connect", one.fileno(), b"\1\0socket", 8)
        keep(slot, one.detach())


@step("sockets", SLOT)
def accept(slot):
    keep(slot, c("accept", fd("listener"), None, None))


@step("sockets", SLOT, range(3))
def shutdown(slot, how):
    c("shutdown", fd(slot), how)


@step("sockets", SLOT, SIZE[1:], ["PEEK", "WAITALL", "DONTWAIT"], weight=2)
def receive(slot, size, flag):
    return len(take(fd(slot), size, bits(socket, "MSG_", flag)))


@step("sockets", SLOT)
def peer(slot):
    room = (ctypes.c_int * 3)()
    c("getsockopt", fd(slot), socket.SOL_SOCKET, socket.SO_PEERCRED, room, ctypes.byref(ctypes.c_int(12)))
    return who(room[0]), room[1] == os.getuid()


@step("sockets timers", timed=True)
def receive_in_vain():
    one, other = socket.socketpair()
    with one, other:
        one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("2q", 0, 1000))
        take(one.fileno(), 1)


# --- Locks.

@step("locks", SLOT, weight=3, opens=True)
def open_lock(slot):
    open_file(slot, "lock", "RDWR CREAT")


@step("locks", SLOT, ["SH", "EX", "EX", "UN", "EX NB"], weight=4)
def flock(slot, how):
    c("flock", fd(slot), bits(fcntl, "LOCK_", how))


@step("locks", SLOT, ["SETLK", "SETLKW", "SETLKW", "GETLK", "OFD_SETLKW"], ["RDLCK", "WRLCK", "WRLCK", "UNLCK"],
      range(2), weight=6)
def lock_record(slot, command, kind, byte):
    lock = ctypes.create_string_buffer(struct.pack("hhqqi4x", bits(fcntl, "F_", kind), 0, byte, 1, 0))
    c("fcntl", fd(slot), bits(fcntl, "F_", command), lock)
    *fields, pid = struct.unpack_from("hhqqi", lock)
    return fields, who(pid)


@step("locks", ["sem_post", "sem_wait", "sem_trywait"], range(1, 4), weight=3)
def semaphore(call, pages):
    """In a file that is mapped anew each time, so at different addresses."""
    with open("semaphore", "a+b") as file:
        is_new = file.tell() == 0
        file.truncate(3 << 16)
        place = ctypes.byref(ctypes.c_char.from_buffer(mmap.mmap(file.fileno(), pages << 16)))
    if is_new:
        c("sem_init", place, 1, 0)
    c(call, place)


# --- Signals.

@step("signals processes fifos locks pipes network ipc", PROCESS, SIGNAL, ["kill", "kill", "killpg", "pidfd"], weight=3)
def send(process, name, how):
    if how == "pidfd":
        keep("pidfd", os.pidfd_open(pids[process]))
        signal.pidfd_send_signal(fd("pidfd"), getattr(signal, name))
    else:
        getattr(os, how)(pids[process], getattr(signal, name))


@step("signals", ["SIG_BLOCK", "SIG_BLOCK", "SIG_UNBLOCK"], [*CAUGHT, "SIGCHLD", "SIGTERM"], opens=True)
def mask(how, name):
    signal.pthread_sigmask(getattr(signal, how), [getattr(signal, name)])


@step("signals processes network", [*CAUGHT, "SIGCHLD", "SIGPIPE"], ["catch", "restart", "SIG_IGN", "SIG_DFL"])
def handle(name, how):
    signal.signal(getattr(signal, name), getattr(signal, how, lambda *_: caught.add(name)))
    signal.siginterrupt(getattr(signal, name), how != "restart")


@step("signals pipes", weight=2)
def signals_seen():
    return sorted(caught), sorted(map(int, signal.sigpending()))


@step("signals", [*CAUGHT, "SIGCHLD"], BOOL)
def wait_for_signal(name, waits):
    mask("SIG_BLOCK", name)
    info = (ctypes.c_int * 32)()
    c("sigtimedwait", signal_set(name), info, None if waits else bytes(16))
    return info[0], info[2], who(info[4]), info[5] == os.getuid(), info[6]


@step("signals", CAUGHT)
def suspend(blocked):
    c("sigsuspend", signal_set(blocked))


@step("signals", [*CAUGHT, "SIGCHLD"], opens=True)
def open_signals(name):
    mask("SIG_BLOCK", name)
    keep("signals", c("signalfd", -1, signal_set(name), 0))


@step("signals", weight=2)
def read_signal():
    fields = struct.unpack_from("11i", take(fd("signals"), 128))
    return fields[0], fields[2], who(fields[3]), fields[10]


# --- Timers.

@step("timers", [0, os.O_NONBLOCK], opens=True)
def open_timer(flags):
    keep("timer", c("timerfd_create", 1, flags))


@step("timers", [0, 1_000_000, 3600 * 10**9], weight=3, timed=True)
def set_timer(ns):
    keep("timer", os.dup(fd("timer")))
    old = (ctypes.c_long * 4)()
    c("timerfd_settime", fd("timer"), 0, struct.pack("4q", 0, 0, *divmod(ns, 10**9)), old)
    if ns == 1_000_000:
        sleep_by_alarm(0.002)
    return old[2] > 0


@step("timers", [4, 8, 16], weight=2)
def read_timer(size):
    return list(take(fd("timer"), size))


@step("timers", [0.001], timed=True)
def sleep_by_alarm(seconds):
    mask("SIG_BLOCK", "SIGALRM")
    old = signal.setitimer(signal.ITIMER_REAL, seconds)
    return old[0] > 0, signal.sigwaitinfo([signal.SIGALRM]).si_code


@step("timers", [0, 3600])
def alarm(seconds):
    return signal.alarm(seconds) > 0


# --- Processes. The interpreter has `fork`.

@step("processes locks pipes ipc", [0, 3])
def end(code):
    os._exit(code)


@step("processes", PROCESS, ["PID", "PGID", "ALL"],
      ["EXITED", "EXITED NOHANG", "EXITED NOWAIT", "EXITED STOPPED CONTINUED", "STOPPED NOHANG"], weight=2)
def waitid(process, kind, options):
    info = (ctypes.c_int * 32)()
    c("waitid", bits(os, "P_", kind), pids[process], info, bits(os, "W", options))
    return info[2], who(info[4]), info[6]


@step("processes", [-1, 0], ["", "NOHANG", "UNTRACED", "CONTINUED NOHANG"], weight=2)
def waitpid(which, options):
    state = ctypes.c_int()
    return who(c("waitpid", which, ctypes.byref(state), bits(os, "W", options))), state.value


@step("processes", PROCESS, PROCESS, weight=3)
def set_group(process, group):
    os.setpgid(pids[process], pids[group])


@step("processes")
def new_session():
    os.setsid()


@step("processes", PROCESS, weight=2)
def relations(process):
    with open(f"/proc/{pids[process]}/stat") as file:
        state, *ids = file.read().rpartition(")")[2].split()[:4]
    ids += [os.getppid(), os.getpgid(pids[process]), os.getsid(0)]
    return state if state in "TZ" else "", [who(int(one)) for one in ids]
