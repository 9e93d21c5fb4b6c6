"""Steps on a terminal: a server's standard streams, or on Linux a pseudo-terminal without echo."""
import fcntl
import os
import stat
import struct
import termios

from steps import SIMULATED, fd, keep, step

STREAM = ["stdin", "stdout", "stderr"]
GET, SET = {36: termios.TCGETS, 44: 0x802C542A}, {36: termios.TCSETS, 44: 0x402C542B}  # by the size of the settings
FIRST_SETTINGS = termios.tcgetattr(1) if SIMULATED else None


@step("terminals", opens=True, weight=0)
def open_terminal():
    ends = range(3) if SIMULATED else [os.openpty()[1]] * 3
    for name, end in zip(STREAM, ends, strict=True):
        keep(name, os.dup(end))
    if SIMULATED:
        termios.tcsetattr(1, termios.TCSANOW, FIRST_SETTINGS)
    else:
        toggle_setting("stdout", 36, 0, "ECHO")
    termios.tcsetwinsize(fd("stdout"), (50, 200))


@step("terminals", STREAM)
def describe_terminal(stream):
    status = os.fstat(fd(stream))
    return os.isatty(fd(stream)), stat.S_ISCHR(status.st_mode), termios.tcgetwinsize(fd(stream))


@step("terminals", STREAM, list(GET), range(3), ["ECHO", "ICANON", "ISIG"], weight=2)
def toggle_setting(stream, size, when, flag):
    old = fcntl.ioctl(fd(stream), GET[size], bytes(size))
    new = bytearray(old)
    new[12] ^= getattr(termios, flag)
    fcntl.ioctl(fd(stream), SET[size] + when, new)
    return old.hex()


@step("terminals", STREAM, [0, 24], [80, 132])
def resize_terminal(stream, rows, columns):
    termios.tcsetwinsize(fd(stream), (rows, columns))


@step("terminals", STREAM, ["FIONREAD", "TIOCOUTQ", "TIOCGETD", "TIOCGPGRP"])
def ask_terminal(stream, request):
    return struct.unpack("i", fcntl.ioctl(fd(stream), getattr(termios, request), b"????"))


@step("terminals", STREAM, ["TCFLSH", "TCXONC", "TCSBRK"], [1, 9])
def control_terminal(stream, request, argument):
    return fcntl.ioctl(fd(stream), getattr(termios, request), argument)


@step("terminals", STREAM)
def write_line(stream):
    return os.write(fd(stream), b"line\n")
