# shellcheck shell=bash
# Makes a bare Debian (debootstrap) in $bare, for the script that sources this: Debian 12, unless that script has set
# $suite. Needs root and a mirror, which MIRROR may name.
# Exit code 77: not root, or not Debian 12.
# shellcheck source=tools/setup.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../tools/setup.sh"
trap 'say "$0:$LINENO: failed: $BASH_COMMAND"' ERR

if [[ $EUID -ne 0 ]] || ! grep -qx VERSION_CODENAME=bookworm /etc/os-release || ! unshare --mount true; then
  say "skipped: it needs Debian 12, and root with the right to mount"
  exit 77
fi

install_missing debootstrap
bare=$(mktemp -d /var/tmp/bellwether-install-XXXXXX)  # /tmp is often small, or allows no device files
trap 'rm -rf --one-file-system "$bare"' EXIT
chmod 755 "$bare"

# Its mounts and processes end with the command.
inside() {
  # shellcheck disable=SC2016  # the inner shell expands these
  unshare --mount --pid --kill-child sh -ec 'mount --bind "$0" "$0"; mount -t proc proc "$0/proc"; mount --rbind /dev "$0/dev"
    exec chroot "$0" "$@"' "$bare" env -i HOME=/root PATH=/usr/sbin:/usr/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
    ${http_proxy:+"http_proxy=$http_proxy"} bash -o pipefail -ec "$1"
}
apt_inside() { inside "apt-get -qq -y --no-install-recommends $*" >/dev/null; }

mkdir -p "$bare/etc/dpkg/dpkg.cfg.d"
echo force-unsafe-io >"$bare/etc/dpkg/dpkg.cfg.d/no-sync"
debootstrap --variant=minbase "${suite:-bookworm}" "$bare" ${MIRROR:+"$MIRROR"} | tail -n 3
# The host's own setting, if it has one: the lists of unstable expire after a week, and its mirror may be a snapshot.
apt-config dump Acquire::Check-Valid-Until >"$bare/etc/apt/apt.conf.d/as-on-the-host"
apt_inside update
