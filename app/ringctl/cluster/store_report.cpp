// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/store_report.h"

#include "nodecore/engine/ring/reach/key_shares.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/store_words.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

StoreReport StoreReport::of(const Members& members)
{
    Members asked = members;
    asked.removeIf([](const MemberSnapshot& member) { return hasLeftRing(member); });
    const auto askStore = [](NodeClient& client, QObject* context, ClientCallback<QJsonObject> done) {
        client.json(route::store, context, std::move(done));
    };
    const QList<MemberAnswer<QJsonObject>> answers = askMembers<QJsonObject>(asked, askStore);
    StoreReport report;
    for (qsizetype i = 0; i < asked.size(); ++i) {
        if (answers[i].answer && asked[i].reachable)
            report.stores.insert(answers[i].member, *answers[i].answer);
    }
    // A node of another cluster may answer at the address of an unreachable member.
    for (const auto& [member, store] : answers) {
        if (store && store->contains(store_word::outdated) &&
            store->value(store_word::clusterId) == report.clusterId())
            report.stores.insert(member, *store);
    }
    return report;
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
    return {
        u"POSSIBLE DATA LOSS, reported by %1: for %2, as many replicas as acknowledge a write have lost data at the same time. Writes that only their previous folders held are missing."_s
            .arg(nodes.join(u", "_s), share)};
}

QStringList StoreReport::lines() const
{
    QStringList lines = lossLines();
    if (awaitsAcceptance())
        lines +=
            u"If the right data folders still exist, start the nodes with them, and keep the present ones: they hold the writes since."_s;
    if (!lines.isEmpty())
        lines +=
            u"To merge a node's previous folder, move it into the node's data folder as set-aside-1 and run \"ringctl cluster merge NODE\". To go on without it, run \"ringctl cluster accept-loss\", and restore a backup if there is one."_s;
    QStringList refilling;
    for (auto store = stores.begin(); store != stores.end(); ++store) {
        if (store->contains(store_word::outdated))
            lines += store->value(store_word::outdated).toString();
        else if (store->value(store_word::condition) != store_word::wordOf(StoreCondition::Complete))
            refilling += store.key();
        for (const QJsonValue folder : store->value(store_word::setAside).toArray())
            lines +=
                u"WARNING: %1 has set data aside, in %2. If no key is missing, delete that folder. \"ringctl cluster merge %1\" merges it back, also values that were deleted since."_s
                    .arg(store.key(), folder[store_word::folderPath].toString());
    }
    if (!refilling.isEmpty() && !awaitsAcceptance())
        lines +=
            u"Not yet compared with all other replicas, which must be up for that: %1. Until then, reads of keys that do not exist may fail."_s
                .arg(refilling.join(u", "_s));
    return lines;
}

void StoreReport::addTo(QJsonObject& member, const QString& node) const
{
    if (stores.contains(node))
        member.insert("store"_L1, stores[node]);
}

} // namespace ringmaster::ctl
