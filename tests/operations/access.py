"""A node serves only those who belong, access ends with its key or token, and files are their owner's alone."""
import base64
import http.client
import os
import pathlib
import shutil
import subprocess
import sys

from addresses import set_hosts
from links import make_machines
from support.lab import ALL, OriginalClient, line, shell, text, until

PRIVATE_PATHS = "/", "/status.json", "/events", "/tail", "/unknown"
HTTP_CODE = ("import http.client, sys; c = http.client.HTTPConnection(sys.argv[1]); c.request('GET', sys.argv[2]); "
             "print(c.getresponse().status)")
# Runs its arguments as systemd does a service whose RestrictAddressFamilies lacks AF_NETLINK.
WITHOUT_NETLINK = """
import ctypes, errno, os, socket, struct, sys
ALLOW, ERRNO, EQUAL = 0x7fff0000, 0x50000, 4
seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
call, if_netlink = seccomp.seccomp_syscall_resolve_name(b"socket"), struct.pack("IIQQ", 0, EQUAL, socket.AF_NETLINK, 0)
assert seccomp.seccomp_rule_add_array(rules, ERRNO | errno.EAFNOSUPPORT, call, 1, if_netlink) == 0
assert seccomp.seccomp_load(rules) == 0
os.execv(sys.argv[1], sys.argv[1:])
"""


def as_user(user, groups="--clear-groups"):
    return ["setpriv", "--reuid", str(user), "--regid", str(user), *groups.split()]


def admit_other_users(lab):
    """Their program is a copy, since they may be unable to reach the build."""
    if subprocess.run([*as_user(1001), "true"]).returncode:
        print("skipped: only root can act as another user")
        sys.exit(77)
    os.chmod(".", 0o755)
    lab.program = shutil.copy(lab.program, os.path.abspath("bellwether"))


def run(prefix, *words):
    return subprocess.run([*prefix, *words], input="x\n", text=True, capture_output=True, timeout=60)


def http_code(lab, path, prefix=()):
    return int(run(prefix, shutil.which("python3", path=os.defpath) or sys.executable, "-c", HTTP_CODE,
                   f"{lab.host(1)}:{lab.http(1)}", path).stdout)


def is_refused(lab, prefix, why):
    for words in "kv get password", "kv delete password", "backup -o -", "tail", "submit":
        done = run(prefix, lab.program, *words.split(), "--to", lab.at(1))
        assert done.returncode != 0 and not done.stdout and why in done.stderr and "--public" in done.stderr, done
    for words in f"status {lab.at(1)}", f"client --type car --discover-timeout 1s --server {lab.at(1)}":
        assert why in run(prefix, lab.program, *words.split()).stderr
    assert [http_code(lab, path, prefix) for path in PRIVATE_PATHS] == [403] * len(PRIVATE_PATHS)
    assert http_code(lab, "/health", prefix) == http_code(lab, "/metrics", prefix) == 200
    assert why in lab.log(1)
    assert "restore" not in run(prefix, lab.program, "backup", "-o", "-", "--to", lab.at(1)).stderr


def is_served(lab, prefix, *flags):
    assert run(prefix, lab.program, "kv", "put", "password", "swordfish", "--to", lab.at(1), *flags).returncode == 0


def case_other_machines_are_refused(lab):
    make_machines(lab, [1])
    lab.flags.remove("--public")
    lab.start(1, flags="--expect 1", seeds=[])
    is_served(lab, lab.prefixes[1])
    is_served(lab, [], "--key", "key")
    is_refused(lab, [], "only its own user")
    assert "give the group's --key" in lab.call(f"remove n1 --to {lab.at(1)}").stderr
    lab.stop(1)
    lab.start(1, flags="--public", seeds=[])
    is_served(lab, [])
    assert http_code(lab, "/status.json") == 200


def case_other_users_are_refused(lab):
    admit_other_users(lab)
    lab.call("keygen -o key")
    shell("chown 0:2000 key && chmod 440 key && install -d -o 1001 n1")
    lab.prefixes[1] = [*as_user(1001, "--groups 2000"), "--pdeathsig", "KILL"]  # as in a container, with a mounted key
    lab.start(1, flags="--expect 1 --key key", seeds=[])
    is_served(lab, as_user(1001))
    is_served(lab, [])
    is_refused(lab, as_user(1002), "only its own user")
    for mode in "444", "460":
        shell(f"chmod {mode} key")
        assert "other users may read or change" in lab.call(f"status {lab.at(1)} --key key").stderr
    shell("chmod 440 key && chgrp 2001 key")
    assert "other users may read or change" in lab.call(f"status {lab.at(1)} --key key").stderr


def case_a_kernel_that_names_no_user(lab):
    lab.call("keygen -o key")
    lab.prefixes[1] = [sys.executable, "-c", WITHOUT_NETLINK]
    lab.start(1, flags="--expect 1 --key key", seeds=[])
    is_served(lab, [], "--key", "key")
    is_refused(lab, [], "cannot tell which user")


def case_original_clients_of_other_machines(lab):
    """They reach the city, and nothing else."""
    make_machines(lab, [1])
    lab.flags.remove("--public")
    lab.start(1, flags="--expect 1 --discovery beacon", seeds=[])
    until(lambda: lab.is_healthy(1))
    car = OriginalClient("Car", "c", 1, lab.host(1))
    car.say("report_crash", "ack_crash", latitude=48.7, longitude=9.1)
    car.line.sendall(line({"type": "TAIL"}))
    assert '"denied":true' in car.lines.readlines()[-1]


def case_token_over_http(lab):
    shell("head -c 18 /dev/urandom | base64 >token && chmod 644 token")
    lab.start(1, flags="--expect 1 --token token", seeds=[])
    lab.ends(1, "chmod o-rw token")
    shell("chmod 640 token")
    lab.start(1, flags="--expect 1 --token token", seeds=[])
    until(lambda: lab.is_healthy(1))
    assert [http_code(lab, path) for path in PRIVATE_PATHS] == [401] * len(PRIVATE_PATHS)
    token = text("token").strip()
    for shown, code in (token, 200), (token[1:], 401):
        for header in f"Bearer {shown}", "Basic " + base64.b64encode(f"anybody:{shown}".encode()).decode():
            assert lab.get(1, "/status.json", bytes, {"Authorization": header})[0] == code


def case_names_and_streams_for_proxies(lab):
    set_hosts("127.0.0.1 n1.example")
    lab.start(1, flags="--expect 1 --advertise n1.example:7001 --http-name front.example", seeds=[])
    until(lambda: lab.is_healthy(1))
    for name, code in ("n1.example:8001", 200), ("front.example", 200), ("other.example", 421):
        assert lab.get(1, "/health", bytes, {"Host": name})[0] == code
    feed = http.client.HTTPConnection("127.0.0.1", 8001, timeout=40)
    feed.request("GET", "/tail?from=1000&_=5")
    answer = feed.getresponse()
    assert answer.headers["X-Accel-Buffering"] == "no" and answer.readline() == b":\n"


def case_a_policy_without_x25519(lab):
    pathlib.Path("policy").write_text("[overrides]\ntls-disabled-group = X25519\n")
    strict = ["env", "GNUTLS_SYSTEM_PRIORITY_FILE=policy"]
    lab.call("keygen -o key")
    lab.prefixes[1] = strict
    lab.found(2, "--key key")
    for i in 1, 2:
        assert run(strict, lab.program, "submit", "--key", "key", "--to", lab.at(i)).returncode == 0


def readers_after(lab, flag, change):
    """One reader keeps the old secret, and the other one has the file that changes."""
    shell("umask 077 && head -c 18 /dev/urandom | base64 >token")
    lab.call("keygen -o key")
    shell(f"cp {flag} old")
    lab.start(*ALL, flags="--expect 3 --key key --token token")
    until(lambda: lab.kv(1, "put password first --key key")[0] == 0)
    for file in "old", flag:
        lab.spawn([lab.program, "tail", f"--{flag}", file, "--to", lab.at(1)], f"{file}.log")
        until(lambda file=file: "first" in text(f"{file}.log"))
    change()
    until(lambda: lab.kv(2, f"put password second --{flag} {flag}")[0] == 0)
    until(lambda: "second" in text(f"{flag}.log") and lab.at(3) in text("old.log"))
    assert "second" not in text("old.log")


def case_deleted_key(lab):
    def rotate():
        lab.call("keygen -o new")
        for step, keys in enumerate(["old new", "new old", "new"], 1):
            shell(f"umask 077 && cat {keys} >next && mv next key")
            until(lambda step=step: all(lab.log(i).count("uses the keys") == step for i in ALL))

    readers_after(lab, "key", rotate)


def case_replaced_token(lab):
    def replace():
        streams = []
        for path in "/tail", "/events":
            feed = http.client.HTTPConnection("127.0.0.1", 8001, timeout=30)
            feed.request("GET", path, headers={"Authorization": "Bearer " + text("token").strip()})
            streams.append(feed.getresponse())
            assert streams[-1].status == 200
        shell("head -c 18 /dev/urandom | base64 >token")
        for stream in streams:
            stream.read()  # to its end
        until(lambda: all("uses the token" in lab.log(i) for i in ALL))

    readers_after(lab, "token", replace)
    assert lab.call(f"backup --to {lab.at(1)} --token token -o token").returncode == 2


def case_private_files(lab):
    os.umask(0o022)
    os.mkdir("n1")
    lab.configure("group: {snapshot_every: 2}")
    lab.found(1, "--record recordings")
    for _ in range(6):
        assert lab.kv(1, "put password swordfish")[0] == 0
    lab.stop(1)
    holders = [path for path in pathlib.Path().rglob("*") if path.is_file() and b"swordfish" in path.read_bytes()]
    assert {path.parent.name for path in holders} == {"n1", "history", "recordings"}
    assert not [path for path in holders if path.stat().st_mode & 0o077]
