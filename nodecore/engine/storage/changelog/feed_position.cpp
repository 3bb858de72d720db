// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/changelog/feed_position.h"

namespace ringmaster {

namespace {

constexpr qsizetype epochDigits = 16;

} // namespace

QByteArray FeedPosition::token() const
{
    return QByteArray::number(epoch, 16).rightJustified(epochDigits, '0') + '-' + QByteArray::number(number);
}

Result<FeedPosition> FeedPosition::fromToken(QByteArrayView token)
{
    if (token.size() > epochDigits) {
        const FeedPosition position{token.first(epochDigits).toULongLong(nullptr, 16),
                                    token.sliced(epochDigits + 1).toULongLong()};
        if (position.token() == token)
            return position;
    }
    return failure(ErrorCode::Malformed, QStringLiteral("This is not a token of the change feed."));
}

} // namespace ringmaster
