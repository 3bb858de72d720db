// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of real nodes on the servers of a LocalShell, and a laptop that runs jobs on it.
#pragma once

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/job_run.h"
#include "nodecore/admin/servers/server_agent.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/client/member_calls.h"
#include "tests/support/answer_to.h"
#include "tests/support/local_shell.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QTest>

namespace ringmaster {

using namespace Qt::StringLiterals;

class ServerCluster {
public:
    ServerCluster() { qputenv("XDG_DATA_HOME", QFile::encodeName(m_laptop.filePath(u"data"_s))); }

    QString path(const QString& name) const { return m_laptop.filePath(name); }
    QString folder() const { return path(u"shop"_s); }
    QString pathOn(const QString& server, const QString& name = {}) const
    {
        return shell->homeOf(server) + u"/ringmaster/shop/"_s + name;
    }
    ClusterRecord record() const { return ClusterRecord::read(folder()).value_or(ClusterRecord()); }

    // A small bundle whose programs call those of this build. first: lines of sh that its ringnode runs
    // first.
    QString bundle(const QString& version, const QString& first = {}) const
    {
        const QDir files(path(u"bundle-"_s + version));
        if (files.exists())
            return files.path() + u".tar.gz"_s;
        files.mkpath(u"bin"_s);
        for (const char* program : {"ringnode", "ringctl"})
            write(files.filePath(u"bin/"_s + QLatin1StringView(program)),
                  u"#!/bin/sh\n%1\nexec %2 \"$@\"\n"_s.arg(qstrcmp(program, "ringnode") == 0 ? first
                                                                                             : QString(),
                                                           shellQuoted(programPath(program))));
        write(files.filePath(u"bundle.txt"_s),
              u"version %1\narchitecture %2\n"_s.arg(version, m_architecture));
        QProcess::execute(u"tar"_s, {u"-C"_s, files.path(), u"-czf"_s, files.path() + u".tar.gz"_s,
                                     u"bin/ringnode"_s, u"bin/ringctl"_s, u"bundle.txt"_s});
        return files.path() + u".tar.gz"_s;
    }

    JobRequest creation(const QStringList& servers = {u"db1"_s, u"db2"_s, u"db3"_s}) const
    {
        return {.kind = JobKind::Create,
                .cluster = u"shop"_s,
                .servers = servers,
                .httpPort = m_port,
                .peerPort = m_port - 100,
                .bundles = {bundle(u"1.0.0"_s)}};
    }

    // Returns the problem; empty if the job is done.
    QString run(const JobRequest& request, const QString& otherFolder = {})
    {
        JobRun job(otherFolder.isEmpty() ? folder() : otherFolder, request, shell);
        job.setWaits(waits);
        job.start();
        if (!QTest::qWaitFor([&job] { return !job.isBusy(); }, patienceMs))
            return u"The job does not end."_s;
        lastPlan = job.plan();
        return job.problem().message;
    }

    // These act as those of LocalShell, and return when no other node reaches the server's nodes.
    [[nodiscard]] bool lose(const QString& server) const
    {
        shell->lose(server);
        return QTest::qWaitFor([&] { return !isReached(server); }, patienceMs);
    }
    [[nodiscard]] bool wipe(const QString& server) const
    {
        shell->wipe(server);
        return QTest::qWaitFor([&] { return !isReached(server); }, patienceMs);
    }

    ServerAgent agentOf(const QString& node) const
    {
        return ServerAgent::of(*shell, record(), record().node(node)->server);
    }
    ProcessStatus processOf(const QString& node) const
    {
        return agentOf(node).look(0).processOf(node, record().id);
    }
    QByteArray commandLineOf(const QString& node) const
    {
        return contentOf(u"/proc/%1/cmdline"_s.arg(processOf(node).pid));
    }

    // Calls start(client, context, callback) for a client with these files, and returns the answer.
    // url: of the only node to ask.
    template <class T, class Start>
    ClientResult<T> ask(const CredentialFiles& files, Start start, const QUrl& url = {}) const
    {
        NodeClient client(url.isEmpty() ? record().urls() : QList<QUrl>{url});
        client.setCredentials(Credentials::load(files).value_or(Credentials::anonymous()));
        return answerTo<T>([&](QObject* context, auto done) { start(client, context, done); });
    }
    // The names of the members that are READY and reachable; empty if the cluster refuses these files.
    QStringList ready(const std::optional<CredentialFiles>& files = {}) const
    {
        QStringList names;
        for (const MemberSnapshot& member :
             ask<ClusterSnapshot>(files.value_or(loginFilesIn(folder())), askForMembers)
                 .value_or(ClusterSnapshot())
                 .members) {
            if (member.state == MemberState::Ready && member.reachable)
                names.append(member.name);
        }
        return names;
    }

    // All files below the server's home.
    QStringList filesOn(const QString& server) const
    {
        const QDir home(shell->homeOf(server));
        QStringList files;
        for (QDirIterator all(home.path(),
                              QDir::AllEntries | QDir::System | QDir::Hidden | QDir::NoDotAndDotDot,
                              QDirIterator::Subdirectories);
             all.hasNext();)
            files.append(home.relativeFilePath(all.next()));
        files.sort();
        return files;
    }

    static void write(const QString& file, const QString& text)
    {
        QDir().mkpath(QFileInfo(file).path());
        QFile opened(file);
        if (opened.open(QIODevice::WriteOnly))
            opened.write(text.toUtf8());
        opened.setPermissions(opened.permissions() | QFile::ExeOwner);
    }

    const std::shared_ptr<LocalShell> shell = std::make_shared<LocalShell>();
    JobWaits waits;
    JobPlan lastPlan;

private:
    bool isReached(const QString& server) const
    {
        const ClusterRecord now = record();
        for (const QUrl& url : now.urls()) {
            const ClusterSnapshot view =
                ask<ClusterSnapshot>(loginFilesIn(folder()), askForMembers, url).value_or(ClusterSnapshot());
            for (const NodeRecord& node : now.nodesOn(server)) {
                if (const MemberSnapshot* member = findMember(view.members, node.name);
                    member && member->reachable)
                    return true;
            }
        }
        return false;
    }

    QTemporaryDir m_laptop;
    const int m_port = freePorts(1).value(0); // the servers have addresses of their own
    const QString m_architecture =
        shell->run({.server = u"db1"_s, .script = u"uname -m"_s}).value_or(QString()).trimmed();
};

} // namespace ringmaster

#define VERIFY_DONE(problem) QCOMPARE(problem, QString())
#define VERIFY_SAYS(text, part)                                                                              \
    do {                                                                                                     \
        const QString saidText = (text);                                                                     \
        QVERIFY2(saidText.contains(part), qPrintable(saidText));                                             \
    } while (false)
