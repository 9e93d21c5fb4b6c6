// A preloaded library that makes calls fail which the simulated disk lets succeed, such as an overwrite or a rename.
// FAIL="KIND PATTERN ERRNO FROM UNTIL": the calls of this kind on matching paths fail between these Unix times, in
// microseconds. Until then, a run is the same as without a failure.
// It also reports each `close` of a written file, since a trace has no record for that.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&(name)))dlsym(RTLD_NEXT, #name))

static char failing_kind[16], pattern[256];
static int error;
static long long from, until;

__attribute__((constructor)) static void read_setting(void) {
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the test itself writes these numbers
  sscanf(getenv("FAIL"), "%15s %255s %d %lld %lld", failing_kind, pattern, &error, &from, &until);
}

static bool is_due(const char* kind) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  const long long time = now.tv_sec * 1000000LL + now.tv_nsec / 1000;
  return from <= time && time < until && strcmp(kind, failing_kind) == 0;
}

static bool strikes(const char* path) {
  if (fnmatch(pattern, path, 0) != 0) return false;
  dprintf(2, "a call fails\n");
  errno = error;
  return true;
}

static bool fails(const char* kind, const char* path) {
  return is_due(kind) && strikes(path);
}

// Empty unless it is open for writing.
static const char* written_path(int file) {
  static __thread char path[PATH_MAX];
  char link[32];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  const ssize_t size = (fcntl(file, F_GETFL) & O_ACCMODE) == O_RDONLY ? 0 : readlink(link, path, sizeof path - 1);
  path[size < 0 ? 0 : size] = '\0';
  return path;
}

static bool fails_at(const char* kind, int file) {
  return is_due(kind) && strikes(written_path(file));
}

// A disk that fills up takes a part of a write, and refuses the next one. Returns the size to write, or -1.
static ssize_t size_to_write(int file, size_t size) {
  static bool took_a_part;
  if (!fails_at("write", file)) return size;
  if (error != ENOSPC || took_a_part) return -1;
  took_a_part = true;
  return (size + 1) / 2;
}

ssize_t write(int file, const void* bytes, size_t size) {
  const ssize_t part = size_to_write(file, size);
  return part < 0 ? -1 : REAL(write)(file, bytes, part);
}

ssize_t pwrite(int file, const void* bytes, size_t size, off_t offset) {
  const ssize_t part = size_to_write(file, size);
  return part < 0 ? -1 : REAL(pwrite)(file, bytes, part, offset);
}

ssize_t writev(int file, const struct iovec* parts, int count) {
  return fails_at("write", file) ? -1 : REAL(writev)(file, parts, count);
}

int open(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = va_arg(rest, mode_t);
  va_end(rest);
  return (flags & O_CREAT) != 0 && fails("create", path) ? -1 : REAL(open)(path, flags, mode);
}

FILE* fopen(const char* path, const char* mode) {
  return mode[0] != 'r' && fails("create", path) ? NULL : REAL(fopen)(path, mode);
}

int mkdir(const char* path, mode_t mode) {
  return fails("create", path) ? -1 : REAL(mkdir)(path, mode);
}

int ftruncate(int file, off_t size) {
  return fails_at("truncate", file) ? -1 : REAL(ftruncate)(file, size);
}

int rename(const char* old_path, const char* path) {
  return fails("rename", path) ? -1 : REAL(rename)(old_path, path);
}

int unlink(const char* path) {
  return fails("remove", path) ? -1 : REAL(unlink)(path);
}

int remove(const char* path) {
  return fails("remove", path) ? -1 : REAL(remove)(path);
}

// The file is closed in any case.
int close(int file) {
  const char* const name = strstr(written_path(file), "/data/");
  if (name != NULL) dprintf(2, "closes %s\n", name + 1);
  if (!fails_at("close", file)) return REAL(close)(file);
  REAL(close)(file);
  errno = error;
  return -1;
}

ssize_t pwrite64(int, const void*, size_t, off64_t) __attribute__((alias("pwrite")));
int open64(const char*, int, ...) __attribute__((alias("open")));
FILE* fopen64(const char*, const char*) __attribute__((alias("fopen")));
int ftruncate64(int, off64_t) __attribute__((alias("ftruncate")));
