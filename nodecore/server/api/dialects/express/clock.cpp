// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/express/clock.h"

#include "nodecore/base/json_document.h"
#include "nodecore/engine/version/context_token.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/server/api/dialects/any_base64.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace ringmaster::express {

namespace {

constexpr QLatin1StringView contextMember("context"); // no address: it has no port

QString addressOf(ActorId actor, const MembersView& members)
{
    const auto found = std::find_if(members.members.begin(), members.members.end(),
                                    [actor](const MemberView& each) { return each.member.actor == actor; });
    return found == members.members.end() ? actor.toString() : found->member.httpAddress;
}

} // namespace

QByteArray encodeClock(const VersionVector& context, const Key& key, const ClusterSecrets& secrets,
                       const MembersView& members)
{
    QJsonObject clock;
    const VersionVector counts = crdt::withMark(context, crdt::Mark::None);
    for (const VersionVector::Entry& entry : counts.entries())
        clock.insert(addressOf(entry.actor, members), static_cast<qint64>(entry.counter));
    clock.insert(contextMember, QString::fromLatin1(encodeContextToken(context, key, secrets)));
    return QJsonDocument(clock).toJson(QJsonDocument::Compact).toBase64();
}

bool hasClockShape(QByteArrayView text)
{
    const std::optional<QByteArray> json = fromAnyBase64(text);
    return json && documentFrom(*json).isObject();
}

std::optional<VersionVector> decodeClock(QByteArrayView clock, const Key& key, const ClusterSecrets& secrets)
{
    const std::optional<QByteArray> json = fromAnyBase64(clock);
    if (!json)
        return std::nullopt;
    const QByteArray token = documentFrom(*json).object().value(contextMember).toString().toLatin1();
    Result<VersionVector> context = decodeContextToken(token, key, secrets);
    // The empty token is a valid context that has seen nothing. No read of a value returns it.
    if (!context || context->isEmpty())
        return std::nullopt;
    return *std::move(context);
}

} // namespace ringmaster::express
