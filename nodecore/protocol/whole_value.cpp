// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/whole_value.h"

#include "nodecore/protocol/content_type.h"

#include <QRegularExpression>

namespace ringmaster {

ValueChange ValueChange::to(const WholeValue& value)
{
    return {.bytes = value.bytes,
            .contentType = value.contentType,
            .ttl = value.ttl,
            .expiresMs = value.expiresMs};
}

WholeValue ValueChange::appliedTo(const WholeValue& value) const
{
    QByteArray keptType = value.contentType;
    if (const qsizetype coding = keptType.lastIndexOf(codingParameter);
        coding >= 0 && bytes && bytes != value.bytes && bytes->isValidUtf8())
        keptType.truncate(coding); // text is not compressed
    return {.bytes = bytes.value_or(value.bytes),
            .contentType = contentType.value_or(keptType),
            .ttl = ttl.value_or(value.ttl),
            .expiresMs = ttl ? expiresMs : value.expiresMs};
}

Result<QByteArray> parseContentType(const QString& text)
{
    static const QRegularExpression form(QStringLiteral(R"(\A[-\w!#$&^.+]+/[-\w!#$&^.+]+ *(;.*)?\z)"));
    const QString given = text.trimmed();
    const std::optional<QByteArray> type = storedContentType(given.toUtf8());
    if (type && (given.isEmpty() || form.match(given).hasMatch()))
        return *type;
    return failure(ErrorCode::Malformed,
                   QStringLiteral("A content type looks like text/html or text/plain; charset=utf-8, and has "
                                  "at most %1 ASCII characters.")
                       .arg(maxContentTypeBytes));
}

} // namespace ringmaster
