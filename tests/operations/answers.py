"""Results of events, and the key-value store."""
import concurrent.futures
import json
import shlex
import signal
import socket
import subprocess
import threading
import time

from links import found_on_machines
from support.lab import ALL, begin_call, shell, until


def case_key_value(lab):
    lab.configure("group: {snapshot_every: 10}")
    lab.found(flags="--record recordings")
    texts = ["purple", "two words", "", "none", "a\nb", " ", "grün", "--json", "[a,b]", "{}", "status", "-5", "++"]
    for word in map(shlex.quote, texts):
        assert lab.kv(1, f"-- get {word}") == (1, "")
        assert lab.kv(1, f"-- cas {word} {word} x") == (1, "")
        assert lab.kv(2, f"--missing -- cas {word} first") == (0, "")
        assert lab.kv(2, f"--missing -- cas {word} second") == (1, "")
        assert lab.kv(3, f"-- cas {word} first {word}") == (0, "")
    assert lab.kv(1, "put run status") == (0, "")
    assert [lab.kv(1, words)[0] for words in ("put a", "get a b", "cas a b", "get a --missing", "del a")] == [2] * 5
    done = lab.call(f"submit --type kv.get --json --to {lab.at(2)}", "run\nabsent\na b\n")
    assert [json.loads(line)["result"] for line in done.stdout.splitlines()] == ["ok status", "missing", "invalid"]
    assert done.returncode == 1 and "line 3 is ordered, but has no effect" in done.stderr
    lab.stop(*ALL)
    assert lab.call("replay recordings").returncode == 0
    shell("rm -r n1")
    lab.start(2, flags="--dispatch off")
    lab.ends(2, "--dispatch on")
    lab.start(*ALL)
    for value in texts:
        assert lab.kv(1, f"-- get {shlex.quote(value)}") == (0, value + "\n")


def case_a_refused_line_stays_first(lab):
    """A node refuses the first line, and is gone before it has refused the second."""
    def refuse_one(server):
        with server, server.accept()[0] as link, link.makefile("rw") as stream:
            stream.readline()
            print(json.dumps(lab.status(1)), file=stream, flush=True)
            next(line for line in stream if '"number":2' in line)
            print('{"type": "REJECT", "event": null, "request": 1, "reason": "stopping"}', file=stream, flush=True)

    lab.found(1)
    threading.Thread(target=refuse_one, args=[socket.create_server(("127.0.0.1", 7005))], daemon=True).start()
    assert lab.call(f"submit --to {lab.at(5)},{lab.at(1)}", "one\ntwo\n").returncode == 0
    assert list(lab.events(1).values()) == ["one", "two"]


def case_a_read_whose_result_is_lost_is_repeated(lab):
    lab.configure("group: {snapshot_every: 5}")
    lab.found(1)
    assert lab.kv(1, "put k v")[0] == 0
    for _ in "before", "after a restart":
        done = lab.call(f"submit --type kv.get --client reader --json --to {lab.at(1)}", "k\n" * 20)
        assert (done.returncode, done.stdout.count('"result":"ok v"')) == (0, 20), done
        lab.stop(1, gently=True)
        lab.start(1)


def case_stored_text_stays_text(lab):
    nasty = "\x9b31m\x7f\u202e\u2066##vso[task.complete]##[error]"
    lab.found(1, "--print")
    assert lab.kv(1, f"put {nasty} {nasty}")[0] == 0
    assert lab.kv(1, f"get {nasty}") == (0, nasty + "\n")
    commands = (f"kv cas {nasty} a b", f"kv get {nasty}x", f"kv get {nasty} --json", "submit --type kv.get",
                f"tail --count {lab.status(1)['delivered']}")
    outputs = [lab.call(f"{command} --to {lab.at(1)}", nasty + "\n") for command in commands]
    for output in [done.stdout + done.stderr for done in outputs] + [lab.log(1)]:
        assert "task.complete" in output and output.isascii() and "\x7f" not in output and "##" not in output, output
    assert json.loads(outputs[2].stdout)["value"] == nasty


def case_one_cas_wins(lab):
    lab.found(flags="--dispatch off")
    with concurrent.futures.ThreadPoolExecutor(9) as pool:
        codes = list(pool.map(lambda n: lab.kv(n % 3 + 1, f"cas owner {n} --missing")[0], range(9)))
    assert sorted(codes) == [0] + [1] * 8
    request = {"type": "KV_CAS", "key": "owner", "old": str(codes.index(0)), "value": "me", "client": "c", "number": 1}
    first = lab.ask(1, request)
    assert first["ok"] and lab.ask(2, request) == first


def case_no_answer_without_a_quorum(lab):
    lab.configure("timing: {phi_acceptable_pause: 5s, election_timeout: 10s}")
    lab.found()
    assert lab.kv(3, "put x 1")[0] == 0
    for i in 1, 2:
        lab.nodes[i].send_signal(signal.SIGSTOP)
    assert lab.kv(3, "put x 2 --timeout 1s") == (3, "")
    assert lab.kv(3, "get x --timeout 1s") == (2, "")


def case_half_close(lab):
    lab.found()
    for count, end in (1, ""), (1, "\n"), (3000, "\n"):
        requests = [{"type": "SUBMIT_EVENT", "request": n, "event": {"payload": "x"}} for n in range(count)]
        with socket.create_connection(("127.0.0.1", 7001), 30) as link:
            link.sendall(("\n".join(map(json.dumps, requests)) + end).encode())
            link.shutdown(socket.SHUT_WR)
            answers = [json.loads(line) for line in link.makefile()]  # the node closes after the last
        assert [(one["type"], one["request"]) for one in answers] == [("ACK", n) for n in range(count)]


def case_dispatch_as_json(lab):
    lab.found(1)
    clients = begin_call(1, 1)
    count = until(lambda: clients and lab.status(1)["delivered"])
    events = [json.loads(line) for line in lab.call(f"tail --to {lab.at(1)} --count {count}").stdout.splitlines()]
    data = {one["type"]: one["data"] for one in events if one["type"].startswith("dispatch.") and one["payload"]}
    crash = data["dispatch.reported"]["crash"]
    assert data["dispatch.reported"] == {"crash": crash, "car": "c", "latitude": 48.7, "longitude": 9.1}
    assert data["dispatch.hospital_allocated"] == {"crash": crash, "step": "hospital_allocated", "ambulance": "a1",
                                                   "hospital": "h"}
    assert any(one.get("data", {}).get("beds") == 7 for one in events)


def case_default_written_out(lab):
    lab.found()
    lab.stop(1)
    lab.start(1, flags="--give-back 45s --record recordings")
    assert lab.put(1, "accepted")
    lab.stop(1)
    shell("touch recordings/n1.2.rec")  # as after a kill during the start
    assert lab.call("replay recordings --node-only").returncode == 0


def case_effective_give_back_is_compared(lab):
    """10 s has the digest that the default had up to 0.5.0."""
    lab.found()
    for time_given in "20s", "10s":
        lab.stop(1)
        lab.start(1, flags=f"--give-back {time_given}")
        sentences = [f"n3: ignores n1, whose settings differ: dispatch.give_back is 45s here and {time_given} there",
                     f"n1: ignores n3, whose settings differ: dispatch.give_back is {time_given} here and 45s there"]
        until(lambda sentences=sentences: all(one in lab.call(f"status {lab.at(3)}").stdout for one in sentences))
        for _ in range(10):
            time.sleep(0.3)
            said = lab.call(f"status {lab.at(3)}").stdout
            assert all(one in said for one in sentences) and "stops if one more voter fails" in said, said
    lab.stop(1)
    lab.start(1)
    assert lab.put(1, "accepted")


def case_commands_keep_to_their_group(lab):
    lab.found()
    assert lab.kv(1, "put owner old")[0] == 0
    assert lab.call(f"backup --to {lab.at(1)} -o backup").returncode == 0
    lab.stop(1, 2)
    shell("rm -r n1")
    assert lab.call("restore backup --data n1").returncode == 0
    lab.start(1, seeds=[])
    until(lambda: lab.is_healthy(1) and not lab.status(3)["leader"])
    assert lab.kv(3, "get owner --timeout 2s") == (2, "")
    for command in "backup -o second --timeout 2s --to", "submit --timeout 1s --to", "status":
        assert lab.call(f"{command} {lab.at(3)}", "line\n").returncode == 1
    assert not lab.events(1)


def cas_across_a_snapshot(lab, meanwhile):
    """n1 forwards three lines, hears nothing of them, and then gets a snapshot. The client's key comes from a pipe."""
    lab.configure("group: {snapshot_every: 3}")
    found_on_machines(lab)
    lab.group_id()
    command = f"exec '{lab.program}' submit --type kv.cas --json --timeout 600s --key <(cat key) --to {lab.at(1)}"
    client = subprocess.Popen(["bash", "-c", command], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    lab.children.append(client)
    print("k none a", file=client.stdin, flush=True)
    assert json.loads(client.stdout.readline())["result"] == "ok"
    firewall = "for i in 2 3; do ip rule {} iif to$i to 10.0.1.2 blackhole; done"
    shell(firewall.format("add"))
    print("k a b\nk a c\nk b d", file=client.stdin, flush=True)
    until(lambda: lab.kv(3, "get k") == (0, "d\n"))
    client.send_signal(signal.SIGSTOP)  # or it would soon leave n1
    applied = lab.status(3)["commit"]
    until(lambda: lab.put(3, "more") and all(lab.status(i)["log"]["first"] > applied for i in (2, 3)))
    until(lambda: not any(peer["connected"] for peer in lab.status(1)["peers"][1:]))
    meanwhile()
    shell(firewall.format("del"))
    until(lambda: lab.status(1)["delivered"] > applied and lab.status(1)["leader"], 90)
    client.send_signal(signal.SIGCONT)
    output, _ = client.communicate(timeout=100)
    return client.returncode, [json.loads(line)["result"] for line in output.splitlines()]


def case_results_come_from_another_member(lab):
    assert cas_across_a_snapshot(lab, lambda: lab.stop(2)) == (0, ["ok", "differs b", "ok"])


def case_results_that_no_member_has(lab):
    def restart_the_others():
        lab.stop(2, 3)
        lab.start(2, 3)

    assert cas_across_a_snapshot(lab, restart_the_others) == (1, [None] * 3)
    order = lab.call(f"tail --to {lab.at(3)} --count {lab.put(3, 'last')}").stdout
    assert 1 <= order.count("submitted it before") <= 2  # the others are asked, but not again for each line


def case_delete_while_a_member_is_down(lab):
    """The store was never used while all three ran."""
    lab.found()
    lab.stop(*ALL)
    lab.start(2, 3)
    assert lab.kv(2, "put colour purple --timeout 30s")[0] == 0
    assert lab.kv(2, "delete colour")[0] == 0 and lab.kv(3, "get colour")[0] == 1
