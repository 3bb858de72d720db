// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/any_base64.h"

namespace ringmaster {

std::optional<QByteArray> fromAnyBase64(QByteArrayView text)
{
    if (text.size() % 4 == 0) {
        for (int padding = 0; padding < 2 && text.endsWith('='); ++padding)
            text.chop(1);
    }
    // Qt takes a last group of one character, which stands for no whole byte, and drops it.
    if (text.size() % 4 == 1 || text.contains('='))
        return std::nullopt;
    QByteArray standard = text.toByteArray();
    standard.replace('-', '+').replace('_', '/');
    auto decoded = QByteArray::fromBase64Encoding(standard, QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? std::optional(std::move(decoded.decoded)) : std::nullopt;
}

} // namespace ringmaster
