// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/answers.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/server/modify/shown_value.h"

#include <QJsonDocument>

#include <map>

namespace ringmaster::rails {

namespace {

using Counts = std::map<ActorId, quint64>;

// All actors that a clock of the set names.
Counts zeroCounts(const SiblingSet& set, const std::vector<ActorId>& replicas)
{
    const VersionVector seen = set.context();
    Counts zeros;
    for (const ActorId actor : replicas)
        zeros[actor] = 0;
    for (const VersionVector::Entry& entry : seen.entries())
        zeros[entry.actor] = 0;
    return zeros;
}

Counts raisedTo(const VersionVector& clock, Counts zeros)
{
    for (const VersionVector::Entry& entry : clock.entries())
        zeros[entry.actor] = entry.counter;
    zeros.erase(crdt::markActor);
    zeros.erase(ballotActor);
    return zeros;
}

QString entryName(const Counts& counts)
{
    QString name;
    for (const auto& [actor, count] : counts)
        name += actor.toString() + QLatin1Char('=') + QString::number(count) + QLatin1Char(';');
    return name;
}

void addEntry(QJsonObject& to, const Counts& counts, QByteArrayView value)
{
    QJsonObject sibling;
    for (const auto& [actor, count] : counts)
        sibling.insert(actor.toString(), QString::number(count));
    sibling.insert(QStringLiteral("value"), textFromUtf8(value));
    to.insert(entryName(counts), sibling);
}

} // namespace

HttpAnswer answerWith(const QJsonValue& response, int status)
{
    const QJsonObject body{{QStringLiteral("response"), response}};
    return {.status = status, .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

HttpAnswer errorAnswer(const HttpRefusal& error)
{
    if (error.word == ErrorWord::QuorumNotMet || error.word == ErrorWord::DeadlinePassed)
        return answerWith(QStringLiteral("Sorry, request quorum was not satisfied by DynamoDB"));
    return answerWith(error.message, error.status());
}

Result<QJsonObject> siblingsOf(const SiblingSet& set, const std::vector<ActorId>& replicas)
{
    const Counts zeros = zeroCounts(set, replicas);
    QJsonObject entries;
    // Sent back, the clock of a deleted key replaces what the delete wrote.
    if (!showsAnyValue(set)) {
        addEntry(entries, raisedTo(set.context(), zeros), {});
        return entries;
    }
    for (const Sibling& sibling : readView(set).siblings) {
        if (sibling.tombstone)
            continue;
        if (!QByteArrayView(sibling.value).isValidUtf8())
            return failure(ErrorCode::Conflict,
                           QStringLiteral("The key has a value that is not UTF-8 text, so it cannot be shown "
                                          "here. GET /api/v1/kv/KEY shows it in base64."));
        addEntry(entries, raisedTo(crdt::wholeClockOf(sibling, set), zeros), sibling.value);
    }
    return entries;
}

QJsonObject factsOf(const SiblingSet& set, const std::vector<ActorId>& replicas)
{
    const Counts zeros = zeroCounts(set, replicas);
    QJsonObject entries;
    for (const Sibling& sibling : readView(set).siblings) {
        if (sibling.tombstone)
            continue;
        QJsonObject facts{{QStringLiteral("written_ms"), sibling.written.msSinceEpoch}};
        if (const Ttl left = timeLeft(sibling, set); left != noTtl)
            facts.insert(QStringLiteral("ttl_s"),
                         qint64{std::chrono::ceil<std::chrono::seconds>(left).count()});
        if (const QByteArray type = contentTypeIn(sibling.metadata); !type.isEmpty())
            facts.insert(QStringLiteral("content_type"), QString::fromLatin1(type));
        entries.insert(entryName(raisedTo(crdt::wholeClockOf(sibling, set), zeros)), facts);
    }
    return entries;
}

} // namespace ringmaster::rails
