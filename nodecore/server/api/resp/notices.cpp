// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/notices.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

void RespNotices::noteCrossSlot()
{
    if (!std::exchange(m_seen.hasCrossSlot, true) && m_warn)
        m_warn(
            u"a transaction with several keys was refused. Some libraries hide that error. --redis-multi key-by-key runs such transactions, but not atomically"_s);
}

} // namespace ringmaster
