// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/token_text.h"

#include <charconv>

namespace ringmaster {

namespace {

constexpr QByteArrayView tokenSign = "rmt_";
constexpr qsizetype tokenIdDigits = 16;

} // namespace

QByteArray tokenText(AccessTokenId id, const QByteArray& secret)
{
    return tokenSign.toByteArray() + id.toString().toLatin1() + '_' + secret.toHex();
}

std::optional<AccessTokenId> idOfTokenText(QByteArrayView text)
{
    if (text.size() != tokenSign.size() + tokenIdDigits + 1 + 2 * tokenSecretBytes ||
        !text.startsWith(tokenSign))
        return std::nullopt;
    const QByteArrayView digits = text.sliced(tokenSign.size(), tokenIdDigits);
    AccessTokenId id;
    const auto parsed = std::from_chars(digits.begin(), digits.end(), id.value, 16);
    return parsed.ptr == digits.end() ? std::optional(id) : std::nullopt;
}

} // namespace ringmaster
