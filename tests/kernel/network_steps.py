"""Steps on TCP and UDP sockets, which reach only each other. They send too little to fill a buffer."""
import ctypes
import os
import select
import socket
import struct

from steps import BOOL, bits, c, fd, keep, step, take

END = ["near", "near", "far"]
OPTIONS = ["SO_REUSEADDR", "SO_REUSEPORT", "SO_KEEPALIVE", "SO_BROADCAST", "SO_OOBINLINE", "SO_TYPE",
           "SO_ERROR", "SO_ACCEPTCONN", "TCP_NODELAY", "TCP_CORK", "TCP_KEEPIDLE", "TCP_KEEPINTVL", "TCP_KEEPCNT",
           "TCP_SYNCNT", "TCP_USER_TIMEOUT", "IP_TOS", "IP_TTL", "IP_RECVTOS", "IP_MULTICAST_TTL", "IP_MULTICAST_LOOP"]
LEVELS = {"SO": socket.SOL_SOCKET, "TCP": socket.IPPROTO_TCP, "IP": socket.IPPROTO_IP}
TIMEOUT = ["SO_RCVTIMEO", "SO_RCVTIMEO", "SO_SNDTIMEO"]


def option(name):
    return LEVELS[name.partition("_")[0]], getattr(socket, name)


def get_option(slot, name, form):
    room = ctypes.create_string_buffer(struct.calcsize(form))
    c("getsockopt", fd(slot), *option(name), room, ctypes.byref(ctypes.c_int(len(room))))
    return struct.unpack(form, room)


def put_option(slot, name, value):
    c("setsockopt", fd(slot), *option(name), value, len(value))


# --- Options.

@step("options", ["STREAM", "DGRAM"], opens=True)
def open_unconnected(kind):
    keep("unconnected", socket.socket(type=bits(socket, "SOCK_", kind)).detach())


@step("options", OPTIONS, [-2, -1, 0, 1, 7, 200, 300, 40000], [4, 4, 4, 1, 8], weight=8)
def set_option(name, value, size):
    put_option("unconnected", name, struct.pack("q", value)[:size])
    is_default = (name, value) == ("IP_TTL", -1)  # which is a setting of the machine
    return is_default or get_option("unconnected", name, "i")


@step("options", TIMEOUT, [-1, 0, 5], [-1, 0, 99_999, 999_999, 1_000_000], [16, 16, 8], weight=2)
def round_timeout(name, seconds, us, size):
    """With a tick of 1, 4 or 10 ms, these come to whole tenths of a second. With 3.3 ms, they may be a tick longer."""
    put_option("unconnected", name, struct.pack("2q", seconds, us)[:size])
    seconds, us = get_option("unconnected", name, "2q")
    return seconds, us // 100_000


# --- Connections.

@step("network epoll", ["TCP", "TCP", "TCP", "TCP refused", "TCP new", "UDP", "UDP refused"], opens=True)
def open_ends(kind):
    near, far = (socket.socket(type=socket.SOCK_STREAM if "TCP" in kind else socket.SOCK_DGRAM) for _ in "12")
    for one in near, far:
        one.bind(("127.0.0.1", 0))
        if "TCP" in kind:
            one.setsockopt(*option("TCP_NODELAY"), 1)
        else:
            os.dup(one.fileno())  # so that no stranger gets its port
    if kind == "TCP":
        far.listen()
    if kind != "TCP new":
        near.setblocking(kind != "TCP refused")
        near.connect_ex(far.getsockname())
    if kind == "TCP":
        with far:
            far = far.accept()[0]
    if "UDP" in kind:
        far.connect((far if "refused" in kind else near).getsockname())
    keep("near", near.detach())
    keep("far", far.detach())


@step("network epoll", END, weight=3)
def send_byte(end):
    return c("send", fd(end), b"x", 1, socket.MSG_NOSIGNAL)


@step("network epoll", END, [1, 100], ["", "", "DONTWAIT", "PEEK", "WAITALL"], weight=3)
def receive_bytes(end, size, flag):
    return len(take(fd(end), size, bits(socket, "MSG_", flag)))


@step("network epoll", END, BOOL)
def close_end(end, resets):
    put_option(end, "SO_LINGER", struct.pack("2i", resets, 0))
    keep(end, os.open(os.devnull, os.O_RDONLY))


@step("network epoll", END, range(3))
def shut_end(end, how):
    c("shutdown", fd(end), how)


@step("network epoll", END)
def take_error(end):
    return get_option(end, "SO_ERROR", "i")


@step("network sockets", [*END, 0, 1], TIMEOUT, weight=2)
def set_long_timeout(slot, name):
    """It never ends, but changes what a signal does."""
    put_option(slot, name, struct.pack("2q", 3600, 0))


@step("network", END)
def poll_end(end):
    watch = select.poll()
    watch.register(fd(end), bits(select, "POLL", "IN OUT RDHUP"))
    return [events for _, events in watch.poll(0)]


@step("epoll", opens=True, weight=0)
def open_epoll():
    keep("epoll", c("epoll_create1", 0))


@step("epoll", [1, 1, 1, 2, 3, 3], END, ["", "", "IN", "OUT", "RDHUP", "IN OUT RDHUP", "ONESHOT", "IN ONESHOT"],
      weight=4, opens=True)
def change_epoll(operation, end, events):
    name = os.fstat(fd(end)).st_ino << 8 | fd(end)
    c("epoll_ctl", fd("epoll"), operation, fd(end), struct.pack("=IQ", bits(select, "EPOLL", events), name))


@step("epoll", [0, 0, -1], weight=5)
def wait_for_epoll(timeout):
    room = ctypes.create_string_buffer(12 * 32)
    count = c("epoll_wait", fd("epoll"), room, 32, timeout)
    return sorted(events for events, _ in struct.iter_unpack("=IQ", room[:12 * count]))
