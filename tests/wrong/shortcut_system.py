"""system.py with models that take a shortcut: they make up what they should store, or do not wait for the disk.

usage: as system.py
"""
import ctypes
import os
import runpy
import struct
import sys

from models import MODELS, Broadcast, Logs, Set, Transactions

WORKLOAD, WAY_FILE = sys.argv[1:3]
with open(WAY_FILE) as way_file:
    WAY = way_file.read()


def made_up(items):
    """From the highest item and their number."""
    return [max(items) - i for i in range(len(items))]


class GuessedBroadcast(Broadcast):
    def read(self):
        return {"messages": made_up(self.items)}


class GuessedSet(Set):
    def read(self):
        return {"value": made_up(self.items)}


class CountedLogs(Logs):
    def send(self, key, msg):
        return super().send(key, len(self.keys.get(key, [])) + 1)


class CountedTransactions(Transactions):
    def step(self, step, key, value):
        if step == "r":
            return super().step(step, key, value)
        self.items.append(key)
        super().step(step, key, self.items.count(key))
        return value


class LogsAhead(Logs):
    def list_committed_offsets(self, keys):
        return {"offsets": {key: len(self.keys.get(key, [])) + 2 for key in keys}}


class LogsWithoutCommits(Logs):
    def commit_offsets(self, offsets):
        pass


class SetOnDisk(Set):
    """Appends each element to a file with kernel AIO."""

    IO_SETUP, IO_GETEVENTS, IO_SUBMIT, PWRITE = 206, 208, 209, 1

    def __init__(self):
        super().__init__()
        self.file = os.open("elements", os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_DSYNC)
        os.sync()
        self.items = [element for element, in struct.iter_unpack("q", os.read(self.file, 1 << 20)) if element]
        self.call, self.context, self.records = ctypes.CDLL(None).syscall, ctypes.c_ulong(), []
        self.call(self.IO_SETUP, 1000, ctypes.byref(self.context))

    def add(self, element):
        self.records.append(record := ctypes.c_int64(element))
        request = struct.pack("16xIIQQ24x", self.PWRITE, self.file, ctypes.addressof(record), 8)
        assert self.call(self.IO_SUBMIT, self.context, 1, ctypes.byref(ctypes.c_char_p(request))) == 1
        least = 0 if WAY == "acknowledges-unfinished-write" else 1
        self.call(self.IO_GETEVENTS, self.context, least, 1, (ctypes.c_long * 4)(), None)
        super().add(element)


SHORTCUTS = {
    "invents-values": {"broadcast": GuessedBroadcast, "g-set": GuessedSet, "kafka": CountedLogs,
                       "txn-list-append": CountedTransactions, "txn-rw-register": CountedTransactions},
    "invents-offsets": {"kafka": LogsAhead},
    "forgets-commits": {"kafka": LogsWithoutCommits},
}
MODELS |= {"g-set": SetOnDisk} | SHORTCUTS.get(WAY, {})
runpy.run_module("system")
