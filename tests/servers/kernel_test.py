"""The processes of a node are those of one Linux computer. tests/kernel generates many more programs."""

import os
import subprocess
import sys
import textwrap

from lab import PRELUDE, Lab

TOOLS = """
import ctypes, errno, fcntl, resource, select, signal, struct, subprocess, threading
libc = ctypes.CDLL(None, use_errno=True)
def sh(line): return subprocess.run(line, shell=True, stdout=subprocess.PIPE, text=True).stdout.strip()
def error_of(step, *arguments):
    try: step(*arguments)
    except OSError as problem: return errno.errorcode[problem.errno]
def connection():
    listener = socket.create_server(("127.0.0.1", 0))
    return socket.create_connection(listener.getsockname()), listener.accept()[0]
"""
AIO_SYNC = """
file, counter, context = os.open("a", os.O_RDWR | os.O_CREAT), os.eventfd(0), ctypes.c_ulong()
libc.syscall(206, 4000, ctypes.byref(context))
def submit_sync():
    os.pwrite(file, b"new", 0)
    request = struct.pack("Q8xII32xII", 7, 3, file, 1, counter)
    assert libc.syscall(209, context, 1, ctypes.byref(ctypes.c_char_p(request))) == 1
def completions(least):
    libc.syscall(208, context, least, 1, event := (ctypes.c_long * 4)(), None)
    return event[::2]
"""


class Kernel(Lab):
    def check(self, source, *lines):
        """It prints these lines on Linux and as a server."""
        source = TOOLS + textwrap.dedent(source)
        native = subprocess.check_output([sys.executable, "-c", PRELUDE + source], cwd=self.directory, text=True)
        self.assertEqual(native.splitlines(), list(lines))
        run = self.simulate(source, faults=[{"at": "9s", "power_off": "n1"}])
        self.assertEqual((run.lines(), run.warnings), (list(lines), ""))

    def compile(self, source, *flags):
        headers = "".join(f"#include <{name}.h>\n" for name in ("errno", "pthread", "stdio", "stdlib", "unistd"))
        subprocess.run(["g++", "-pthread", *flags, "-xc++", "-", "-o", self.directory / "binary"],
                       input=headers + source, text=True, check=True)
        return "./binary"

    def test_tools_of_the_shell(self):
        self.check("""
            print(sh("timeout 0.1 sleep 50; echo $?"))
            print(sh("head -c 300000 /dev/zero >a; cat a | wc -c"))
            print(sh("mkfifo f; echo hello >f & cat f"))
            print(sh("fallocate -p -l 4096 a; echo $?"))
        """, "124", "300000", "hello", "0")

    def test_the_terminal_answers_the_requests_of_old_and_new_glibc(self):
        source = TOOLS + textwrap.dedent("""
            for get, sets in (0x5401, (0x5402, 0x5403, 0x5404)), (0x802C542A, (0x402C542B, 0x402C542C, 0x402C542D)):
                settings = fcntl.ioctl(1, get, b"?" * 50)
                print(len(settings.rstrip(b"?")), *(error_of(fcntl.ioctl, 1, one, settings) for one in sets))
        """)
        lines = ["36 None None None", "44 None None None"]
        screen, terminal = os.openpty()
        with open(screen) as shown, open(terminal, "w") as stdout:
            subprocess.run([sys.executable, "-c", source], stdout=stdout, check=True)
            self.assertEqual([shown.readline().strip() for _ in lines], lines)
        self.assertEqual(self.simulate(source).lines(), lines)

    def test_ps_and_ss(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            listener = socket.create_server(("127.0.0.1", 4444))
            child = subprocess.Popen(["sleep", "77"])
            print(child.pid < 32768, sh(f"ps -o user=,args= --ppid {os.getpid()}").split()[:3])
            print(sh("ss -Hltnp").split()[3], f"pid={os.getpid()}," in sh("ss -ltnp"),
                  "0100007F:115C" in sh("cat /proc/net/tcp"))
        """))
        self.assertEqual(run.lines(), ["True ['node', 'sleep', '77']", "127.0.0.1:4444 True True"])

    def test_a_server_learns_who_owns_the_other_end(self):
        self.check("""
            def ask(own, other):
                ends = struct.pack("!HH16s16s", own[1], other[1], socket.inet_aton(own[0]), socket.inet_aton(other[0]))
                request = struct.pack("=BBxxi", socket.AF_INET, socket.IPPROTO_TCP, -1) + ends
                request += struct.pack("=Iq", 0, -1)  # any interface, no cookie
                kernel = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 4)  # NETLINK_SOCK_DIAG
                kernel.send(struct.pack("=IHHII", 16 + len(request), 20, 1, 1, 0) + request)  # one socket, no dump
                return kernel.recv(8192)
            client, server = connection()
            answer = ask(server.getpeername(), server.getsockname())
            kind, state, user, inode = struct.unpack_from("=4xH11xB62xII", answer)
            print(kind, state, user == os.geteuid(), inode != 0)
            kind, error = struct.unpack_from("=4xH10xi", ask(server.getpeername(), ("127.0.0.1", 1)))
            print(kind, errno.errorcode[-error])
        """, "20 1 True True", "2 ENOENT")

    def test_other_tools_of_an_operator(self):
        look = "sleep 1; ipcmk -S 3; ipcs -s; ip route; stat -Lc %F /proc/$(cat pid)/fd/0; cat /etc/shadow"
        look += "; touch /tmp/a; echo /tmp/*"
        run = self.simulate(server=["sh -c 'echo $$ >pid; exec sleep 99'", f"sh -c '{look}; sleep 99'"])
        self.assertRegex(" ".join(run.lines()),
                         r"node +644 +3 +10.0.0.0/24 dev eth0 .* character special file .*Permission denied /tmp/a$")

    def test_the_commands_of_a_node_meet(self):
        run = self.simulate(files={"log": ""}, server=[
            "sh -c 'trap \"echo reloaded >>log\" HUP; echo $$ >pid; while :; do sleep 1; done'",
            "tail -F log", "sh -c 'sleep 1; kill -HUP $(cat pid); sleep 99'"])
        self.assertEqual(run.lines(), ["reloaded"])

    def test_a_stale_pid_file_names_no_process(self):
        run = self.simulate(server="sh -c '[ ! -e pid ] || kill -0 $(cat pid); echo $$ >pid; sleep 99'",
                            faults=[{"at": "1s", "crash": "n1", "for": "1s"}])
        self.assertIn("No such process", run.lines()[0])

    def test_a_cancelled_thread_ends_and_its_mutexes_say_so(self):
        run = self.simulate(code=1, server=self.compile("""
            pthread_mutex_t locks[2];
            int main() {
              pthread_mutexattr_t kind{};
              pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
              pthread_mutex_init(locks, &kind);
              pthread_mutexattr_setprotocol(&kind, PTHREAD_PRIO_INHERIT);
              pthread_mutex_init(locks + 1, &kind);
              for (auto& lock : locks) {
                pthread_t other;
                pthread_create(&other, 0,
                               [](void* it) -> void* { pthread_mutex_lock((pthread_mutex_t*)it); for (;;) pause(); },
                               &lock);
                sleep(1);
                pthread_cancel(other);
                printf("%d\\n", pthread_mutex_lock(&lock) == EOWNERDEAD);
                pthread_join(other, 0);
              }
              abort();
            }"""))
        self.assertEqual((run.lines(), run.violated), (["1", "1"], {"server-ended"}))

    def test_rdrand_follows_the_seed(self):
        server = self.compile("""
            int main() {
              unsigned long long number;
              while (!__builtin_ia32_rdrand64_step(&number)) {}
              printf("%llu\\n", number);
              pause();
            }""", "-O2", "-mrdrnd")
        self.assertGreater(int(self.replay(self.write(server=server), "--twice").lines()[0]), 1 << 32)

    def test_rdrand_without_a_look_at_the_carry_repeats_and_its_bytes_elsewhere_stay(self):
        source = r"""
            asm(".text; table: .rept 40; .long 0xffffc70f, 0; .endr; .fill 600, 1, 0x90");
            extern unsigned table[];
            int main() {
              unsigned long long wide[2];
              unsigned narrow, constant;
              __builtin_ia32_rdrand64_step(wide), __builtin_ia32_rdseed_di_step(wide + 1);
              __builtin_ia32_rdrand32_step(&narrow);
              register unsigned long part asm("r9") = -1;
              asm volatile("rdrand %w0; mov $0x90f0c70f, %1" : "+r"(part), "=r"(constant));
              printf("%llx %llx %x %lx %x %x\n", wide[0], wide[1], narrow, part, constant, table[40]);
              pause();
            }"""
        for level in "-O0", "-O2":
            run = self.replay(self.write(server=self.compile(source, level, "-mrdrnd", "-mrdseed")), "--twice")
            self.assertRegex(run.lines()[0], r"^\w{9,} \w{9,} \w{1,8} f{12}\w{4} 90f0c70f ffffc70f$")

    def test_a_timeout_of_a_socket_lasts_a_tick(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            one, other = connection()
            one.setsockopt(socket.SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("2q", 0, 10))
            begin = time.monotonic()
            print(error_of(one.recv, 1), round(time.monotonic() - begin, 3))
        """))
        self.assertEqual(run.lines(), ["EAGAIN 0.004"])

    def test_recvmmsg_names_unix_senders(self):
        self.check("""
            one, other = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in "12")
            one.bind("one"), other.bind(path := os.path.abspath(b"other"))
            names = [ctypes.create_string_buffer(size) for size in (110, 8) if other.sendto(b"a", "one")]
            headers = b"".join(struct.pack("QI52x", ctypes.addressof(name), len(name)) for name in names)
            print(libc.recvmmsg(one.fileno(), ctypes.create_string_buffer(headers), 2, 0, None))
            print(names[0][2:].rstrip(bytes(1)) == path, names[1][2:] == path[:6])
        """, "2", "True True")

    def test_a_timer_counts_overruns_in_one_signal(self):
        self.check("""
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
            file = libc.signalfd(-1, struct.pack("Q120x", 1 << signal.SIGALRM - 1), 0)
            libc.timer_create(time.CLOCK_MONOTONIC, None, ctypes.byref(timer := ctypes.c_void_p()))
            libc.timer_settime(timer, 0, struct.pack("4q", 0, 10**6, 0, 10**6), None)
            time.sleep(0.05)
            overruns = struct.unpack_from("9I", os.read(file, 128))[8]
            print(overruns > 20, overruns == libc.timer_getoverrun(timer))
        """, "True True")

    def test_newer_calls_on_processes_and_locks(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            child = subprocess.Popen(["sleep", "50"])
            handle, info = os.pidfd_open(child.pid, os.O_NONBLOCK), bytearray(64)
            print(error_of(os.waitid, os.P_PIDFD, handle, os.WEXITED))
            is_unknown = error_of(fcntl.ioctl, handle, 0xC040FF0B, info) is not None  # PIDFD_GET_INFO
            print(is_unknown or struct.unpack_from("4I", info, 16) == (child.pid, child.pid, os.getpid(), 1000))
            print(libc.syscall(202, ctypes.byref(ctypes.c_int()), 13, 0, None))  # FUTEX_LOCK_PI2
        """))
        self.assertEqual(run.lines(), ["EAGAIN", "True", "0"])

    def test_the_raw_getcpu_hides_the_real_processor(self):
        file = self.write(TOOLS + "libc.syscall(309, ctypes.byref(n := ctypes.c_int(7)), None, None), print(n.value)")
        run = self.replay(file, preexec_fn=lambda: os.sched_setaffinity(0, {max(os.sched_getaffinity(0))}))
        self.assertEqual(run.lines(), ["0"])

    def test_a_tmpdir_with_noexec_is_named(self):
        (place := self.directory / "tmp").mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "noexec", "none", place], check=True)
        self.addCleanup(subprocess.run, ["umount", place])
        for server, code in ("./start", 2), ("sh -c './start; sleep 99'", 0):
            file = self.write(server=server, files={"start": "#!/bin/sh\n"})
            text = self.call("run", file, code=code, env=os.environ | {"TMPDIR": str(place)})
            self.assertIn("TMPDIR does not allow programs", text)

    def test_kernel_aio_appends_and_syncs_a_directory(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            file = os.open("a", os.O_RDWR | os.O_CREAT)
            print(os.read(file, 9))
            context, data = ctypes.c_ulong(), ctypes.create_string_buffer(b"new")
            libc.syscall(206, 8, ctypes.byref(context))
            append = os.RWF_APPEND | os.RWF_DSYNC, 1, file, ctypes.addressof(data), 3
            requests = [struct.pack("12xIIIQQ24x", *one) for one in (append, append, (0, 2, os.open(".", 0), 0, 0))]
            print(libc.syscall(209, context, 3, (ctypes.c_char_p * 3)(*requests)))
            libc.syscall(207, context)
        """), faults=[{"at": "5s", "power_off": "n1", "for": "1s"}])
        self.assertEqual(run.lines()[:3], ["b''", "3", "b'newnew'"])

    def test_only_a_busy_process_uses_the_processor(self):
        run = self.simulate("""
            time.sleep(2)
            print(time.process_time() < 0.1)
            while time.thread_time() < 0.2: pass
            print(round(os.times().user, 1))
        """)
        self.assertEqual(run.lines(), ["True", "0.2"])

    def test_a_spinning_thread_does_not_delay_another(self):
        file = self.write("""
            import threading
            threading.Thread(target=lambda: [print(time.sleep(0.5)) for _ in range(99)]).start()
            while True: pass
        """, duration="3s")
        run = self.replay(file)
        self.assertEqual(len(run.lines()), 5)
        self.assertRegex(run.warnings, r"^n1 idles in a loop without a sleep.* in python")

    def test_a_loop_on_the_clock_takes_few_calls_and_ends_in_time(self):
        file = self.write("""
            began = time.time()
            while time.time() - began < 5: pass
            print(round(time.time() - began, 1))
        """, duration="6s")
        self.assertEqual(self.replay(file).lines(), ["5.0"])
        self.assertLess(self.call("run", file, "--calls", "n1").count("clock_gettime"), 2500)

    def test_a_stop_interrupts_some_waits(self):
        self.check("""
            watch, pipe, signals = select.epoll(), os.pipe(), ctypes.create_string_buffer(128)
            for wait in (lambda: libc.epoll_wait(watch.fileno(), signals, 1, -1),
                         lambda: libc.sigtimedwait(signals, None, None),
                         lambda: libc.write(pipe[1], bytes(99999), 99999)):
                if (child := os.fork()) == 0:
                    os._exit(print(wait(), flush=True) or 0)
                while os.waitpid(child, os.WNOHANG)[0] == 0:
                    for one in signal.SIGSTOP, signal.SIGCONT:
                        time.sleep(0.05), os.kill(child, one)
            print(libc.recv(os.pipe()[0], signals, 1, 0), errno.errorcode[ctypes.get_errno()])
        """, "-1", "-1", "65536", "-1 ENOTSOCK")

    def test_the_old_call_for_directories(self):
        self.check("""
            os.makedirs("d/name")
            entries = ctypes.create_string_buffer(999)
            print(libc.syscall(78, os.open("d", os.O_RDONLY), entries, 999), entries.raw.index(b"name") % 24)
        """, "72 18")

    def test_a_directory_in_proc_takes_signals(self):
        self.check("""
            child = subprocess.Popen(["sleep", "5"])
            signal.pidfd_send_signal(os.open(f"/proc/{child.pid}", os.O_DIRECTORY), signal.SIGTERM)
            print(child.wait(), error_of(os.sched_getscheduler, 1) != "ESRCH")
        """, "-15 True")

    def test_limits(self):
        self.check("""
            resource.setrlimit(resource.RLIMIT_NOFILE, (20, 30))
            print(sh("ulimit -n"), error_of(lambda: [os.dup(0) for _ in range(20)]))
        """, "20 EMFILE")

    def test_credentials_and_names_on_unix_sockets(self):
        self.check(r"""
            one, other = (socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) for _ in "12")
            one.bind(os.path.abspath("one")), other.bind("\0" + "x" * 107)
            one.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
            own = [(socket.SOL_SOCKET, socket.SCM_CREDENTIALS,
                    struct.pack("3i", os.getpid(), os.getuid(), os.getgid()))]
            other.sendmsg([b"a"], own, 0, "one")
            _, control, _, sender = one.recvmsg(1, 99)
            one.sendto(b"b", sender)
            print(control == own, len(sender), other.recvfrom(1)[1] == os.path.abspath("one"))
        """, "True 108 True")

    def test_edges_and_peeks_on_tcp(self):
        self.check("""
            (one, other), watch = connection(), select.epoll()
            other.send(b"ab"), threading.Timer(0.1, other.send, [b"cd"]).start()
            print(one.recv(4, socket.MSG_PEEK | socket.MSG_WAITALL))
            other.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            watch.register(one, select.EPOLLIN | select.EPOLLET)
            print(all(other.send(b"x") and watch.poll(5) for _ in range(100)))
            other.close(), watch.poll(5), one.send(b"x")
            while not watch.poll()[0][1] & select.EPOLLERR: pass
            print("reset")
        """, "b'abcd'", "True", "reset")

    def test_kernel_aio_is_durable_only_with_a_sync(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            print(open("a").read(), open("b").read())
            context, counter, data = ctypes.c_ulong(), os.eventfd(0), ctypes.create_string_buffer(b"new")
            libc.syscall(206, 8, ctypes.byref(context))
            for name, flags in ("a", 0), ("b", os.RWF_DSYNC):
                request = struct.pack("QIIHHIQQQQII", 7, 0, flags, 1, 0, os.open(name, os.O_WRONLY),
                                      ctypes.addressof(data), 3, 0, 0, 1, counter)
                libc.syscall(209, context, 1, ctypes.byref(ctypes.c_char_p(request)))
            events = (ctypes.c_long * 8)()
            done = libc.syscall(208, context, 2, 2, events, None)
            print(os.eventfd_read(counter), done, events[::2])
        """), files={"a": "old", "b": "old"}, disk={"latency": "1ms"},
            faults=[{"at": "5s", "power_off": "n1", "for": "1s"}])
        self.assertEqual(run.lines()[:3], ["old old", "2 2 [7, 3, 7, 3]", "old new"])

    def test_io_submit_returns_before_a_sync_is_complete(self):
        source = TOOLS + AIO_SYNC + textwrap.dedent("""
            def was_pending():
                submit_sync()
                pending = not select.select([counter], [], [], 0)[0]
                assert (os.eventfd_read(counter), completions(1)) == (1, [7, 0])
                return pending
            print(any(was_pending() for _ in range(100_000)))  # on tmpfs, Linux is often done at once
            submit_sync(), libc.syscall(207, context)
            print(select.select([counter], [], [], 0)[0] == [counter])
        """)
        native = subprocess.check_output([sys.executable, "-c", PRELUDE + source], cwd=self.directory, text=True)
        self.assertEqual(native.splitlines(), ["True", "True"])
        self.assertEqual(self.simulate(source, disk={"latency": "1ms"}).lines(), ["True", "True"])

    def test_a_sync_of_kernel_aio_takes_effect_with_its_completion(self):
        for waits, left in (0, "b'old'"), (1, "b'new'"):
            source = TOOLS + AIO_SYNC + f"print(os.read(file, 3)), submit_sync(), completions({waits}), print('saved')"
            run = self.simulate(source, files={"a": "old"}, disk={"latency": "5ms"},
                                faults=[{"when": {"log": "saved"}, "power_off": "n1", "for": "1s"}])
            self.assertEqual(run.lines()[:3], ["b'old'", "saved", left])

    def test_a_hanging_disk_holds_the_completions_but_not_the_caller(self):
        run = self.simulate(TOOLS + AIO_SYNC + textwrap.dedent("""
            time.sleep(2)
            began = time.monotonic()
            for _ in range(2000): submit_sync()
            print(round(time.monotonic() - began), select.select([counter], [], [], 1)[0])
            print(completions(1), round(time.monotonic() - began))
        """), faults=[{"at": "1s", "disk": {"node": "n1", "fault": "hang"}, "for": "4s"}])
        self.assertEqual(run.lines(), ["0 []", "[7, 0] 3"])

    def test_a_failed_sync_of_kernel_aio_is_told_in_its_completion(self):
        run = self.simulate(TOOLS + AIO_SYNC + "time.sleep(2), submit_sync(), print(completions(1))",
                            faults=[{"at": "1s", "disk": {"node": "n1", "fault": "io_error"}, "for": "4s"}])
        self.assertEqual(run.lines(), ["[7, -5]"])

    def test_each_node_has_its_own_system_v_objects(self):
        run = self.simulate(TOOLS + textwrap.dedent("""
            new = 0o3600
            made = memory, semaphore, queue = libc.shmget(7, 12345, new), libc.semget(7, 77, new), libc.msgget(7, new)
            print(min(made) >= 0)
            if memory >= 0:
                if os.fork() == 0:
                    libc.msgrcv(queue, message := ctypes.create_string_buffer(9), 1, 0, 0)
                    os._exit(libc.semop(semaphore, struct.pack("3h", 0, message.raw[8], 0), 1))
                time.sleep(0.1), libc.msgsnd(queue, struct.pack("qb", 1, 5), 1, 0)
                print(libc.semop(semaphore, struct.pack("3h", 0, -2, 0), 1), libc.semctl(semaphore, 0, 12))
        """), nodes=2, faults=[{"at": "2s", "crash": "n2", "for": "1s"}, {"at": "5s", "power_off": "n2", "for": "1s"}])
        self.assertEqual((run.lines(), run.lines("n2")), (["True", "0 3"], ["True", "0 3", "False", "True", "0 3"]))
        for kind, size in ("shm", "12345"), ("sem", "77"):
            with open(os.path.join("/proc/sysvipc", kind)) as left:
                self.assertNotIn(size, [line.split()[3] for line in left])

    def test_refused_and_unknown_calls_are_named(self):
        run = self.simulate(TOOLS + "libc.syscall(999), libc.syscall(425, 1, 0), os.chroot('.')", nodes=2, code=1)
        self.assertIn("had refused it chroot(), io_uring_setup()", run.details)
        self.assertRegex(run.warnings, r"^n1 makes the unknown system call 999[^\n]*; also on n2$")

    def test_an_untraced_child_is_refused_though_linux_allows_it(self):
        source = "child = libc.syscall(56, 0x800000, 0, 0, 0, 0) or os._exit(0)\nprint(child > 0, ctypes.get_errno())"
        self.assertEqual(subprocess.check_output([sys.executable, "-c", PRELUDE + TOOLS + source]), b"True 0\n")
        self.assertEqual(self.simulate(TOOLS + source).lines(), ["False 1"])

    def test_a_program_with_address_sanitizer_can_exit(self):
        subprocess.run(["g++", "-fsanitize=address", "-xc++", "-", "-o", self.directory / "ends"],
                       input=b"int main() {}", check=True)
        subprocess.run([self.directory / "ends"], check=True)
        self.assertEqual(self.simulate("print('up')", setup="./ends").lines(), ["up"])

    def test_a_warning_names_the_node_that_met_it_first(self):
        run = self.simulate(TOOLS + "time.sleep(4 - int(NAME[1])), libc.syscall(999)", nodes=2)
        self.assertRegex(run.warnings, r"first at 2\.\d+ s in python\S* on n2")

    def test_printing_the_calls_does_not_change_the_run(self):
        source = "for _ in range(9): threading.Thread(target=lambda: print(sh('cat missing'), time.time())).start()"
        file = self.write(TOOLS + source)
        text = self.call("run", file, "--calls", "n1")
        self.assertRegex(text, r'\n0\.\d{6} cat\[\d+\] openat\(AT_FDCWD, "missing", 0, 0\) = ENOENT\n')
        self.assertRegex(text, r"\[\d+/\d+\] read\(.*waits for input from pipe")
        self.assertIn(self.replay(file).result["digest"], text)
        self.assertIn("there is no node n7", self.call("run", file, "--calls", "n7", code=2))
