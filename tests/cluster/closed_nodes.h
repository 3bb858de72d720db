// SPDX-License-Identifier: GPL-3.0-or-later
// Real nodes with TLS and users, set up with ringctl as a person would do it.
#pragma once

#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/cluster/test_network.h"

#include <QTemporaryDir>
#include <QUrl>

#include <map>

namespace ringmaster {

class ClosedNodes {
public:
    // network: must outlive the nodes.
    explicit ClosedNodes(const TestNetwork& network)
        : m_network(network)
    {
        for (const char* name :
             {"RINGCTL_CA", "RINGCTL_CERT", "RINGCTL_KEY", "RINGCTL_TOKEN", "RINGCTL_PASSWORD"})
            qunsetenv(name);
        pki(QStringLiteral("init"));
    }

    QString file(const QString& name) const { return m_folder.filePath(name); }
    QString authority() const { return file(QStringLiteral("ca.crt")); }
    RingnodeProcess& node(int number) { return *m_nodes.at(number); }
    QString url(int number = 1) const { return QStringLiteral("https://") + m_http.at(number); }

    RingctlResult pki(const QString& command, const QStringList& more = {}) const
    {
        return ringctl(QStringList{QStringLiteral("pki"), command, m_folder.path()} + more);
    }
    // Runs ringctl with the authority and no proof.
    RingctlResult asStranger(const QStringList& arguments, const QByteArray& input = {}) const
    {
        return ringctl(QStringList{QStringLiteral("--ca"), authority()} + arguments, input, url());
    }
    RingctlResult asRoot(const QStringList& arguments, const QByteArray& input = {}) const
    {
        return asStranger(QStringList{QStringLiteral("--cert"), file(QStringLiteral("root.crt"))} + arguments,
                          input);
    }
    [[nodiscard]] bool addUser(const QString& name, const QString& role, const QByteArray& password) const
    {
        return asRoot({QStringLiteral("user"), QStringLiteral("add"), name, QStringLiteral("--role"), role,
                       QStringLiteral("--password-file"), QStringLiteral("-")},
                      password + '\n')
                   .exitCode == 0;
    }

    // Starts n<number> with a certificate for so many days; all but the first join n1. A node that ran before
    // keeps its addresses.
    [[nodiscard]] bool launch(int number, const QStringList& more = {}, int days = 100)
    {
        using namespace Qt::StringLiterals;
        const QString name = u"n%1"_s.arg(number);
        const QString host = m_network.address(number);
        if (!m_http.contains(number))
            pki(u"issue"_s, {u"--node"_s, name, u"--host"_s, host, u"--days"_s, QString::number(days)});
        QStringList arguments{u"--name"_s,     name,
                              u"--data"_s,     file(name + u"-data"_s),
                              u"--http"_s,     m_http.try_emplace(number, host + u":0"_s).first->second,
                              u"--peer"_s,     m_peer.try_emplace(number, host + u":0"_s).first->second,
                              u"--tls-cert"_s, file(name + u".crt"_s),
                              u"--tls-key"_s,  file(name + u".key"_s),
                              u"--tls-ca"_s,   authority()};
        if (number > 1)
            arguments += {u"--join"_s, m_peer.at(1)};
        return m_network.onHost(
            number, [&] { m_nodes[number] = std::make_unique<RingnodeProcess>(arguments + more); });
    }
    // The same, and waits until the node has written this to its log.
    [[nodiscard]] bool start(int number, const QStringList& more = {}, int days = 100,
                             const QString& awaited = QStringLiteral(" serving "))
    {
        if (!launch(number, more, days))
            return false;
        if (!node(number).waitForLog(awaited)) {
            qWarning("%s", qPrintable(node(number).log()));
            return false;
        }
        m_http[number] = node(number).listening(QStringLiteral("http"));
        m_peer[number] = node(number).listening(QStringLiteral("peer"));
        return true;
    }

private:
    const TestNetwork& m_network;
    QTemporaryDir m_folder;
    std::map<int, std::unique_ptr<RingnodeProcess>> m_nodes;
    std::map<int, QString> m_http; // host:port
    std::map<int, QString> m_peer;
};

} // namespace ringmaster
