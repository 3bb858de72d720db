// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/history_finder.h"

#include <QTimer>

#include <algorithm>

namespace ringmaster {

HistoryFinder::HistoryFinder(const ClusterSnapshot& cluster, QObject* parent)
    : QObject(parent)
    , m_members(cluster.members)
    , m_partitioner(partitionerNamed(cluster.partitioner).value_or(Partitioner::Md5))
    , m_ring(cluster)
    , m_clients(cluster.members)
{}

void HistoryFinder::find(const Key& key, const QStringList& dots, ClientCallback<ClientKeyHistory> done,
                         IsUnfit isUnfit, Unreachable unreachable)
{
    const auto search = std::make_shared<Search>(
        Search{.key = key, .dots = dots, .done = std::move(done), .isUnfit = std::move(isUnfit)});
    const Slot slot = slotOf(positionOf(m_partitioner, key));
    const QList<int> primaries = m_ring.primaries(slot);
    QStringList silent; // They may be back by now.
    for (const int index : m_ring.walk(slot).mid(0, mostAsked)) {
        const MemberSnapshot& member = m_members.at(index);
        if (member.reachable && !m_silent.contains(member.name))
            search->members.append(member.name);
        else if (member.reachable || (primaries.contains(index) && unreachable == Unreachable::AreAskedLast))
            silent.append(member.name);
    }
    search->members += silent;
    QMetaObject::invokeMethod(
        this, [this, search] { askNext(search); }, Qt::QueuedConnection);
}

void HistoryFinder::askNext(const SearchPtr& search)
{
    constexpr std::chrono::seconds longestWait{1};
    if (search->members.isEmpty()) {
        if (search->unanswered > 0)
            return;
        search->hasEnded = true;
        return search->error ? search->done(std::unexpected(*search->error)) : search->done(search->best);
    }
    const QString member = search->members.takeFirst();
    auto* const overdue = new QTimer(this);
    overdue->setSingleShot(true);
    overdue->callOnTimeout(this, [this, search, member] {
        m_silent.insert(member);
        if (!search->hasEnded)
            askNext(search);
    });
    overdue->start(longestWait);
    ++search->unanswered;
    m_clients.of(member).history(search->key, this,
                                 [this, search, member, overdue](ClientResult<ClientKeyHistory> history) {
                                     delete overdue;
                                     --search->unanswered;
                                     if (history)
                                         m_silent.remove(member);
                                     if (!search->hasEnded)
                                         take(search, std::move(history));
                                 });
}

void HistoryFinder::take(const SearchPtr& search, ClientResult<ClientKeyHistory> history)
{
    if (!history) {
        search->error = history.error();
        return askNext(search);
    }
    if (search->isUnfit)
        history->versions.removeIf(search->isUnfit);
    const qsizetype found = std::ranges::count_if(
        history->versions, [&](const ClientVersion& version) { return search->dots.contains(version.dot); });
    if (found >= search->dots.size()) {
        search->hasEnded = true;
        return search->done(history);
    }
    if (found > search->dotsInBest) {
        search->best = *history;
        search->dotsInBest = found;
    }
    askNext(search);
}

} // namespace ringmaster
