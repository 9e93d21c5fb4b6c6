"""Host names, IPv6, mapped ports, and several groups on one network."""
import contextlib
import pathlib
import socket
import threading

from support.lab import shell, until


def set_hosts(lines, sources="files"):
    """For the mounts of this case only."""
    first = not pathlib.Path("hosts").exists()
    pathlib.Path("hosts").write_text(lines + "\n")
    if first:
        pathlib.Path("nsswitch").write_text(f"hosts: {sources}\n")
        shell("mount --bind hosts /etc/hosts && mount --bind nsswitch /etc/nsswitch.conf")


def start(lab, i, flags):
    lab.nodes[i] = lab.spawn([lab.program, "node", *f"--id {i} --data n{i} {flags}".split()], f"n{i}.log")


def case_names_come_and_change(lab):
    set_hosts("")
    lab.hosts[2] = "127.0.0.2"
    lab.start(1, flags="--expect 2 --seed two:7002", seeds=[])
    lab.start(2, flags="--expect 2", seeds=[])
    until(lambda: "no host of the name two" in lab.log(1))
    set_hosts("127.0.0.2 two")
    assert lab.call("submit --to gone:7003,two:7002", "founded\n").returncode == 0
    assert lab.call("submit --to gone:7003", "nowhere\n").returncode == 2
    # Both move, so only the name can bring them together.
    lab.stop(1, 2)
    lab.hosts = {1: "127.0.0.11", 2: "127.0.0.12"}
    lab.start(1, flags="--seed gone:7003 --seed two:7002", seeds=[])
    lab.start(2, seeds=[])
    until(lambda: "role" in lab.status(1))
    set_hosts("127.0.0.12 two")
    assert lab.put(1, "moved")


def case_silent_name_server(lab):
    set_hosts("127.0.0.1 one", "files dns")
    pathlib.Path("resolv").write_text("nameserver 127.0.0.1\noptions timeout:30 attempts:5\n")
    shell("mount --bind resolv /etc/resolv.conf")
    with socket.socket(type=socket.SOCK_DGRAM) as silent:
        silent.bind(("127.0.0.1", 53))
        lab.start(1, flags="--expect 1", seeds=[])
        lab.start(2, flags="--seed slow.test:1 --seed one:7001", seeds=[])
        lab.voters_are(1, 2)
        assert lab.call("submit --to slow.test:1,one:7001", "x\n").returncode == 0
        lab.stop(2, gently=True)
        assert lab.nodes[2].returncode == 0


def case_ipv6(lab):
    set_hosts("::1 six")
    start(lab, 1, "--host ::1 --tcp-port 7001 --expect 3 --http [::1]:8001")
    start(lab, 2, "--host [::1] --tcp-port 7002 --expect 3 --seed [::1]:7001")
    start(lab, 3, "--host six --tcp-port 7003 --expect 3 --seed six:7001")
    for address in "[::1]:7001", "[::1]:7009,[::1]:7002", "::1:7001", "six:7003":
        assert lab.call(f"submit --to {address}", "x\n").returncode == 0
    assert "[::1]:7003" in lab.call("status [::1]:7001").stdout and "http://[::1]:8001/" in lab.log(1)
    for wrong in "[::1", "[::1:7001", "http://six:7001":
        assert "is not HOST:PORT" in lab.call(f"status {wrong}").stderr


def map_port(outer, inner):
    """TCP and UDP, until the case ends."""
    def in_background(work, *arguments):
        threading.Thread(target=work, args=arguments, daemon=True).start()

    def copy(source, target):
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)

    def streams(server):
        while True:
            with contextlib.suppress(OSError):
                ends = server.accept()[0], socket.create_connection(inner)
                in_background(copy, *ends)
                in_background(copy, *reversed(ends))

    def datagrams(link):
        link.bind(outer)
        while True:
            link.sendto(link.recv(65536), inner)

    in_background(streams, socket.create_server(outer))
    in_background(datagrams, socket.socket(type=socket.SOCK_DGRAM))


def case_advertise(lab):
    set_hosts("")
    for host in "127.0.0.5", "127.0.0.6":
        map_port((host, 9001), ("127.0.0.1", 7001))
    start(lab, 1, "--host 0.0.0.0 --tcp-port 7001 --advertise outside:9001 --expect 2 --insecure")
    lab.start(2, flags="--expect 2 --insecure --seed outside:9001", seeds=[])
    until(lambda: "no host of the name outside" in lab.log(1))
    for host in "127.0.0.5", "127.0.0.6":
        set_hosts(f"{host} outside")
        until(lambda host=host: lab.status(2).get("peers", [{}])[0].get("host") == host)
        assert lab.put(1, host)
    assert [lab.status(2)["peers"][0][key] for key in ("tcp_port", "udp_port")] == [9001, 9001]
    assert "UDP" not in lab.log(2)


def case_client_keeps_to_its_group(lab):
    for i, group in (1, "east"), (2, "west"):
        lab.start(i, flags=f"--expect 1 --group {group} --discovery beacon --interval 100ms", seeds=[])
        lab.put(i, "ready")
    car = "client --type car --fleet 6 --crashes 6 --crash-every 100ms --group west"
    assert lab.call(car).returncode == 0
    assert lab.call(f"{car} --server {lab.at(1)} --discover-timeout 1s").returncode == 1
    assert [lab.status(i)["dispatch"]["open"] for i in (1, 2)] == [0, 6]


def case_name_with_both_families(lab):
    set_hosts("::1 box\n127.0.0.1 box")
    start(lab, 1, "--expect 1 --host ::1 --tcp-port 7001")
    for command in "kv put a b --to", "submit --to", "tail --count 1 --to", "status":
        done = lab.call(f"{command} box:7001", "line\n")
        assert done.returncode == 0, done
    assert not done.stderr


def case_own_name_of_debian(lab):
    set_hosts("127.0.1.1 box")
    start(lab, 1, "--expect 2 --host 0.0.0.0 --insecure --advertise box:8888 --seed 10.0.2.2:8888")
    lab.ends(1, "means 127.0.1.1")
