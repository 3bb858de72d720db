# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# A minimal Debian in a folder, and its systemd booted in namespaces of its own. Needs root. Source this file from bash.
#
# Run it in a mount namespace of its own. The only trace on the machine is one new control group, which halt removes.

boot_pid="" init_pid="" boot_cgroup=""

# The sources from which this machine installs Debian's packages.
debian_sources() {
    # shellcheck disable=SC2016
    apt-get indextargets --format 'deb $(REPO_URI) $(RELEASE) $(COMPONENT)' 'Origin: Debian' 'Identifier: Packages' | sort -u
}

# make_root FOLDER: installs apt and systemd there, unless an earlier call has done so.
make_root() {
    [ ! -d "$1" ] || return 0
    rm -rf --one-file-system "$1.new"
    # shellcheck source=/dev/null
    debian_sources | mmdebstrap --quiet --mode=root --variant=apt --include=systemd \
        --dpkgopt=force-unsafe-io --skip=cleanup/apt/lists \
        --aptopt="$(apt-config dump | grep -E '^Acquire::(https?::|Check-)' || echo '// no options')" \
        "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$1.new" -
    echo clean >"$1.new/etc/hostname"
    mv "$1.new" "$1"
}

# download ROOT PACKAGE...: fetches what installing the packages needs. The booted system has no network.
download() {
    local -a apt=(chroot "$1" apt-get -qq)
    shift
    local -a fetch=("${apt[@]}" install --download-only --no-install-recommends "$@")
    "${fetch[@]}" || { "${apt[@]}" update && "${fetch[@]}"; }
}

cgroup2_mount() { findmnt --noheadings --first-only --types cgroup2 --output TARGET; }

can_boot() { [ -w "$(cgroup2_mount)" ] && unshare --mount --pid --net --uts --ipc --cgroup --fork true; }

# become_systemd ROOT: runs as process 1 of the new namespaces. /sys and /proc/sys are read-only, as systemd expects
# of a container, so it leaves the kernel's settings and devices alone.
become_systemd() {
    set -e
    mount --bind "$1" "$1"
    cd "$1"
    mount -t proc proc proc
    mount --bind -o ro proc/sys proc/sys
    mount -t sysfs -o ro sysfs sys
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    mount -t tmpfs -o mode=755 tmpfs dev
    cp -a /dev/{null,zero,full,random,urandom,tty} dev
    mkdir dev/pts
    mount -t devpts -o newinstance devpts dev/pts
    ln -s pts/ptmx dev/ptmx
    pivot_root . mnt
    umount --lazy /mnt
    exec env -i container=test setpriv --bounding-set \
        -sys_module,-sys_time,-sys_rawio,-syslog,-audit_control,-audit_read,-mac_admin /lib/systemd/systemd
}

# boot ROOT: starts systemd and waits until it has booted.
boot() {
    boot_cgroup="$(cgroup2_mount)$(sed -n 's/^0:://p' /proc/self/cgroup)/ringmaster-test-$$"
    mkdir "$boot_cgroup"
    (
        echo "$BASHPID" >"$boot_cgroup/cgroup.procs"
        exec setpriv --pdeathsig KILL unshare --mount --pid --net --uts --ipc --cgroup --kill-child \
            bash -c "$(declare -f become_systemd); become_systemd \"\$1\"" bash "$1"
    ) </dev/null &
    boot_pid=$!
    eventually has_booted
}

has_booted() {
    init_pid=$(pgrep --parent "$boot_pid" --exact systemd) && inside systemctl is-active multi-user.target
}

# inside COMMAND...: runs the command in the booted system.
inside() {
    nsenter --target "$init_pid" --mount --pid --net --uts --ipc \
        env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"
}

# unshare takes process 1 with it, and that ends all processes of its namespace.
halt() {
    [ -n "$boot_pid" ] || return 0
    kill -KILL "$boot_pid" 2>/dev/null || true
    wait "$boot_pid" 2>/dev/null || true
    eventually find "$boot_cgroup" -depth -type d -delete
}

# eventually COMMAND...: repeats the command until it succeeds. After two minutes, prints its last output and fails.
eventually() {
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        if ((SECONDS > deadline)); then
            "$@"
            return
        fi
        sleep 0.3
    done
}
