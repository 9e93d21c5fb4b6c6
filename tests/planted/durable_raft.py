"""raft.py with a disk: what has changed is synced before the next message leaves."""

import json
import os
import pathlib

import raft

STATE = pathlib.Path("state.json")
KEPT = ("term", "vote", "log")


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


class DurableRaft(raft.Raft):
    def __init__(self):
        super().__init__()
        if STATE.exists():
            vars(self).update(json.loads(STATE.read_text()))
        self.on_disk = [self.term, self.vote, self.last()]
        self.send_now, self.node.send = self.node.send, self.save_and_send

    def save_and_send(self, to, body):
        if self.on_disk != (now := [self.term, self.vote, self.last()]):
            draft = STATE.with_suffix(".draft")
            draft.write_text(json.dumps({key: vars(self)[key] for key in KEPT}))
            sync(draft)
            draft.replace(STATE)
            sync(".")
            self.on_disk = now
        self.send_now(to, body)

    def on_member(self, message):
        """After a restart it still gets what was meant for the candidate or leader that it was."""
        if self.role == "follower" and message["body"]["type"] in ("vote", "appended", "submit"):
            return
        super().on_member(message)


DurableRaft().run()
