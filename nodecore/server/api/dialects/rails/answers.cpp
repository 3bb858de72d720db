// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/answers.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/version/read_view.h"

#include <QJsonDocument>

#include <map>

namespace ringmaster::rails {

namespace {

using Counts = std::map<ActorId, quint64>;

// zeros: all actors that are to be named.
void addEntry(QJsonObject& to, Counts zeros, const VersionVector& clock, QByteArrayView value)
{
    for (const VersionVector::Entry& entry : clock.entries())
        zeros[entry.actor] = entry.counter;
    QString name;
    QJsonObject sibling;
    for (const auto& [actor, count] : zeros) {
        const QString text = QString::number(count);
        name += actor.toString() + QLatin1Char('=') + text + QLatin1Char(';');
        sibling.insert(actor.toString(), text);
    }
    sibling.insert(QStringLiteral("value"), textFromUtf8(value));
    to.insert(name, sibling);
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
    const VersionVector seen = set.context();
    Counts zeros;
    for (const ActorId actor : replicas)
        zeros[actor] = 0;
    for (const VersionVector::Entry& entry : seen.entries())
        zeros[entry.actor] = 0;

    QJsonObject entries;
    // Sent back, the clock of a deleted key replaces what the delete wrote.
    if (!set.hasValue())
        addEntry(entries, zeros, seen, {});
    for (const Sibling& sibling : readView(set).siblings) {
        if (sibling.tombstone)
            continue;
        if (!QByteArrayView(sibling.value).isValidUtf8())
            return failure(ErrorCode::Conflict,
                           QStringLiteral("The key has a value that is not UTF-8 text, so it cannot be shown "
                                          "here. GET /api/v1/kv/KEY shows it in base64."));
        addEntry(entries, zeros, set.clockOf(sibling), sibling.value);
    }
    return entries;
}

} // namespace ringmaster::rails
