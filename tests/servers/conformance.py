"""Prints one line for each case of how sockets behave. The kernel and the simulator must give the same lines.

It needs `lo`, and `eth0` with the address 10.0.0.1/24, on a network where nobody else is.
"""

import array
import asyncio
import errno
import fcntl
import os
import select
import signal
import socket as s
import struct
import tempfile
import termios
import threading
import time

LOCAL, OWN, GROUP = "127.0.0.1", "10.0.0.1", "239.1.2.3"
ALL_EVENTS = select.POLLIN | select.POLLOUT | select.POLLRDHUP
REUSE, REUSE_PORT = (s.SOL_SOCKET, s.SO_REUSEADDR, 1), (s.SOL_SOCKET, s.SO_REUSEPORT, 1)
V6_ONLY = (s.IPPROTO_IPV6, s.IPV6_V6ONLY, 1)
JOIN = (s.IPPROTO_IP, s.IP_ADD_MEMBERSHIP, s.inet_aton(GROUP) + s.inet_aton(OWN))
IP_PKTINFO = 8


def attempt(function, *arguments):
    try:
        return function(*arguments)
    except OSError as error:
        return errno.errorcode.get(error.errno, type(error).__name__)


def case(function):
    print(f"{function.__name__}: {function()}")


def settle():
    time.sleep(0.03)


def make(kind=s.SOCK_STREAM, at=None, *options):
    one = s.socket(s.AF_INET6 if at and ":" in at[0] else s.AF_INET, kind)
    for option in options:
        one.setsockopt(*option)
    if at:
        one.bind(at)
    return one


def udp(at=(LOCAL, 0), *options):
    return make(s.SOCK_DGRAM, at, *options)


def listener(at=(LOCAL, 0), *options, backlog=8):
    one = make(s.SOCK_STREAM, at, *options)
    one.listen(backlog)
    return one


def port(one):
    return one.getsockname()[1]


def nobody():
    return listener().getsockname()


def pair(*options):
    server = listener((LOCAL, 0), *options)
    return s.create_connection(server.getsockname()), server.accept()[0]


def events(one):
    """What poll, epoll and select say."""
    settle()
    poll, epoll = select.poll(), select.epoll()
    poll.register(one, ALL_EVENTS)
    epoll.register(one, ALL_EVENTS)
    return [bits for _, bits in poll.poll(0) + epoll.poll(0)], [len(x) for x in select.select([one], [one], [one], 0)]


def now(one, size=100):
    settle()
    return attempt(one.recv, size, s.MSG_DONTWAIT)


def pending(one):
    settle()
    return errno.errorcode.get(one.getsockopt(s.SOL_SOCKET, s.SO_ERROR))


def later(function, *arguments):
    threading.Timer(0.3, attempt, (function, *arguments)).start()


def fill(one):
    one.setblocking(False)
    total = 0
    for _ in range(5):
        while isinstance(sent := attempt(one.send, bytes(50_000)), int):
            total += sent
        time.sleep(0.1)
    return total


def unread(one):
    settle()
    return struct.unpack("i", fcntl.ioctl(one, termios.FIONREAD, bytes(4)))


def begun(to):
    one = make()
    one.setblocking(False)
    return one, attempt(one.connect, to)


# --- Each operation on a TCP socket in each state. A state returns the socket, and what must stay open.

def fresh():
    return make(), None


def listening():
    return listener(), None


def called():
    server = listener()
    return server, s.create_connection(server.getsockname())


def connecting():
    server = listener(backlog=0)
    first = s.create_connection(server.getsockname())
    settle()
    return begun(server.getsockname())[0], (server, first)


def refused():
    return begun(nobody())[0], None


def connected():
    return pair()


def with_input():
    a, b = pair()
    b.send(b"input")
    return a, b


def peer_closed():
    return with_input()[0], None


def write_shut():
    a, b = pair()
    a.shutdown(s.SHUT_WR)
    return a, b


def read_shut():
    a, b = with_input()
    a.shutdown(s.SHUT_RD)
    return a, b


def both_finished():
    return write_shut()[0], None


def reset():
    a, b = with_input()
    b.setsockopt(s.SOL_SOCKET, s.SO_LINGER, struct.pack("ii", 1, 0))
    return a, None


def closed_with_unread():
    a, b = pair()
    a.send(b"unread")
    settle()
    return a, None


def written_to_closed():
    a = pair()[0]
    settle()
    a.send(b"x")
    return a, None


OPERATIONS = {
    "events": events,
    "recv": lambda one: [now(one) for _ in range(3)],
    "send": lambda one: [(attempt(one.send, b"x"), settle())[0] for _ in range(3)],
    "error": lambda one: [pending(one), pending(one)],
    "peer": lambda one: attempt(lambda: one.getpeername()[0]),
    "shutdown": lambda one: attempt(one.shutdown, s.SHUT_RDWR),
    "listen": lambda one: attempt(one.listen),
}
for state in (fresh, listening, called, connecting, refused, connected, with_input, peer_closed, write_shut, read_shut,
              both_finished, reset, closed_with_unread, written_to_closed):
    for name, operation in OPERATIONS.items():
        subject, kept = state()
        settle()
        print(f"{state.__name__} {name}: {operation(subject)}")

# --- Two sockets want one port.

for kind in (listener, udp):
    for first, second in ((LOCAL, LOCAL), ("", LOCAL), (LOCAL, OWN), ("::", LOCAL), ("::1", ""), ("::", "::1")):
        results = []
        for options in ((), (REUSE,), (REUSE_PORT,)):
            holder = kind((first, 0), *options)
            results.append(attempt(kind, (second, port(holder)), *options) == "EADDRINUSE")
        print(f"{kind.__name__} at '{first}' and '{second}': {results}")


@case
def bind_mistakes():
    return attempt(listener, ("10.0.0.77", 0)), attempt(udp().bind, (LOCAL, 0)), attempt(udp().listen)


@case
def time_wait_keeps_the_port():
    a, b = pair(REUSE)
    at = b.getsockname()
    b.close()
    settle()
    a.close()
    settle()
    return attempt(listener, at), port(listener(at, REUSE)) == at[1]


@case
def dual_stack():
    server = listener(("::", 0))
    return [(s.create_connection((to, port(server))).getsockname()[0], server.accept()[1][0]) for to in (OWN, "::1")]


@case
def only_ipv6():
    server = listener(("::", 0), V6_ONLY)
    return attempt(make().connect, (LOCAL, port(server))), listener(("", port(server))).getsockname()[0]


# --- Connections.

@case
def connect_again_tells_the_result():
    server = listener()
    one, result = begun(server.getsockname())
    return result, events(one), [attempt(one.connect, server.getsockname()) for _ in range(2)]


@case
def connect_while_connecting():
    one, (server, _first) = connecting()
    return attempt(one.connect, server.getsockname())


@case
def connect_after_a_refusal():
    one, server = make(), listener()
    return attempt(one.connect, nobody()), one.connect(server.getsockname()), events(one)


@case
def full_backlog_delays():
    one, (server, _first) = connecting()
    server.accept()
    return len(select.select([], [one], [], 10)[1]), pending(one)


@case
def closed_listener_resets():
    return now(called()[1])


@case
def accept_mistakes():
    server = listener()
    server.setblocking(False)
    return [attempt(one.accept) for one in (server, make(), udp())]


@case
def options_are_inherited():
    options = (s.SOL_SOCKET, s.SO_KEEPALIVE, 1), (s.IPPROTO_TCP, s.TCP_NODELAY, 1), (s.IPPROTO_TCP, s.TCP_KEEPIDLE, 7)
    return [one.getsockopt(*option[:2]) for one in pair(*options) for option in options]


@case
def options_describe_the_socket():
    names = s.SO_TYPE, s.SO_DOMAIN, s.SO_PROTOCOL, s.SO_ACCEPTCONN
    return [one.getsockopt(s.SOL_SOCKET, name) for one in (listener(), udp(("::", 0))) for name in names]


@case
def option_mistakes():
    return [attempt(make().setsockopt, s.IPPROTO_TCP, s.TCP_KEEPIDLE, 0), attempt(make().setsockopt, *V6_ONLY),
            attempt(udp().setsockopt, s.IPPROTO_TCP, s.TCP_NODELAY, 1), attempt(make().setsockopt, *REUSE[:2], b"x")]


@case
def buffers_are_doubled():
    return udp(None, (s.SOL_SOCKET, s.SO_RCVBUF, 10_000)).getsockopt(s.SOL_SOCKET, s.SO_RCVBUF)


# --- Streams.

@case
def peek_and_parts():
    a, b = pair()
    os.writev(a.fileno(), [b"ab", b"", b"cdefg"])
    parts = [bytearray(1), bytearray(3)]
    return unread(b), b.recv(3, s.MSG_PEEK), os.readv(b.fileno(), parts), parts, b.recvmsg(10, 100)


@case
def more_than_the_buffers():
    a, b = pair()
    data = bytes(range(251)) * 40_000
    later(a.send, data)
    return b.recv(len(data), s.MSG_WAITALL) == data


@case
def wait_all_meets_the_end():
    a, b = with_input()
    later(b.close)
    return a.recv(100, s.MSG_WAITALL)


@case
def full_buffer():
    a, b = pair()
    total = fill(a)
    return events(a), len(b.recv(total, s.MSG_WAITALL)) == total, len(select.select([], [a], [], 10)[1])


@case
def close_delivers_the_rest():
    a, b = pair()
    total = fill(a)
    a.close()
    return len(b.makefile("rb").read()) == total


@case
def half_closed_still_receives():
    a, b = write_shut()
    return b.recv(10), b.send(b"answer"), a.recv(10)


@case
def timeouts():
    limit = (s.SOL_SOCKET, s.SO_RCVTIMEO, struct.pack("ll", 0, 50_000))
    _a, b = pair(limit)
    return attempt(b.recv, 1), attempt(listener((LOCAL, 0), limit).accept), attempt(udp((LOCAL, 0), limit).recv, 1)


@case
def send_a_file():
    a, b = pair()
    with tempfile.TemporaryFile(buffering=0) as file:
        file.write(b"0123456789")
        file.seek(7)
        return [os.sendfile(a.fileno(), file.fileno(), at, 4) for at in (1, None, None)], file.tell(), now(b)


@case
def edge_triggered():
    a, b = pair((s.IPPROTO_TCP, s.TCP_NODELAY, 1))
    epoll = select.epoll()
    epoll.register(a, select.EPOLLIN | select.EPOLLET)
    return [(b.send(b"x"), len(epoll.poll(5)), len(epoll.poll(0))) for _ in range(3)]


@case
def event_loop():
    async def echo(reader, writer):
        writer.write(await reader.read())
        writer.close()

    async def ask():
        server = await asyncio.start_server(echo, LOCAL, 0)
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(bytes(3_000_000))
        writer.write_eof()
        return len(await reader.read())
    return asyncio.run(ask())


# --- Descriptors, threads and signals.

@case
def the_last_copy_closes():
    a, b = pair()
    copy = b.dup()
    return b.close(), now(a), copy.close(), now(a)


@case
def a_child_has_the_socket():
    a, b = pair()
    if os.fork() == 0:
        os._exit(b.send(b.recv(10)))
    return b.close(), a.send(b"hello"), a.makefile().read(), os.wait()[1]


@case
def passed_as_a_right():
    (a, b), (left, right) = pair(), s.socketpair()
    left.sendmsg([b"x"], [(s.SOL_SOCKET, s.SCM_RIGHTS, array.array("i", [b.fileno()]))])
    return b.close(), now(a), os.write(s.recv_fds(right, 1, 1)[1][0], b"passed"), now(a)


@case
def a_waiting_call_keeps_its_socket():
    a, b = pair()
    later(lambda: (a.close(), settle(), b.send(b"late")))
    return a.recv(10), b.recv(10)


@case
def shutdown_wakes():
    server, datagrams, (a, _b) = listener(), udp(), pair()
    calls = (server, server.accept), (datagrams, lambda: datagrams.recv(1)), (a, lambda: a.recv(1))
    return [later(one.shutdown, s.SHUT_RDWR) or attempt(call) for one, call in calls]


@case
def broken_pipe_signals():
    got = []
    signal.signal(signal.SIGPIPE, lambda *_: got.append("signal"))
    a, _b = write_shut()
    return attempt(a.send, b"x", s.MSG_NOSIGNAL), len(got), attempt(a.send, b"x"), settle(), got


@case
def a_signal_ends_a_long_send():
    a, b = pair()
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.setitimer(signal.ITIMER_REAL, 0.5)
    sent = a.send(bytes(30_000_000))
    return 0 < sent < 30_000_000, a.close(), len(b.makefile("rb").read()) == sent


@case
def unix_names():
    results = []
    for name in ("relative", os.path.abspath("absolute"), b"\0abstract"):
        server, client = s.socket(s.AF_UNIX, s.SOCK_DGRAM), s.socket(s.AF_UNIX, s.SOCK_DGRAM)
        server.bind(name)
        results += [server.getsockname() == name, client.sendto(b"a", name), client.sendmsg([b"b"], [], 0, name)]
    return results


# --- Datagrams.

@case
def datagrams_keep_their_bounds():
    a, b = udp(), udp()
    for data in (b"first", b"", b"third"):
        a.sendto(data, b.getsockname())
    return unread(b), events(b), b.recv(9, s.MSG_PEEK), b.recvmsg(2)[:3], now(b), b.recvfrom(9)[1] == a.getsockname()


@case
def datagram_mistakes():
    a = udp()
    return [attempt(a.sendto, bytes(size), a.getsockname()) for size in (65_507, 65_508)], attempt(a.send, b"x")


@case
def refusal_reaches_only_the_connected():
    a, b = udp(), udp()
    a.connect(nobody())
    return a.send(b"x"), b.sendto(b"x", a.getpeername()), events(a), now(a), now(a), now(b)


@case
def connected_hears_only_its_peer():
    a, b, c = udp(("", 0)), udp((OWN, 0)), udp((OWN, 0))
    a.connect(b.getsockname())
    return a.getsockname()[0], c.sendto(b"c", a.getsockname()), b.sendto(b"b", a.getsockname()), now(a), now(a)


@case
def overflow_drops_the_newest():
    a = udp((LOCAL, 0), (s.SOL_SOCKET, s.SO_RCVBUF, 5000))
    for i in range(100):
        a.sendto(bytes([i]) * 1000, a.getsockname())
    got = list(iter(lambda: now(a, 1), "EAGAIN"))
    return got[:3], len(got) < 10


@case
def packet_info():
    a = udp(("", 0), (s.IPPROTO_IP, IP_PKTINFO, 1))
    return udp().sendto(b"x", (LOCAL, port(a))), a.recvmsg(10, 100)[:3]


@case
def the_more_specific_socket_wins():
    a = udp((LOCAL, 0), REUSE)
    b = udp(("", port(a)), REUSE)
    return udp().sendto(b"x", a.getsockname()), now(a), now(b)


@case
def broadcast():
    a = udp(("", 0), REUSE)
    b, c, to = udp(("", port(a)), REUSE), udp((OWN, port(a)), REUSE), ("10.0.0.255", port(a))
    allowed = udp(None, (s.SOL_SOCKET, s.SO_BROADCAST, 1))
    return attempt(a.sendto, b"x", to), allowed.sendto(b"all", to), now(a), now(b), now(c)


@case
def multicast():
    a, sender = udp(("", 0), REUSE), udp((OWN, 0))
    b = udp((GROUP, port(a)), REUSE)
    steps = [(a, REUSE), (a, JOIN), (sender, (s.IPPROTO_IP, s.IP_MULTICAST_LOOP, 0)),
             (sender, (s.IPPROTO_IP, s.IP_MULTICAST_LOOP, 1)), (a, (s.IPPROTO_IP, s.IP_DROP_MEMBERSHIP, JOIN[2]))]
    return [(one.setsockopt(*option), sender.sendto(b"x", (GROUP, port(a))), now(a), now(b)) for one, option in steps]


@case
def interfaces():
    one = udp()
    address, mask = (fcntl.ioctl(one, request, b"eth0".ljust(40, b"\0"))[20:24] for request in (0x8915, 0x891B))
    return {"lo", "eth0"} <= {name for _, name in s.if_nameindex()}, s.inet_ntoa(address), s.inet_ntoa(mask)
