"""Steps on watched files. The simulated disk keeps a journal of them, which must not show.

The directory and its files have an instance each, since the order of their events depends on the version of Linux.
"""
import ctypes
import os
import select
import struct

from steps import bits, c, fd, keep, slots, step, take

NAME, INSTANCE = ["watched/x", "watched/x", "watched/y"], ["of files", "of the directory"]
ALL, MODIFY, ATTRIB, OPEN, DELETE_SELF, ADD, ONCE = 0xFFF, 2, 4, 0x20, 0x400, 1 << 29, 1 << 31


@step("inotify", opens=True, weight=0)
def open_watchers():
    os.mkdir("watched")
    for name in NAME:
        with open(name, "w") as file:
            file.write("old")
    for instance in INSTANCE:
        keep(instance, c("inotify_init1", os.O_NONBLOCK))
    keep("edges", c("epoll_create1", 0))
    c("epoll_ctl", fd("edges"), 1, fd("of files"), struct.pack("=IQ", select.EPOLLIN | select.EPOLLET, 0))
    c("inotify_add_watch", fd("of the directory"), b"watched", ALL)


@step("inotify", NAME, [ALL, ALL, DELETE_SELF, MODIFY, ATTRIB | ADD, OPEN | ATTRIB | ONCE], opens=True, weight=2)
def watch_file(name, mask):
    return c("inotify_add_watch", fd("of files"), name.encode(), mask)


@step("inotify", [1, 2], weight=0.5)
def unwatch(number):
    c("inotify_rm_watch", fd("of files"), number)


@step("inotify", NAME, ["RDWR", "RDWR CREAT", "WRONLY CREAT DSYNC", "WRONLY APPEND"], weight=3)
def change_watched(name, mode):
    with open(os.open(name, bits(os, "O_", mode)), "wb", 0) as file:
        file.write(b"new")


@step("inotify", NAME, [*NAME, None, None], weight=2)
def move_watched(name, to):
    return os.rename(name, to) if to else os.unlink(name)


@step("inotify", [*NAME, None, None, None], weight=2)
def hold_watched(name):
    return keep("held", os.open(name, os.O_RDONLY)) if name else os.close(slots.pop("held", 999))


@step("inotify", [*NAME, "watched"], ["fsync", "fstat"])
def use_watched(name, call):
    file = os.open(name, os.O_RDONLY)
    getattr(os, call)(file)
    os.close(file)


@step("inotify", INSTANCE, weight=4)
def take_events(instance):
    data, events = take(fd(instance), 65536), []
    while data:
        number, mask, _, size = struct.unpack_from("iIII", data)
        events.append([number, hex(mask), data[16:16 + size].rstrip(b"\0").decode()])
        data = data[16 + size:]
    return events


@step("inotify", weight=2)
def take_edge():
    return c("epoll_wait", fd("edges"), ctypes.create_string_buffer(12), 1, 0)
