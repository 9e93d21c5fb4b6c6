"""What a server sees of its machine."""

import os
import sys

from lab import Lab


class Computer(Lab):
    def test_nothing_of_the_real_machine_shows(self):
        file = self.write("""
            import fcntl, getpass, resource, uuid
            fcntl.fcntl(0, fcntl.F_SETOWN, os.getpid())
            print(NAME, socket.gethostbyname(NAME), os.getcwd(), getpass.getuser(), os.cpu_count())
            print(open("/node/conf/id").read(), os.environ["PEERS"], "OTHER" in os.environ, os.umask(0))
            for name in "abcdefgh":
                open(name, "w").close()
            os.symlink("/node/a", "link")
            print(os.readlink("link"), os.path.realpath("../node/link"), os.readlink("/proc/self/cwd"))
            print([(one.name, one.inode(), one.stat()) for one in os.scandir()], os.stat("."), os.stat("/etc/hosts"))
            print(os.statvfs("."), os.uname(), os.getpgrp(), uuid.uuid4(), resource.getrlimit(resource.RLIMIT_NOFILE))
            for name in ("meminfo", "uptime", "loadavg", "self/stat", f"{os.getpid()}/status"):
                print(open("/proc/" + name).read())
            os.system("stat -c '%i %W %U' a; df .; ls /proc")
        """, nodes=2, files={"conf/id": "id={number}"}, env={"PEERS": "{others:{address}}"})
        first = self.replay(file)
        self.assertEqual(first.lines("n2")[:3],
                         ["n2 10.0.0.2 /node node 1", "id=2 10.0.0.1 False 18", "/node/a /node/a /node"])
        second = self.replay(file, cwd="/", umask=0o77, env=os.environ | {"TMPDIR": self.directory, "OTHER": "x"})
        self.assertEqual(first.records, second.records)

    def test_the_mac_address_is_in_sys(self):
        file = self.write("""
            import glob
            print(*(open(path).read().strip() for path in sorted(glob.glob("/sys/class/net/*/address"))))
        """, nodes=2)
        self.assertEqual(self.replay(file).lines("n2"), ["02:02:0a:00:00:02 00:00:00:00:00:00"])

    def test_lists_as_arguments(self):
        for nodes, given, arguments in (
            (3, "{others...:--peer {name}:80} {name} '' \"it's\"",
             ["--peer", "n2:80", "--peer", "n3:80", "n1", "", "it's"]),
            (2, "'{all...:-p {number}}' 'x {all...:{name}}' {all/ /:{name}}",
             ["-p", "1", "-p", "2", "x n1 n2", "n1 n2"]),
            (3, "{others:-p {name}}", ["-p", "n2,-p", "n3"]),
            (1, "a {others...:{name}} b", ["a", "b"]),
        ):
            run = self.simulate("print(sys.argv[1:])", nodes=nodes, server=f"{sys.executable} -S server.py {given}")
            self.assertEqual(run.lines(), [str(arguments)])

    def test_the_environment_has_one_size_whatever_the_path(self):
        file = self.write("print(len(os.environ['PATH']))")
        for path in ("/usr/bin", "/usr/bin:/usr/local/games"):
            self.assertEqual(self.replay(file, env=os.environ | {"PATH": path}).lines(), ["1024"])

    def test_output_comes_line_by_line_and_in_order(self):
        run = self.simulate(r"""
            import ctypes
            print("\033[31mone\033[0m\r")
            print("two", file=sys.stderr)
            ctypes.CDLL(None).puts(b"three \xff")
        """)
        self.assertEqual(run.lines(), ["one", "two", "three \ufffd"])

    def test_a_write_outside_stays_private(self):
        shared = self.directory / "shared"
        shared.write_text("real")
        run = self.simulate(f"""
            with open("{shared}", "a") as file:
                file.write(" " + NAME)
            os.makedirs("{self.directory}/new/deep")
            time.sleep(1)
            print(open("{shared}").read())
        """, nodes=2)
        self.assertEqual((run.lines("n2"), shared.read_text()), (["real n2"], "real"))
        self.assertFalse((self.directory / "new").exists())
        self.assertEqual([line.split(",")[0] for line in run.warnings.splitlines()],
                         [f"n1 writes in {self.directory}", f"n1 starts with the contents of the real file {shared}"])

    def test_a_directory_can_be_emptied_while_it_is_listed(self):
        run = self.simulate("""
            for i in range(600):
                os.mkdir(str(i).zfill(200))
            print(len([os.rmdir(one) for one in os.scandir()]), os.listdir())
        """)
        self.assertEqual(run.lines(), ["600 []"])

    def test_scripts_among_the_files_run(self):
        files = {"start": "#!/bin/sh\nexec /node/next\n", "next": "#!/bin/sh\necho I am {name}; sleep 100\n"}
        self.assertEqual(self.simulate(server="./start", files=files).lines(), ["I am n1"])

    def test_a_missing_server_is_named_with_its_package(self):
        text = self.call("run", self.write(server="etcd", env={"PATH": "/nowhere"}), code=2)
        self.assertRegex(text, r"n1: there is no program etcd[^$]*install\s+etcd-server")

    def test_floods_are_stopped(self):
        for flood in ("print('x' * 10000)", "one.sendto(b'', ('10.0.0.2', 7))"):
            file = self.write(f"one = socket.socket(type=socket.SOCK_DGRAM)\nwhile NAME == 'n1': {flood}", nodes=2)
            self.assertIn("output-flood", self.call("run", file, code=1))
