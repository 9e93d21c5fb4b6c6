"""Groups, members, histories and events that could be taken for others."""
import pathlib

from support.lab import ALL, shell, unpack, until


def grow_and_lose_the_founder(lab):
    lab.found(1)
    lab.start(2, 3, flags="--interval 60s")
    until(lambda: all(len(lab.status(i).get("voters", [])) == 3 for i in ALL))
    lab.submit(1, 5)
    lab.stop(1)
    shell("rm -r n1")


def case_founder_without_its_disk(lab):
    grow_and_lose_the_founder(lab)
    lab.start(1, flags="--expect 1", seeds=())
    seq = lab.put(1, "new")
    until(lambda: lab.events(2).get(seq) == "new")
    assert lab.group_id()


def case_founder_alone_without_its_disk(lab):
    grow_and_lose_the_founder(lab)
    lab.stop(2, 3)
    lab.found(1)
    lab.start(2, 3)
    lab.ends(1, "another founding")
    lab.put(2, "goes on")


def case_folder_of_an_earlier_founding(lab):
    lab.found()
    lab.submit(1, 5, "old")
    first = lab.group_id()
    lab.stop(*ALL)
    shell("mv n3 earlier && rm -r n1 n2")
    lab.found()
    lab.submit(1, 2, "new")
    assert lab.group_id() != first
    lab.stop(3)
    shell("rm -r n3 && mv earlier n3")
    lab.start(3)
    lab.ends(3, "another founding")
    assert "refuses n3: it is of another founding" in lab.log(1)
    lab.put(1, "new3")
    assert list(lab.events(1).values()) == ["new1", "new2", "new3"]


def case_folder_of_another_group_without_an_id(lab):
    unpack("b5195b8f")
    shell("mv n3 earlier && rm -r n1 n2")
    unpack("c8f2b2e2")
    lab.flags += ["--config", "node.yaml", "--moved"]
    lab.start(*ALL)
    lab.group_id()
    lab.stop(3)
    shell("rm -r n3 && mv earlier n3")
    lab.start(3)
    lab.ends(3, "another founding")
    lab.put(1, "goes on")
    assert "lost its memory" not in lab.log(1) + lab.log(2)


def case_cursor_of_another_history(lab):
    def refused(words):
        before = pathlib.Path("seen").read_text()
        done = lab.call(f"tail --to {lab.at(1)} --cursor seen --count 1")
        assert (done.returncode, done.stdout) == (1, "") and words in done.stderr, done
        assert pathlib.Path("seen").read_text() == before

    lab.found(1)
    lab.stop(1)
    shell("cp -a n1 backup")
    lab.found(1)
    lab.submit(1, 10)
    assert lab.call(f"tail --to {lab.at(1)} --cursor seen --count 11").returncode == 0
    lab.stop(1)
    shell("rm -r n1 && mv backup n1")
    lab.found(1, "--moved")
    refused("but 11 was read")
    lab.submit(1, 12, "new")
    refused("has another event 11")
    lab.stop(1)
    shell("rm -r n1")
    lab.found(1)
    refused("is of the group with the id")


def case_other_lines_of_one_client(lab):
    lab.configure("group: {snapshot_every: 10}")
    lab.found(1)
    job = f"submit --client job --to {lab.at(1)}"
    first = lab.call(job, "monday\n").stdout
    for _ in range(4):  # at last, the first event is only in the history
        other = lab.call(job, "tuesday\n")
        assert other.returncode == 1 and "another one" in other.stderr, other
        assert lab.call(job, "monday\n").stdout == first
        lab.submit(1, 10)
