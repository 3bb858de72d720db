// SPDX-License-Identifier: GPL-3.0-or-later
// A complete node with real sockets in the test process, with a store in memory and free ports.
#pragma once

#include "nodecore/server/host/node_host.h"
#include "tests/support/memory_store.h"

#include <QTest>

#include <functional>
#include <memory>

namespace ringmaster {

class HostedNode final : private Log {
public:
    // prepare: may change the options and fill the store before the node is created.
    explicit HostedNode(const QString& name, const QList<QString>& join = {},
                        const std::function<void(NodeHostOptions&, MemoryStore&)>& prepare = {})
    {
        NodeHostOptions options;
        options.node.name = name;
        options.node.cluster = QStringLiteral("test");
        options.node.httpAddress = QStringLiteral("127.0.0.1:0");
        options.node.peerAddress = QStringLiteral("127.0.0.1:0");
        options.node.join = join;
        if (prepare)
            prepare(options, store);
        auto made = NodeHost::create(std::move(options), store, *this);
        if (!made)
            qFatal("%s", qPrintable(made.error().message));
        host = std::move(*made);
        host->start();
    }

    Node& node() { return host->node(); }
    quint16 httpPort() const { return host->httpAddress().section(QLatin1Char(':'), -1).toUShort(); }
    // The number of log lines that contain words.
    qsizetype logged(const QString& words) const { return log.filter(words).size(); }

    MemoryStore store{MemoryStore::Commit::AtOnce};
    QStringList log;
    std::unique_ptr<NodeHost> host;

private:
    void write(const LogEntry& entry) override { log += lineOf(entry); }
};

} // namespace ringmaster
