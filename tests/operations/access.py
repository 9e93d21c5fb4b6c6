"""Access ends with its key or token, and files are their owner's alone."""
import http.client
import os
import pathlib

from lab import ALL, shell, text, until


def readers_after(lab, flag, change):
    """One reader keeps the old secret, and the other one has the file that changes."""
    shell("head -c 18 /dev/urandom | base64 >token")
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
        feed = http.client.HTTPConnection("127.0.0.1", 8001, timeout=30)
        feed.request("GET", "/tail", headers={"Authorization": "Bearer " + text("token").strip()})
        answer = feed.getresponse()
        assert answer.status == 200
        shell("head -c 18 /dev/urandom | base64 >token")
        answer.read()  # to its end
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
