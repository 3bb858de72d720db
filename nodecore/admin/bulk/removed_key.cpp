// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/removed_key.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/key.h"
#include "nodecore/engine/version/checksum.h"

#include <QJsonArray>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString digestOfRemoved(const QByteArray& value)
{
    return QString::number(checksumOf(value), 16);
}

QByteArray receiptLine(const RemovedKey& removed)
{
    QJsonArray values;
    for (const RemovedValue& value : removed.values) {
        QJsonObject one{{u"dot"_s, value.dot}};
        if (value.expiresMs > 0)
            one.insert(u"expires_ms"_s, value.expiresMs);
        if (!value.digest.isEmpty())
            one.insert(u"digest"_s, value.digest);
        values.append(one);
    }
    QJsonObject line{{u"removed"_s, values}};
    setBytesField(line, u"key"_s, removed.key);
    return QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n';
}

Result<RemovedKey> removedKeyFrom(const QByteArray& line)
{
    const QJsonObject object = documentFrom(line).object();
    RemovedKey removed{bytesField(object, u"key"_s).value_or(QByteArray())};
    const QJsonArray values = object.value(u"removed"_s).toArray();
    for (const auto& value : values) {
        const QJsonObject one = value.toObject();
        const QJsonValue expires = one.value(u"expires_ms"_s);
        removed.values.append({one.value(u"dot"_s).toString(),
                               expires.isUndefined() ? 0 : expires.toInteger(-1),
                               one.value(u"digest"_s).toString()});
    }
    const auto isInvalid = [](const RemovedValue& value) {
        return value.dot.isEmpty() || value.expiresMs < 0;
    };
    if (!Key::fromBytes(removed.key) || removed.values.isEmpty() ||
        std::ranges::any_of(removed.values, isInvalid))
        return failure(ErrorCode::Malformed, u"not a line of the receipt of a delete"_s);
    return removed;
}

} // namespace ringmaster
