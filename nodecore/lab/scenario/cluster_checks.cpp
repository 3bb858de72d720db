// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/cluster_checks.h"

#include "nodecore/client/client_json.h"
#include "nodecore/lab/scenario/script_requests.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

Verdict judgeCopy(const Statement& statement, KeyKind kind, const QString& node, const ClientKeyHistory& copy)
{
    const QList<ClientVersion> versions = presentVersions(copy.versions);
    const QByteArrayList values = itemsIn(kind, livingValues(versions));
    const QString held = !values.isEmpty()    ? quotedValues(values)
                         : versions.isEmpty() ? u"nothing"_s
                                              : u"a tombstone"_s;
    const bool lacksTombstone = statement.verb == Verb::HoldsTombstone && versions.isEmpty();
    const QByteArrayList wanted = statement.verb == Verb::Counts
                                      ? QByteArrayList{QByteArray::number(qint64(statement.number))}
                                      : statement.values;
    return holdsIf(std::ranges::is_permutation(values, wanted) && !lacksTombstone,
                   u"%1 holds %2"_s.arg(node, held));
}

} // namespace

void checkHoldsKeys(RunCluster& cluster, const QString& node, const Done& done)
{
    const auto judge = [](const QList<qint64>& keys) {
        return Verdict{keys.value(0) > 0, u"%1 keys"_s.arg(keys.value(0))};
    };
    cluster.client(node).density(1, &cluster, judged<QList<qint64>>(node, done, judge));
}

void checkKeepsHint(RunCluster& cluster, const QString& node, const QString& owner, const Done& done)
{
    const auto judge = [owner](const ClientHints& hints) {
        const auto isForOwner = [&](const ClientHints::Owed& owed) {
            return owed.to == owner && owed.hints > 0;
        };
        return holdsIf(std::ranges::any_of(hints.owed, isForOwner), u"it keeps none"_s);
    };
    cluster.client(node).hints(&cluster, judged<ClientHints>(node, done, judge));
}

void checkCopy(RunCluster& cluster, const Statement& statement, const QString& node, const Done& done)
{
    const RunKey& key = cluster.keyOf(statement);
    const auto judge = std::bind_front(judgeCopy, statement, key.kind, node);
    cluster.client(node).history(key.stored, &cluster, judged<ClientKeyHistory>(node, done, judge));
}

void checkView(RunCluster& cluster, const QString& observer, const QStringList& members, bool areUp,
               const Done& done)
{
    const auto judge = [=](const QJsonObject& answer) -> Verdict {
        const auto view = membersFrom(answer);
        if (!view)
            return {false, view.error()};
        for (const QString& name : members) {
            const bool isUp =
                std::any_of(view->members.begin(), view->members.end(), [&](const MemberSnapshot& member) {
                    return member.name == name && member.reachable && member.state == MemberState::Ready;
                });
            if (isUp != areUp)
                return {false, (isUp ? u"%1 sees %2 up"_s : u"%1 does not see %2 up"_s).arg(observer, name)};
        }
        return {};
    };
    cluster.client(observer).json(route::members, &cluster, judged<QJsonObject>(observer, done, judge));
}

void checkAllUp(RunCluster& cluster, const Done& done)
{
    forEach(
        cluster.members(),
        [&cluster](const QString& node, const Done& checked) {
            checkView(cluster, node, cluster.members(), true, checked);
        },
        done);
}

void checkNoHints(RunCluster& cluster, const Done& done)
{
    const auto keepsNone = [&cluster](const QString& node, const Done& checked) {
        const auto judge = [node](const ClientHints& hints) {
            return holdsIf(hints.count == 0, u"%1 keeps %2"_s.arg(node).arg(hints.count));
        };
        cluster.client(node).hints(&cluster, judged<ClientHints>(node, checked, judge));
    };
    forEach(cluster.members(), keepsNone, done);
}

void checkNoWriteLost(RunCluster& cluster, const WriteLoad& load, const Done& done)
{
    const QList<WriteLoad::Written>& written = load.written();
    const qint64 acknowledged = load.acknowledged();
    QList<Key> keys;
    for (const WriteLoad::Written& each : written)
        keys.append(each.key);
    cluster.readAll(keys, [=](const Answers& reads) {
        if (!reads)
            return done({false, reads.error().message});
        for (qsizetype i = 0; i < written.size(); ++i) {
            const Answer& read = reads->at(i);
            if (!read)
                return done({false, read.error().message});
            if (!WriteLoad::isKept(written.at(i), *read))
                return done({false, u"write %1 to %2 was acknowledged, and the key is %3"_s.arg(
                                        QString::number(written.at(i).number),
                                        QString::fromLatin1(keys.at(i).bytes()), answerWords(read))});
        }
        done({acknowledged > 0, u"%1 acknowledged writes"_s.arg(acknowledged)});
    });
}

} // namespace ringmaster::scenario
