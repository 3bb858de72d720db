// SPDX-License-Identifier: GPL-3.0-or-later
// Items as DynamoDB exports them, where each attribute names its type: {"price": {"N": "4.20"}}. Pure.
#pragma once

#include "nodecore/admin/bulk/files/json_text.h"

namespace ringmaster {

// Returns the item as an ordinary JSON object; nothing if it is no item. A binary attribute NAME of the item
// itself becomes NAME_base64.
std::optional<QByteArray> plainJsonOfItem(QByteArrayView item);

} // namespace ringmaster
