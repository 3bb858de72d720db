#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Boots one test host. host_set.py runs this in new namespaces for the network and the mounts, and sets:
#   HOST, INIT (systemd or sshd), POLKIT and PASSWORD_ONLY (empty for no), LOWER (the Debian root), DISK, SET_FOLDER,
#   SWITCH (the network namespace with the bridges), LINKS (words of the form BRIDGE,MAC,ADDRESS[,ADDRESS...])
set -euo pipefail

connect() {
    local link bridge mac addresses address number=0
    ip link set lo up
    for link in $LINKS; do
        IFS=, read -r bridge mac addresses <<<"$link"
        ip link add "eth$number" address "$mac" type veth peer name "$HOST-$number" netns "$SWITCH"
        nsenter --net="$SWITCH" ip link set "$HOST-$number" master "$bridge" up
        for address in ${addresses//,/ }; do
            ip address add "$address/24" dev "eth$number"
        done
        ip link set "eth$number" up
        number=$((number + 1))
    done
}

# What the owner of a new server has set up. The working folder is the host's root.
install_once() {
    [ ! -e etc/ssh/ssh_host_ed25519_key ] || return 0
    echo "$HOST" >etc/hostname
    cp "$SET_FOLDER/hosts" etc/hosts
    tr -d - </proc/sys/kernel/random/uuid >etc/machine-id
    if [ -n "$PASSWORD_ONLY" ]; then
        echo "PubkeyAuthentication no" >etc/ssh/sshd_config.d/test.conf
    else
        echo "PasswordAuthentication no" >etc/ssh/sshd_config.d/test.conf
    fi
    echo "HostKey /etc/ssh/ssh_host_ed25519_key" >>etc/ssh/sshd_config.d/test.conf
    install -d -o 1000 -g 1000 -m 700 home/op/.ssh
    install -o 1000 -g 1000 -m 600 "$SET_FOLDER/id.pub" home/op/.ssh/authorized_keys
    [ -n "$POLKIT" ] || rm usr/share/dbus-1/system-services/org.freedesktop.PolicyKit1.service
    [ "$INIT" = systemd ] || rm usr/bin/{systemctl,loginctl,journalctl,systemd-*}
    install -m 600 "$SET_FOLDER/$HOST.key" etc/ssh/ssh_host_ed25519_key
}

# /sys and /proc/sys are read-only, as systemd expects of a container, so it leaves the kernel's settings alone.
mount_system() {
    mount -t proc proc proc
    mount --bind -o ro proc/sys proc/sys
    mount -t sysfs -o ro sysfs sys
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    mount -t tmpfs -o mode=755 tmpfs run
    mount -t tmpfs -o mode=755 tmpfs dev
    cp -a /dev/{null,zero,full,random,urandom,tty} dev
    mkdir dev/pts run/sshd
    mkdir -m 1777 dev/shm
    mount -t devpts -o newinstance,ptmxmode=666,gid=5,mode=620 devpts dev/pts
    ln -s pts/ptmx dev/ptmx
    ln -s /proc/self/fd dev/fd
    ln -s fd/0 dev/stdin
    ln -s fd/1 dev/stdout
    ln -s fd/2 dev/stderr
}

become_init() {
    # The shell reaps the orphans.
    local -a first=(/bin/bash -c 'trap "kill -TERM -1; exit" TERM; /usr/sbin/sshd -D -E /var/log/sshd.log & wait')
    [ "$INIT" = sshd ] || first=(/lib/systemd/systemd)
    mkdir -p "$DISK"/{upper,work,root}
    mount -t overlay -o "lowerdir=$LOWER,upperdir=$DISK/upper,workdir=$DISK/work" overlay "$DISK/root"
    cd "$DISK/root"
    install_once
    mount_system
    hostname "$HOST"
    pivot_root . mnt
    umount --lazy /mnt
    exec env -i container=test setpriv --bounding-set \
        -sys_module,-sys_time,-sys_rawio,-syslog,-audit_control,-audit_read,-mac_admin "${first[@]}"
}

umask 022
if [ $$ = 1 ]; then
    become_init
fi
connect
# A reboot ends process 1 of a namespace with SIGHUP, and a power-off with SIGINT.
until unshare --pid --uts --ipc --cgroup --mount --kill-child "$0"; do
    [ $? = 129 ] || exit 0
done
