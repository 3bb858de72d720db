// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/dynamo_item.h"

namespace ringmaster {

namespace {

constexpr int deepestAttribute = 32; // DynamoDB's own limit

std::optional<QByteArray> plainJsonOf(const QByteArray& type, QByteArrayView value, int depth);

std::optional<QByteArray> plainAttribute(QByteArrayView attribute, int depth)
{
    const jsontext::Members typed = jsontext::membersOf(attribute);
    return typed.names.size() == 1 && depth <= deepestAttribute
               ? plainJsonOf(typed.names[0], typed.values[0], depth + 1)
               : std::nullopt;
}

std::optional<QByteArray> plainJsonOf(const QByteArray& type, QByteArrayView value, int depth)
{
    if (type == "S" || type == "B" || type == "BOOL" || type == "SS" || type == "BS")
        return value.toByteArray();
    if (type == "N" || type == "NULL")
        return type == "N" ? jsontext::bytesOf(value) : QByteArray("null");
    const bool isMap = type == "M" && value.startsWith('{');
    if (!isMap && !((type == "L" || type == "NS") && value.startsWith('[')))
        return std::nullopt;
    const jsontext::Members parts =
        isMap ? jsontext::membersOf(value) : jsontext::Members{{}, jsontext::itemsOf(value)};
    QByteArrayList plain;
    for (const QByteArrayView part : parts.values) {
        const auto one = type == "NS" ? jsontext::bytesOf(part) : plainAttribute(part, depth);
        if (!one)
            return std::nullopt;
        const bool isBinary = depth == 0 && jsontext::membersOf(part).names.contains("B");
        plain.append(isMap ? jsontext::quoted(parts.names[plain.size()] + (isBinary ? "_base64" : "")) + ':' +
                                 *one
                           : *one);
    }
    return isMap ? '{' + plain.join(',') + '}' : '[' + plain.join(',') + ']';
}

} // namespace

std::optional<QByteArray> plainJsonOfItem(QByteArrayView item)
{
    const auto plain = plainJsonOf("M", item, 0);
    return plain && *plain != "{}" && jsontext::validate(*plain) ? plain : std::nullopt;
}

} // namespace ringmaster
