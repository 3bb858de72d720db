// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/stored_type.h"

#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/content_type.h"

namespace ringmaster {

namespace {

QByteArray typeOrDefault(const QByteArray& type)
{
    return type.isEmpty() ? typeOfPlainBytes.toByteArray() : type;
}

} // namespace

Result<QByteArray> storedTypeOf(const ContentLabel& label)
{
    if (const auto type = storedContentType(label.type); type && label.coding.isEmpty())
        return *type;
    if (label.coding.isEmpty())
        return failure(ErrorCode::Malformed,
                       QStringLiteral("A content type has at most %1 ASCII characters. Nothing was written.")
                           .arg(maxContentTypeBytes));
    QByteArray stored = typeOrDefault(label.type);
    stored.append(codingParameter);
    stored.append(label.coding.contains(',') ? QByteArray('"' + label.coding + '"') : label.coding);
    if (!isContentType(stored))
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("The Content-Type and the Content-Encoding can have %1 ASCII characters "
                           "together. Nothing was written.")
                .arg(maxContentTypeBytes - codingParameter.size()));
    return stored;
}

ContentLabel labelOf(const QByteArray& storedType)
{
    const qsizetype at = storedType.lastIndexOf(codingParameter);
    if (at < 0)
        return {.type = typeOrDefault(storedType)};
    return {.type = typeOrDefault(storedType.first(at)),
            .coding = storedType.sliced(at + codingParameter.size()).replace('"', "")};
}

} // namespace ringmaster
