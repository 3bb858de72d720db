// SPDX-License-Identifier: GPL-3.0-or-later
// The text of an access token: "rmt_<id>_<secret>", both in hexadecimal digits. The fixed beginning lets
// scanners find leaked tokens.
#pragma once

#include "nodecore/base/types.h"

#include <optional>

namespace ringmaster {

using AccessTokenId = StrongId<struct AccessTokenIdTag>;

inline constexpr qsizetype tokenSecretBytes = 32;

// REQUIRES: secret has tokenSecretBytes bytes.
QByteArray tokenText(AccessTokenId id, const QByteArray& secret);
// Returns nothing if the text does not have the form of a token.
std::optional<AccessTokenId> idOfTokenText(QByteArrayView text);

} // namespace ringmaster
