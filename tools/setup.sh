#!/usr/bin/env bash
# Installs what is missing, configures and builds; tools/run and tools/test source it. Writes to stderr only.
# On its own: `tools/setup.sh [FOLDER]` builds the whole program in FOLDER (build/release).
set -euo pipefail

say() { printf '%s\n' "$*" >&2; }

# First, and in what bash 3 understands.
if [[ $(uname -s) != Linux ]]; then
  say "bellwether needs Linux, and this is $(uname -s). Use a Linux virtual machine, or open scenarios/playground.html."
  exit 2
fi

root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)

compiler=${CXX:-g++}  # may have several words, as "ccache g++"
read -ra compiler_words <<<"$compiler"

# Programs and headers. Two names of a header with | between them: either is enough.
needed_to_run=("$compiler" cmake ninja yaml-cpp/yaml.h nlohmann/json.hpp CLI/CLI.hpp zlib.h)
needed_by_all=("${needed_to_run[@]}" sqlite3.h gnutls/gnutls.h boost/asio.hpp benchmark/benchmark.h pcre2.h archive.h
  seccomp.h elfutils/libdwfl.h Zydis/Decoder.h simdjson.h 'catch2/catch.hpp|catch2/catch_all.hpp' openssl/ssl.h
  python3)

# package_of MANAGER NAME: the packages that contain a program or header. By default, a package has the program's name.
package_of() {
  local all apt dnf pacman
  case $2 in  # for apt-get, dnf and pacman
    g++) all=g++,gcc-c++,gcc ;;
    clang++) all=clang,clang,clang ;;
    clang++-*) all="clang-${2#*-} libclang-rt-${2#*-}-dev,clang${2#*-},clang${2#*-}" ;;
    ninja) all=ninja-build,ninja-build,ninja ;;
    python3) all=python3,python3,python ;;
    npm) all='nodejs npm,nodejs npm,nodejs npm' ;;
    locale-gen) all=locales,glibc-locale-source,glibc ;;
    ip) all=iproute2,iproute,iproute2 ;;
    ps) all=procps,procps-ng,procps-ng ;;
    man) all=man-db,man-db,man-db ;;
    dpkg-shlibdeps) all=dpkg-dev,dpkg-dev,dpkg ;;
    go) all=golang-go,golang,go ;;
    javac) all=default-jdk-headless,java-devel,jdk-openjdk ;;
    yaml-cpp/*) all=libyaml-cpp-dev,yaml-cpp-devel,yaml-cpp ;;
    nlohmann/*) all=nlohmann-json3-dev,json-devel,nlohmann-json ;;
    CLI/*) all=libcli11-dev,cli11-devel,cli11 ;;
    zlib.h) all=zlib1g-dev,zlib-devel,zlib ;;
    archive.h) all=libarchive-dev,libarchive-devel,libarchive ;;
    seccomp.h) all=libseccomp-dev,libseccomp-devel,libseccomp ;;
    elfutils/*) all=libdw-dev,elfutils-devel,libelf ;;
    Zydis/*) all=libzydis-dev,zydis-devel,zydis ;;
    simdjson.h) all=libsimdjson-dev,simdjson-devel,simdjson ;;
    pcre2.h) all=libpcre2-dev,pcre2-devel,pcre2 ;;
    sqlite3.h) all=libsqlite3-dev,sqlite-devel,sqlite ;;
    gnutls/*) all=libgnutls28-dev,gnutls-devel,gnutls ;;
    openssl/*) all=libssl-dev,openssl-devel,openssl ;;
    boost/*) all=libboost-dev,boost-devel,boost ;;
    benchmark/*) all=libbenchmark-dev,google-benchmark-devel,benchmark ;;
    catch2/*) all=catch2,catch2-devel,catch2 ;;
    *) all=$2,$2,$2 ;;
  esac
  IFS=, read -r apt dnf pacman <<<"$all"
  case $1 in
    apt-get) echo "$apt" ;;
    dnf) echo "$dnf" ;;
    pacman) echo "$pacman" ;;
  esac
}

is_header() { [[ $1 == *.h || $1 == *.hpp ]]; }

# Of a command with several words, each that is no flag. Some are where only root's PATH leads on Debian, such as locale-gen.
missing_programs() {
  local name names PATH=$PATH:/usr/sbin:/sbin
  read -ra names <<<"$*"
  for name in "${names[@]}"; do is_header "$name" || [[ $name == -* ]] || command -v "$name" >/dev/null || echo "$name"; done
}

# One call of the preprocessor asks for all of them. Without a compiler, all count as missing, so that one round is enough.
missing_headers() {
  local name headers=()
  for name in "$@"; do ! is_header "$name" || headers+=("$name"); done
  [[ ${#headers[@]} -gt 0 ]] || return 0
  [[ -z $(missing_programs "$compiler") ]] || { printf '%s\n' "${headers[@]}"; return; }
  for name in "${headers[@]}"; do
    printf '#if __has_include(<%s>)\n#else\nmissing "%s"\n#endif\n' "${name//|/>) || __has_include(<}" "$name"
  done | "${compiler_words[@]}" -std=c++20 -E -P -x c++ - | sed -n 's/^missing "\(.*\)"$/\1/p'
}

# Installs with apt-get; elsewhere it says what to install, and exits.
install() {
  [[ $# -gt 0 ]] || return 0
  local manager packages name as_root=()
  for manager in apt-get dnf pacman ''; do ! command -v "$manager" >/dev/null || break; done
  packages=($(for name in "$@"; do package_of "$manager" "$name"; done))
  case $manager in
    dnf) say "Please run this as root, then try again: dnf install ${packages[*]}"; exit 2 ;;
    pacman) say "Please run this as root, then try again: pacman -S --needed ${packages[*]}"; exit 2 ;;
    '') say "Please install these programs and C++ headers, then try again: $*"; exit 2 ;;
  esac
  if [[ $EUID -ne 0 ]]; then
    as_root=(sudo)
    if ! command -v sudo >/dev/null; then
      say "Please run this as root, then try again: apt-get update && apt-get install ${packages[*]}"
      exit 2
    fi
  fi
  say "Installing ${packages[*]} ..."
  "${as_root[@]}" apt-get -qq update >&2 || exit 2
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
    apt-get -qq install -y --no-install-recommends "${packages[@]}" >&2 || exit 2
}

# Installs those of the programs and headers that are not there yet, wherever they come from.
install_missing() {
  local missing
  mapfile -t missing < <(missing_programs "$@"; missing_headers "$@")
  install "${missing[@]}"
}

# download_sources FOLDER PACKAGE...: Debian's, by the machine's own mirrors; its settings for apt stay as they are.
download_sources() (
  state=$(mktemp -d)
  trap 'rm -rf "$state"' EXIT
  mkdir -p "$1" "$state/lists/partial"
  cd "$1"
  apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) main' 'Origin: Debian' | sort -u >"$state/sources.list"
  own=(-qq -o "Dir::Etc::SourceList=$state/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$state/lists"
    -o "Dir::Cache=$state" -o "APT::Sandbox::User=$(id -un)")
  apt-get "${own[@]}" update >&2 && apt-get "${own[@]}" source --download-only "${@:2}" >&2
)

# new_enough NAME FOUND NEEDED ADVICE: if not, says so. A version that is unknown passes.
new_enough() {
  [[ -z $2 ]] || printf '%s\n' "$3" "$2" | sort -CV || { say "bellwether needs $1 $3 or later, and found $2. $4"; return 1; }
}

# Those of the libraries are checked by CMake: tools/cmake/dependencies.cmake.
check_versions() {
  local cmake gcc clang suitable=true other='Install a newer one, and name it in CXX.'
  cmake=$(cmake --version | sed -n 's/^cmake version //p')
  read -r gcc clang < <("${compiler_words[@]}" -E -P -x c++ - <<<'__GNUC__ __clang_major__' | xargs)
  new_enough CMake "$cmake" 3.25 'Put a newer one first on the PATH: https://cmake.org/download' || suitable=false
  if [[ $clang == __clang_major__ ]]; then
    new_enough g++ "$gcc" 12 "$other" || suitable=false
  else
    new_enough clang "$clang" 16 "$other" || suitable=false
  fi
  $suitable || exit 2
}

# configure PRESET [-D...]: once. Flags that are there already stay.
configure() { [[ -f $root/build/$1/build.ninja ]] || configure_anew "$@"; }

# The same in any case; -B FOLDER: there, not in build/PRESET.
configure_anew() {
  local log flags=(${CI:+-DCMAKE_COMPILE_WARNING_AS_ERROR=ON})
  check_versions
  [[ $1 != release ]] || flags+=("-DCMAKE_CXX_COMPILER=$(IFS=';' && echo "${compiler_words[*]}")")
  log=$(cd "$root" && cmake --preset "$@" "${flags[@]}" 2>&1) || { say "$log"; exit 2; }
}

# Reads ninja's output. Of its steps, "[3/20] Building ...", a terminal shows only how many are done, on one line; a log
# gets a line every 30 seconds. All else, such as errors, is printed as it is.
show_progress() {
  local line text='' shown=0 begin=$SECONDS
  while IFS= read -r line; do
    if [[ $line == *'Re-checking globbed directories...' ]]; then
      continue
    elif [[ $line =~ ^\[([0-9]+)/([0-9]+)\] ]]; then
      text="building: ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]} steps done, $((SECONDS - begin)) s"
      if [[ -t 2 ]]; then
        printf '\r\033[K%s' "$text" >&2
      elif ((SECONDS - begin >= shown + 30)); then
        shown=$((SECONDS - begin))
        say "$text"
      fi
    elif [[ $line != 'ninja: no work to do.' && $line != '-- '* ]]; then
      [[ ! -t 2 || -z $text ]] || printf '\r\033[K' >&2
      say "$line"
    fi
  done
  [[ ! -t 2 || -z $text ]] || printf '\r\033[K' >&2
}

# build FOLDER [TARGET...]: all targets if none is named. Silent when nothing has changed.
build() {
  local folder=$1
  shift
  (
    ! command -v flock >/dev/null || flock 9  # else two commands that are called at once would build at once
    export CMAKE_BUILD_PARALLEL_LEVEL=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}  # Ninja's extra jobs would only take memory
    NINJA_STATUS='[%f/%t] ' cmake --build "$folder" ${1:+--target "$@"} 2>&1 | show_progress
  ) 9>"$folder/.lock"
}

# The same with all commands and the tests, which tools/run leaves out.
build_all() {
  local log
  if ! grep -qs '^ALL_COMMANDS:BOOL=ON' "$1/CMakeCache.txt"; then
    log=$(cmake -DALL_COMMANDS=ON "$1" 2>&1) || { say "$log"; exit 2; }
  fi
  build "$@"
}

# How long CPU_SECONDS of compiling take here.
about() { printf 'about %d s on %d cores' $(($1 / $(nproc) + 5)) "$(nproc)"; }

if [[ ${BASH_SOURCE[0]} == "$0" ]]; then
  folder=$(realpath -ms "${1:-$root/build/release}")
  install_missing "${needed_by_all[@]}"
  [[ -f $folder/build.ninja ]] || configure_anew release -B "$folder"
  seconds=500  # of one core; less after the first build
  [[ ! -f $folder/bellwether ]] || seconds=300
  say "Building all commands in $folder ($(about "$seconds")) ..."
  build_all "$folder" bellwether
fi
