// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_ancestor.h"

#include "nodecore/client/node_client.h"
#include "nodecore/client/undo.h"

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

const ClientVersion* latestReadByAll(const QList<ClientVersion>& versions)
{
    const ClientVersion* latest = nullptr;
    for (const ClientVersion& version : versions) {
        if (wasReadByAll(version, versions) && (latest == nullptr || hadSeen(version, *latest)))
            latest = &version;
    }
    return latest;
}

// Gives each sibling the past of the original with its content. Returns nothing unless they pair up.
std::optional<QList<ClientVersion>> withPastsOf(QList<ClientVersion> originals, QList<ClientVersion> versions)
{
    for (ClientVersion& sibling : versions) {
        if (sibling.supersededMs)
            continue;
        const auto original = std::ranges::find_if(originals, [&](const ClientVersion& each) {
            return each.deleted == sibling.deleted && each.value == sibling.value;
        });
        if (original == originals.end())
            return std::nullopt;
        sibling.seen = original->seen;
        originals.erase(original);
    }
    return originals.isEmpty() ? std::optional(versions) : std::nullopt;
}

// The undo of a merge writes the siblings anew, all but one without a context. They still descend from what
// their first writers had read.
QList<ClientVersion> withFirstPasts(const QList<ClientVersion>& versions)
{
    const auto isNew = [&](const ClientVersion& version) {
        return !version.supersededMs &&
               std::ranges::count(versions, version.value, &ClientVersion::value) < 2;
    };
    if (latestReadByAll(versions) != nullptr || std::ranges::any_of(versions, isNew))
        return versions;
    for (const ClientVersion& merge : versions) {
        const QList<ClientVersion> originals = parentsOf(merge, versions);
        const auto restored = originals.size() > 1 ? withPastsOf(originals, versions) : std::nullopt;
        if (restored && latestReadByAll(*restored) != nullptr)
            return *restored;
    }
    return versions;
}

} // namespace

const ClientVersion* commonAncestor(const QList<ClientVersion>& versions)
{
    const QList<ClientVersion> first = withFirstPasts(versions);
    const ClientVersion* ancestor = latestReadByAll(first);
    return ancestor == nullptr ? nullptr : &versions.at(ancestor - first.constData());
}

QList<MergeFork> forksOf(const QList<ClientSibling>& siblings, const QList<ClientVersion>& history)
{
    const QList<ClientVersion> versions = withFirstPasts(history);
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
