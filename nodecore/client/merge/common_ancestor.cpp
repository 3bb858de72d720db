// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_ancestor.h"

#include "nodecore/client/node_client.h"

#include <algorithm>

namespace ringmaster {

namespace {

bool wasReadByAll(const ClientVersion& version, const QList<ClientVersion>& versions)
{
    return version.supersededMs && std::ranges::all_of(versions, [&](const ClientVersion& other) {
               return other.supersededMs || hadSeen(other, version);
           });
}

QList<int> readersAmong(const QList<ClientSibling>& siblings, const ClientVersion& read,
                        const QList<ClientVersion>& versions)
{
    QList<int> readers;
    for (int at = 0; at < siblings.size(); ++at) {
        const auto known = std::ranges::find(versions, siblings.at(at).dot, &ClientVersion::dot);
        if (known != versions.end() && hadSeen(*known, read))
            readers.append(at);
    }
    return readers;
}

} // namespace

const ClientVersion* commonAncestor(const QList<ClientVersion>& versions)
{
    const ClientVersion* latest = nullptr;
    for (const ClientVersion& version : versions) {
        if (wasReadByAll(version, versions) && (latest == nullptr || hadSeen(version, *latest)))
            latest = &version;
    }
    return latest;
}

QList<MergeFork> forksOf(const QList<ClientSibling>& siblings, const QList<ClientVersion>& versions)
{
    QList<ClientSibling> values = siblings;
    values.removeIf([](const ClientSibling& sibling) { return sibling.deleted; });
    QList<QList<int>> readers;
    for (const ClientVersion& version : versions)
        readers.append(readersAmong(values, version, versions));
    QList<MergeFork> forks;
    for (qsizetype at = 0; at < versions.size(); ++at) {
        const ClientVersion& version = versions.at(at);
        bool isFork = readers.at(at).size() > 1 && !version.deleted && !wasReadByAll(version, versions);
        for (qsizetype later = 0; isFork && later < versions.size(); ++later)
            isFork = readers.at(later) != readers.at(at) || !hadSeen(versions.at(later), version);
        if (isFork)
            forks.append({version.value, readers.at(at)});
    }
    return forks;
}

} // namespace ringmaster
