// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/write_limits.h"

#include "nodecore/admin/bulk/merging_record.h"
#include "nodecore/admin/bulk/strict_record.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/client/access/access_json.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/node_client.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/limit_words.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<void> checkValue(const WholeValue& value, std::optional<qint64> maxValueBytes)
{
    const qsizetype most = crdt::maxBytesOf(crdt::asCopy(value.contentType), maxValueBytes.value_or(0));
    if (maxValueBytes && value.bytes.size() > most)
        return failure(
            ErrorCode::TooLarge,
            u"The value has %1 bytes; this cluster takes up to %2."_s.arg(value.bytes.size()).arg(most));
    if (value.ttl > maxTtl)
        return failure(ErrorCode::Malformed, u"A TTL is at most %1 days."_s.arg(
                                                 std::chrono::floor<std::chrono::days>(maxTtl).count()));
    if (const std::optional<crdt::Type> type = crdt::typeOfContent(value.contentType))
        return crdt::valueFromJson(*type, value.bytes).transform([](const crdt::Value&) {});
    return {};
}

} // namespace

Result<void> WriteLimits::checkKey(const QByteArray& key) const
{
    if (isReservedKey(key))
        return failure(ErrorCode::Foreign, u"Such keys belong to the cluster."_s);
    if (rights && rights->roleFor(key) < UserRole::Writer)
        return failure(ErrorCode::Foreign, u"You may not write this key."_s);
    return {};
}

Result<void> WriteLimits::check(const Record& record) const
{
    Result<void> fits = checkKey(record.key);
    qsizetype bytes = 0;
    for (qsizetype at = 0; fits && at < record.values.size(); ++at) {
        fits = checkValue(record.whole(at), maxValueBytes);
        bytes += record.values.at(at).size();
    }
    if (!fits)
        return fits;
    if (record.values.size() > 1 && (std::cmp_greater(record.values.size(), DotMinter::maxSiblingsWritten) ||
                                     bytes > DotMinter::maxSiblingBytesWritten))
        return failure(ErrorCode::Conflict, u"A key takes up to %1 siblings, of %2 bytes together."_s
                                                .arg(DotMinter::maxSiblingsWritten)
                                                .arg(DotMinter::maxSiblingBytesWritten));
    return strict.covers(record.key) ? checkFitsStrictKey(record) : checkHasOneType(record);
}

void askWriteLimits(NodeClient& client, QObject* context, std::function<void(const WriteLimits&)> done)
{
    client.json(route::whoAmI, context, [&client, context, done](const ClientResult<QJsonObject>& caller) {
        if (!caller)
            return done({.problem = caller.error().message});
        WriteLimits limits;
        if (const auto user = identityFrom(*caller); user && user->role.value())
            limits.rights = rightsOf(*user);
        if (const qint64 bytes = caller->value(field::maxValueBytes).toInteger(); bytes > 0)
            limits.maxValueBytes = bytes;
        // A user who has only grants may not read this.
        client.json(route::members, context, [limits, done](const ClientResult<QJsonObject>& members) {
            WriteLimits all = limits;
            if (const auto cluster = membersFrom(members.value_or(QJsonObject()))) {
                all.strict = cluster->strict;
                for (const MemberSnapshot& member : cluster->members) {
                    if (!member.reachable && member.replicaSlots > 0)
                        all.awayMembers.append(member.name);
                }
                all.hasRedisDatabases = cluster->hasRedisDatabases;
            }
            done(all);
        });
    });
}

} // namespace ringmaster
