// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_details.h"

#include <algorithm>

namespace ringmaster {

namespace {

QStringList dotsOf(const ClientPlacement::Replica& replica)
{
    QStringList dots;
    for (const ClientSibling& sibling : *replica.siblings)
        dots.append(sibling.dot);
    dots.sort();
    return dots;
}

QString exceptionOf(const ClientPlacement::Replica& replica)
{
    if (!replica.siblings)
        return KeyDetails::tr("%1 is silent").arg(replica.node);
    return replica.siblings->isEmpty() ? KeyDetails::tr("%1 does not have it").arg(replica.node)
                                       : KeyDetails::tr("%1 differs").arg(replica.node);
}

} // namespace

KeyDetail detailOf(const ClientPlacement& placement)
{
    KeyDetail detail;
    detail.replicas = static_cast<int>(placement.replicas.size());
    QMap<QStringList, int> groups;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (replica.siblings)
            ++groups[dotsOf(replica)];
    }
    QStringList state;
    for (auto group = groups.cbegin(); group != groups.cend(); ++group) {
        // Between equal groups the one that holds something counts.
        if (group.value() > detail.agreeing || (group.value() == detail.agreeing && state.isEmpty())) {
            state = group.key();
            detail.agreeing = group.value();
        }
    }
    QStringList exceptions;
    bool isCounted = false;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (!replica.siblings || dotsOf(replica) != state) {
            exceptions.append(exceptionOf(replica));
            continue;
        }
        for (const ClientSibling& sibling : *replica.siblings) {
            if (isCounted || sibling.deleted)
                continue;
            ++detail.siblings;
            detail.bytes += sibling.bytes;
        }
        isCounted = true;
    }
    detail.exception = exceptions.join(QStringLiteral(", "));
    return detail;
}

KeyDetails::KeyDetails(KeyValuePort& port, QObject* parent)
    : QObject(parent)
    , m_port(port)
    , m_known(mostKept)
{}

void KeyDetails::want(const QList<QByteArray>& keys)
{
    m_wanted = keys;
    askNext();
}

void KeyDetails::refresh()
{
    m_fresh.clear(); // questions that wait for a slow node go on: begun anew each time, they would never end
    askNext();
}

void KeyDetails::askNext()
{
    for (const QByteArray& bytes : std::as_const(m_wanted)) {
        if (m_calls.size() >= mostAtOnce)
            return;
        const Result<Key> key = Key::fromBytes(bytes);
        if (!key || m_fresh.contains(bytes) || m_calls.contains(bytes))
            continue;
        m_calls[bytes] =
            m_port.placement(*key, [this, bytes](const ClientResult<ClientPlacement>& placement) {
                const auto call = m_calls.extract(bytes);
                call.mapped().release()->deleteLater(); // its callback is running
                // A placement that cannot be had stays unknown until refresh().
                m_fresh.insert(bytes);
                m_known.insert(bytes, new KeyDetail(placement ? detailOf(*placement) : KeyDetail()));
                Q_EMIT arrived(bytes);
                askNext();
            });
    }
}

} // namespace ringmaster
