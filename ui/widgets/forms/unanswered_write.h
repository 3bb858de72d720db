// SPDX-License-Identifier: GPL-3.0-or-later
// The Write form's last write, until it is known to be carried out. A failed write may have been carried out.
// If the user repeats it, it keeps its id, so the cluster neither makes it twice nor replaces newer writes.
#pragma once

#include "ui/session/key_value_port.h"

#include <optional>

namespace ringmaster {

class UnansweredWrite {
public:
    // Returns the order to send, with its id. keepsExpiry: the TTL came with the clock, and counts down.
    WriteOrder begin(WriteOrder order, bool keepsExpiry);
    void reset() { m_order.reset(); }
    bool isOpen() const { return m_order.has_value(); }
    bool replaces(const ClientValue& value) const { return m_order && m_order->context == value.context; }

private:
    std::optional<WriteOrder> m_order;
    bool m_keptExpiry = false;
};

} // namespace ringmaster
