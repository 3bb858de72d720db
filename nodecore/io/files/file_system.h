// SPDX-License-Identifier: GPL-3.0-or-later
// Kinds of file systems.
#pragma once

#include <QByteArrayList>

namespace ringmaster {

// type: as in the table of mounts. A folder that a virtual machine shares with its host counts too.
inline bool isNetworkFileSystem(const QByteArray& type)
{
    static const QByteArrayList types =
        QByteArray("nfs nfs4 cifs smb3 smbfs afs ceph ceph-fuse glusterfs lustre gpfs beegfs 9p virtiofs "
                   "vboxsf sshfs s3fs gcsfuse rclone juicefs")
            .split(' ');
    return types.contains(type.startsWith("fuse.") ? type.sliced(5) : type);
}

} // namespace ringmaster
