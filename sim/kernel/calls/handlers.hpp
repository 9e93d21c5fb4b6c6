// The calls that are simulated for all programs: they wait, tell the time, give randomness or reach other threads.
// has_come() says whether a waiting call would return now.
#pragma once

#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/files/paths.hpp"

namespace tools::program {

// time_calls.cpp
Handler read_clock, read_time_of_day, read_seconds, read_processor_ticks, read_usage, sleep_for, sleep_by_clock,
    yield_processor, clock_resolution;
rusage usage_of(core::Duration used);

// timer_calls.cpp
Handler create_timer_file, set_timer_file, create_timer, set_posix_timer, read_timer, delete_timer, count_overruns,
    set_interval_timer, read_interval_timer, set_alarm;
void fire_timers(Machine& machine);  // those that are due

// file_calls.cpp
Handler read_file, read_file_at, write_file, read_socket, send_message, control_file, copy_between, close_between;
bool has_come(const Call& call, const FileWait& wait);

// poll_calls.cpp
Handler poll_files, select_files, wait_for_events;
bool has_come(const Call& call, const PollWait& wait);
bool has_come(const Call& call, const EpollWait& wait);

// path_calls.cpp
Handler change_names, set_times, make_node, look_up, read_link, open_file, read_status, sync_file;
// A runtime looks up thousands of files as it starts. So the host sees such calls only from when they can matter: when
// the process has learned its id, changes a file of its own or uses epoll, there is a FIFO, or the program has printed.
// The scheduler also watches all processes of a node that has a private copy.
bool must_watch_lookups(const Call& call);
// From now on the calls with kLookup stop the process. The present call is made again afterwards.
Handler watch_lookups;

// futex_calls.cpp
Handler use_futex;

// ipc_calls.cpp
Handler change_semaphores, control_semaphores, pass_message, pass_posix_message;
bool has_come(const Call& call, const IpcWait& wait);  // then the call has been made

// lock_calls.cpp
Handler lock_file, control_descriptor;

// process_calls.cpp
Handler own_id, parent_id, own_thread_id, note_end_word, end_thread, end_process, control_process;
// The argument is a process or a thread. False: it is none of this machine, and stays as it is.
bool translate_process(const Call& call, int argument);

// group_calls.cpp
Handler process_group, set_group, new_session;

// child_calls.cpp
Handler wait_for_process, wait_by_kind;
bool has_come(const Call& call, const ChildWait& wait);

// signal_calls.cpp
Handler signal_thread, signal_process, signal_by_descriptor, pause_thread, suspend_thread, take_signal;
bool has_come(const Call& call, const SignalWait& wait);

// machine_calls.cpp
Handler draw_random_bytes, usable_processors, own_processor, connect_socket, load_code;

}  // namespace tools::program
