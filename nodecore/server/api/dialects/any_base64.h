// SPDX-License-Identifier: GPL-3.0-or-later
// Base64 as old clients send it: in the standard or the URL-safe alphabet, with or without padding.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace ringmaster {

// Returns nothing if the text is not base64. The empty text is base64 of no bytes.
std::optional<QByteArray> fromAnyBase64(QByteArrayView text);

} // namespace ringmaster
