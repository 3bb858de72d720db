// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/import_limits.h"

#include "nodecore/admin/bulk/merging_record.h"
#include "nodecore/admin/bulk/strict_record.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/client/access/user_rights.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/node_client.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/limit_words.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString ImportLimits::refusalOf(const Record& record) const
{
    if (isReservedKey(record.key))
        return u"Such keys belong to the cluster."_s;
    if (rights && rights->roleFor(record.key) < UserRole::Writer)
        return u"You may not write this key."_s;
    qsizetype bytes = 0;
    for (qsizetype at = 0; at < record.values.size(); ++at) {
        const WholeValue value = record.whole(at);
        const qsizetype most = crdt::maxBytesOf(crdt::asCopy(value.contentType), maxValueBytes.value_or(0));
        if (maxValueBytes && value.bytes.size() > most)
            return u"The value has %1 bytes; this cluster takes up to %2."_s.arg(value.bytes.size())
                .arg(most);
        bytes += value.bytes.size();
    }
    if (record.values.size() > 1 && (std::cmp_greater(record.values.size(), Replica::maxSiblingsWritten) ||
                                     bytes > Replica::maxSiblingBytesWritten))
        return u"A key takes up to %1 siblings, of %2 bytes together."_s.arg(Replica::maxSiblingsWritten)
            .arg(Replica::maxSiblingBytesWritten);
    if (const auto fits = checkFitsStrictKey(record); !fits && strict.covers(record.key))
        return fits.error().message;
    const Result<void> hasOneType = checkHasOneType(record);
    return hasOneType ? QString() : hasOneType.error().message;
}

void askImportLimits(NodeClient& client, QObject* context, std::function<void(const ImportLimits&)> done)
{
    client.json(route::whoAmI, context, [&client, context, done](const ClientResult<QJsonObject>& caller) {
        if (!caller)
            return done({.problem = caller.error().message});
        ImportLimits limits;
        if (const auto user = identityFrom(*caller); user && user->role.value())
            limits.rights = rightsOf(*user);
        if (const qint64 bytes = caller->value(field::maxValueBytes).toInteger(); bytes > 0)
            limits.maxValueBytes = bytes;
        // A user who has only grants may not read this.
        client.json(route::members, context, [limits, done](const ClientResult<QJsonObject>& members) {
            ImportLimits all = limits;
            if (const auto cluster = membersFrom(members.value_or(QJsonObject())))
                all.strict = cluster->strict;
            done(all);
        });
    });
}

} // namespace ringmaster
