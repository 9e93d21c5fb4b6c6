"""raft.py with a thread for each message, and an audit file that is written without the lock."""

import threading

import raft

lock = threading.RLock()  # on_vote calls tick()


class ThreadedRaft(raft.Raft):
    def __init__(self):
        super().__init__()
        self.handle_now = self.node.handle
        self.node.handle = lambda line: threading.Thread(target=self.handle, args=[line]).start()

    def handle(self, line):
        with lock:
            self.handle_now(line)

    def tick(self):
        with lock:
            super().tick()

    def on_submit(self, sender, body):
        term, end = self.term, len(self.log)
        lock.release()
        with open("audit", "a") as audit:
            audit.write(f"{end} {body}\n")
        lock.acquire()
        if self.term == term:
            super().on_submit(sender, body)


ThreadedRaft().run()
