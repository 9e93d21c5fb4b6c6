"""An empty directory founds no second group, and the backup of one group replaces none of another."""
import pathlib

from support.lab import ALL, shell, until


def case_no_founding_while_a_seed_is_silent(lab):
    lab.start(1, flags="--expect 1")
    until(lambda: f"its seed {lab.at(2)} has answered" in lab.status(1).get("progress", ""))
    lab.start(2, 3)
    lab.voters_are(*ALL)
    assert lab.kv(1, "put owner alice")[0] == 0
    lab.stop(*ALL)
    shell("rm -r n1")
    lab.start(1, flags="--expect 1")
    done = lab.call(f"kv cas owner bob --missing --timeout 4s --to {lab.at(1)}")
    assert done.returncode == 2 and lab.status(1)["state"] == "founding", done
    lab.start(2, 3)
    assert lab.kv(1, "get owner --timeout 40s") == (0, "alice\n")


def case_a_founder_signs_nothing_while_its_seed_is_silent(lab):
    """The other founder has no seeds, and proposes the group."""
    lab.start(1, flags="--expect 2", seeds=[])
    lab.start(2, flags="--expect 2")
    done = lab.call(f"kv put owner bob --timeout 5s --to {lab.at(1)}")
    assert done.returncode == 2 and lab.at(3) in lab.status(2)["progress"], done
    lab.start(3, seeds=[])
    lab.voters_are(*ALL)


def case_the_backup_of_another_group_is_kept(lab):
    ids = []
    for owner in "alice", "bob":
        lab.found(1)
        ids.append(lab.status(1)["group_id"])
        assert lab.kv(1, f"put owner {owner}")[0] == 0
        first, again = (lab.call(f"backup --to {lab.at(1)} -o nightly") for _ in range(2))
        assert (first.returncode, again.returncode, again.stderr) == (0, 0, "")
        lab.stop(1)
        shell("rm -r n1")
    assert f"is kept as nightly.{ids[0]}" in first.stderr
    kept = {file.name: b"alice" in file.read_bytes() for file in pathlib.Path().glob("nightly*")}
    assert kept == {"nightly": False, f"nightly.{ids[0]}": True}
