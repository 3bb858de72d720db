// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/tunnels.h"

#include "nodecore/io/httpclient/node_request.h"

#include <QHash>

#include <mutex>

namespace ringmaster::tunnels {

namespace {

struct Table {
    std::mutex mutex;                  // guards the rest
    QHash<QUrl, QList<quint16>> ports; // by origin; no list is empty
};

Table& table()
{
    // Never destroyed: the owner of a tunnel may be a static object too.
    static auto* const all = new Table;
    return *all;
}

} // namespace

void add(const QUrl& node, quint16 port)
{
    const std::scoped_lock lock(table().mutex);
    table().ports[originOf(node)].append(port);
}

void remove(const QUrl& node, quint16 port)
{
    const std::scoped_lock lock(table().mutex);
    QList<quint16>& ports = table().ports[originOf(node)];
    ports.removeOne(port);
    if (ports.isEmpty())
        table().ports.remove(originOf(node));
}

std::optional<quint16> portFor(const QUrl& node)
{
    const std::scoped_lock lock(table().mutex);
    const QList<quint16> ports = table().ports.value(originOf(node));
    return ports.isEmpty() ? std::nullopt : std::optional(ports.last());
}

} // namespace ringmaster::tunnels
