// SPDX-License-Identifier: GPL-3.0-or-later
// The private folder of one SshShell: the sockets of its master connections, and the two scripts that ssh
// starts. Only the user can enter it. It is removed with this object, or when the process ends in any way.
#pragma once

#include "nodecore/io/os/child_process.h"

#include <QTemporaryDir>

#include <atomic>

namespace ringmaster {

// Thread-safe.
class SshFolder {
public:
    // Fails if ssh is not installed, or no temporary folder allows programs.
    [[nodiscard]] static Result<std::unique_ptr<SshFolder>> make();

    // Returns a new path in the folder. It is short enough for a socket, and needs no quotes.
    QString newPath();

    // ssh with these arguments, and with messages in English.
    ChildCommand command(const QStringList& arguments) const;
    // The same for a login. ssh and the ssh of a jump host send their questions to the AskpassPipes at
    // `pipes`. logOption: for the ssh of a jump host; may be empty.
    ChildCommand loginCommand(const QStringList& arguments, const QString& pipes,
                              const QString& logOption) const;

private:
    SshFolder(QString ssh, const QString& parent);
    bool writeScripts() const;

    QString m_ssh;
    QTemporaryDir m_folder;
    std::unique_ptr<ChildProcess> m_remover;
    std::atomic<int> m_paths = 0;
};

// Starts a process that runs a script for /bin/sh when this process ends, also by SIGKILL. Destroying the
// result cancels that. The script has `argument` as $1.
[[nodiscard]] Result<std::unique_ptr<ChildProcess>> runAfterThisProcess(const QString& script,
                                                                        const QString& argument);

} // namespace ringmaster
