// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/unanswered_write.h"

#include "nodecore/admin/bulk/write_name.h"

namespace ringmaster {

WriteOrder UnansweredWrite::begin(WriteOrder order, bool keepsExpiry)
{
    // A TTL that came with the clock has become shorter since the first attempt.
    if (m_order && keepsExpiry && m_keptExpiry && m_order->key == order.key &&
        m_order->context == order.context && m_order->value.bytes == order.value.bytes)
        order.value.ttl = m_order->value.ttl;
    m_keptExpiry = keepsExpiry;
    if (m_order)
        order.idempotencyId = m_order->idempotencyId;
    if (m_order != order)
        order.idempotencyId = newWriteName();
    m_order = order;
    return order;
}

} // namespace ringmaster
