// SPDX-License-Identifier: GPL-3.0-or-later
// Calls the functions of scripts/ on one server, for one cluster. Nothing is installed for that: each call
// carries the scripts. Calls block. A value, which may be copied to another thread.
#pragma once

#include "nodecore/admin/servers/server_findings.h"
#include "nodecore/admin/servers/server_shell.h"

namespace ringmaster {

struct ServerAgent {
    ServerShell* shell = nullptr;
    QString server;  // as the record names it
    QString sshName; // as this machine names it
    QString folder;  // absolute, or below the account's home
    QString clusterId = {};
    QStringList members = {}; // the server's nodes that are on the ring, whose files a look checks
    QString lockOwner = {};   // of a job, whose changes fail while another job holds the server; else empty
    qint64 revision = 0;      // of that job's record; its changes also fail if the server has a later one
    std::stop_token stop = {};
    bool isPoll = false; // see ShellCall

    // REQUIRES: the record has a node on the server, which may be retired or a former place.
    static ServerAgent of(ServerShell& shell, const ClusterRecord& record, const QString& server,
                          std::stop_token stop = {});

    static QStringList membersOn(const ClusterRecord& record, const QString& server);

    // words: a function and its arguments. `how` has the files and the timeout. A failure of the function is
    // a Conflict that names the server.
    [[nodiscard]] Result<ToldFacts> ask(const QStringList& words, ShellCall how = {}) const;
    [[nodiscard]] Result<void> call(const QStringList& words, ShellCall how = {}) const;

    // A server that does not answer is a finding too. known: the revision of the caller's record.
    ServerFindings look(qint64 known) const;
    // program: the ringnode to look for.
    ServerFindings examine(const QString& program) const;

    [[nodiscard]] Result<void> act(const QString& node, NodeAct act) const;
    [[nodiscard]] Result<QStringList> readLog(const QString& node, int lines) const;
    // Writes the server's copy of the record, what the next start of each of these nodes uses, and the
    // server's part in the schedule of backups.
    [[nodiscard]] Result<void> put(const ClusterRecord& record, const QList<NodeRecord>& nodes) const;

    static constexpr int maxLogLines = 10'000;
    // Longer than scripts/control.sh waits for a node to stop and to start.
    static constexpr std::chrono::seconds nodeActTimeout{150};
};

// Calls work(0) to work(count - 1) on threads of their own, and returns when all have returned.
void inParallel(qsizetype count, const std::function<void(qsizetype)>& work);

} // namespace ringmaster
