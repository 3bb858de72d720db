// SPDX-License-Identifier: GPL-3.0-or-later
// The content type of a value, as clients and nodes name it to each other.
#pragma once

#include "nodecore/engine/version/metadata.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace ringmaster {

// What HTTP calls a value without a type.
inline constexpr QByteArrayView typeOfPlainBytes = "application/octet-stream";
// What curl sends unless it is told otherwise.
inline constexpr QByteArrayView typeOfForms = "application/x-www-form-urlencoded";
// Ends a stored type whose value has a Content-Encoding.
inline constexpr QByteArrayView codingParameter = "; content-encoding=";

// Returns the type that a node stores for this text, which is empty for plain bytes. Returns nothing if a
// node cannot store the text.
inline std::optional<QByteArray> storedContentType(QByteArrayView text)
{
    if (!isContentType(text))
        return std::nullopt;
    const QByteArray type = text.toByteArray().trimmed();
    return QByteArrayView(type) == typeOfPlainBytes ? QByteArray() : type;
}

} // namespace ringmaster
