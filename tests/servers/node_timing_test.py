"""Counts and moments of the real `bellwether node`. In real time, a stall of the machine would change them."""
import itertools
import textwrap

from lab import BELLWETHER, Lab

SECOND = 1e9
SETTLED = 20  # seconds after which n3 leads, even if another founder was first
# Seconds, with the default timing: the detector's bound (2.15 for regular heartbeats, at most a quarter more after late
# ones), the interval by which trust in a leader lasts longer, and one retransmit.
LONGEST_FAILOVER = 2.15 * 1.25 + 0.5 + 0.2
CLIENT_PAUSE = 0.1
MEMBER = f"""
OLD, NEW = "a" * 64, "b" * 64

def use_keys(*keys):
    with open("next", "w") as file:
        print(*keys, sep="\\n", file=file)
    os.rename("next", "key")

def start(flags):
    words = f"bellwether node --host {{socket.gethostbyname(NAME)}} --key key --seed n1:8888 {{flags}}".split()
    return os.spawnv(os.P_NOWAIT, {BELLWETHER!r}, words)

os.umask(0o077)
use_keys(OLD)
node = start(f"--id {{NAME[1]}} --data data --expect 3")
time.sleep({SETTLED})
"""


def times(run, words, node=None):
    """In seconds, of the lines with these words since the group has settled."""
    return [one["at"] / SECOND for one in run.records if one["kind"] == "log" and words in one["text"]
            and node in (None, one["node"]) and one["at"] >= SETTLED * SECOND]


class NodeTiming(Lab):
    def group(self, source, seconds=7, **keys):
        """Each of three machines starts a member, and runs `source` for so long once the group has settled."""
        return self.simulate(MEMBER + textwrap.dedent(source), nodes=3, duration=f"{SETTLED + seconds}s",
                             network={"default": {"latency": "1ms..2ms", "loss": "0%"}}, **keys)

    def assert_undisturbed(self, run):
        self.assertIn("follows n3", "".join(run.lines()))
        self.assertEqual(times(run, "suspects"), [])
        self.assertEqual(times(run, "epoch"), [])

    def test_a_change_of_keys_disturbs_nobody(self):
        """The members take each step 3 s apart, which is longer than the detector waits."""
        run = self.group("""
            time.sleep(3 * (int(NAME[1]) - 1))
            for keys in (OLD, NEW), (NEW, OLD), (NEW,):
                use_keys(*keys)
                time.sleep(9)
            """, seconds=30)
        self.assertEqual(len(times(run, "as they are now")), 9)
        self.assert_undisturbed(run)

    def test_a_second_node_with_the_leaders_id_disturbs_nobody(self):
        run = self.group("""
            if NAME == "n2":
                start("--id 3 --data wrong --tcp-port 7000")
            """)
        self.assertTrue(times(run, "n3 runs already"))
        self.assert_undisturbed(run)

    def test_a_leader_that_is_told_to_stop_hands_over_first(self):
        run = self.group("""
            import signal
            if NAME == "n3":
                os.kill(node, signal.SIGTERM)
                print("has ended with", os.waitpid(node, 0)[1], flush=True)
            """)
        (ended,) = times(run, "has ended with 0")
        (began,) = times(run, "is leader")
        self.assertLessEqual(began, ended)
        self.assertTrue(times(run, "follows n2", "n3"))
        self.assertTrue(times(run, "follows n2", "n1"))

    def test_events_wait_no_longer_than_it_takes_to_replace_a_silent_leader(self):
        client = f"""
            stream = socket.create_connection((NAME, 8888)).makefile("rw")
            while NAME == "n1":
                print('{{"type": "SUBMIT_EVENT", "event": {{"payload": "x"}}}}', file=stream, flush=True)
                print(stream.readline(), end="", flush=True)
                time.sleep({CLIENT_PAUSE})
            """
        seconds = 9
        for fault in "crash", "pause", "isolate":
            with self.subTest(fault):
                run = self.group(client, seconds, faults=[{"at": f"{SETTLED + 1}s", fault: "n3", "for": "5s"}])
                moments = [SETTLED, *times(run, '"ACK"'), SETTLED + seconds]
                gap = max(later - earlier for earlier, later in itertools.pairwise(moments))
                self.assertLessEqual(gap, LONGEST_FAILOVER + CLIENT_PAUSE)
                self.assertTrue(times(run, "is leader", "n2"))
