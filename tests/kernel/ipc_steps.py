"""Steps on System V objects. They are private, and the interpreter removes them after each program."""
import contextlib
import ctypes
import json
import struct

from steps import BOOL, LIBC, c, step, who

KIND = ["sem", "msg", "shm"]
NOWAIT, UNDO, NOERROR, READ_ONLY = 0o4000, 0x1000, 0o10000, 0o10000
REMOVE, SET, STAT = range(3)
COMMANDS = {"GETPID": 11, "GETVAL": 12, "GETNCNT": 14, "GETZCNT": 15, "SETVAL": 16}
OPERATIONS = [[[0, 1, 0]], [[0, 1, 0]], [[0, -1, 0]], [[0, -1, 0]], [[0, 0, 0]], [[1, 1, 0]], [[0, -1, NOWAIT]],
              [[0, 1, UNDO]], [[0, -1, UNDO]], [[0, -1, 0], [1, -1, NOWAIT]], [[0, 0, NOWAIT], [1, -1, 0]], [[2, 1, 0]]]
ids = {}


def control(kind, command, argument=None):
    return c(kind + "ctl", ids.get(kind, -1), *[0] * (kind == "sem"), command, argument)


def remove_objects():
    with contextlib.suppress(FileNotFoundError), open("ids") as file:
        ids.update(json.load(file))
    for kind in list(ids):
        with contextlib.suppress(OSError):
            control(kind, REMOVE)
    ids.clear()


@step("ipc", [0o600, 0o600, 0o600, 0o664, 0o400], opens=True, weight=0)
def open_objects(mode):
    ids.update(sem=c("semget", 0, 2, mode), msg=c("msgget", 0, mode), shm=c("shmget", 0, 4096, mode))
    with open("ids", "w") as file:
        json.dump(ids, file)


@step("ipc", OPERATIONS, [None, -1, 1], weight=8)
def change_semaphores(operations, then):
    """`then` tries to overtake a waiter."""
    c("semop", ids["sem"], b"".join(struct.pack("Hhh", *one) for one in operations), len(operations))
    never_waits = all(change > 0 or flags & NOWAIT for _, change, flags in operations)
    return never_waits and then and LIBC.semop(ids["sem"], struct.pack("Hhh", 0, then, NOWAIT), 1)


@step("ipc", list(COMMANDS), range(2), range(2), weight=5)
def control_semaphore(command, number, value):
    result = c("semctl", ids["sem"], number, COMMANDS[command], value)
    return who(result) if command == "GETPID" else result, c("semctl", ids["sem"], number, COMMANDS["GETVAL"])


@step("ipc", [1, 2], [0, 10, 8000], [0, NOWAIT], BOOL, weight=3)
def send_message(kind, size, flags, takes_back):
    c("msgsnd", ids["msg"], struct.pack("q", kind) + bytes(size), size, flags)
    return takes_back and flags and receive_message(kind, size, NOWAIT)


@step("ipc", [0, 1, -2], [5, 8000, 8000], [0, 0, NOWAIT, NOERROR], weight=3)
def receive_message(kind, size, flags):
    room = ctypes.create_string_buffer(8 + size)
    return c("msgrcv", ids["msg"], room, size, ctypes.c_long(kind), flags), room.raw[0]


@step("ipc", [0, READ_ONLY])
def attach_memory(flags):
    c("shmat", ids["shm"], None, flags)


@step("ipc", KIND, [None, None, 0o640], weight=2)
def object_status(kind, new_mode):
    status = (ctypes.c_int * 30)()
    control(kind, STAT, status)
    mode, count = status[5], status[22 if kind == "shm" else 20]
    if new_mode:
        status[5] = new_mode
        control(kind, SET, status)
    return oct(mode), count


@step("ipc", KIND, weight=0.5)
def remove_object(kind):
    control(kind, REMOVE)
