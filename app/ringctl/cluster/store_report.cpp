// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/store_report.h"

#include "nodecore/api/words/store_words.h"
#include "nodecore/ring/reach/key_shares.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

StoreReport StoreReport::of(const Members& members)
{
    return {statsOf(members, store_word::path)};
}

QString StoreReport::clusterId() const
{
    return stores.isEmpty() ? QString() : stores.first().value(store_word::clusterId).toString();
}

QStringList StoreReport::nodesWithLoss() const
{
    QStringList nodes = stores.keys();
    nodes.removeIf(
        [this](const QString& node) { return stores[node].value(store_word::lostSlots).toInt() == 0; });
    return nodes;
}

bool StoreReport::awaitsAcceptance() const
{
    return std::any_of(stores.begin(), stores.end(), [](const QJsonObject& store) {
        return store.value(store_word::awaitsAcceptance).toBool();
    });
}

QStringList StoreReport::lossLines() const
{
    const QStringList nodes = nodesWithLoss();
    if (nodes.isEmpty())
        return {};
    int most = 0;
    for (const QJsonObject& store : stores)
        most = std::max(most, store.value(store_word::lostSlots).toInt());
    const QString share =
        (most < slotCount && nodes.size() > 1 ? u"at least "_s : QString()) + shareOfKeys(most);
    if (awaitsAcceptance())
        return {u"DATA LOSS, reported by %1: every replica of %2 has lost its data folder. Reads of such a "
                u"key fail "
                u"if they find no value."_s.arg(nodes.join(u", "_s), share)};
    return {u"POSSIBLE DATA LOSS, reported by %1: for %2, as many replicas as acknowledge a write have lost "
            u"data at "
            u"the same time. Writes that only they held are gone."_s.arg(nodes.join(u", "_s), share)};
}

QStringList StoreReport::lines() const
{
    QStringList lines = lossLines();
    if (!lines.isEmpty())
        lines += u"If the right data folders still exist, start the nodes with them. Otherwise run \"ringctl "
                 u"cluster "
                 u"accept-loss\", and then restore a backup if there is one."_s;
    for (auto store = stores.begin(); store != stores.end(); ++store) {
        for (const QJsonValue folder : store->value(store_word::setAside).toArray())
            lines += u"WARNING: %1 has set data aside, in %2. \"ringctl cluster merge %1\" merges it back; "
                     u"if it is "
                     u"not needed, delete that folder."_s.arg(store.key(),
                                                              folder[store_word::folderPath].toString());
    }
    return lines;
}

void StoreReport::addTo(QJsonObject& member, const QString& node) const
{
    if (stores.contains(node))
        member.insert("store"_L1, stores[node]);
}

} // namespace ringmaster::ctl
