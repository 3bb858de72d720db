// SPDX-License-Identifier: GPL-3.0-or-later
// The values of a read, without its deleted siblings.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

inline QByteArrayList liveValuesIn(const ClientValue& read)
{
    QByteArrayList values;
    for (const ClientSibling& sibling : read.siblings) {
        if (!sibling.deleted)
            values.append(sibling.value);
    }
    return values;
}

} // namespace ringmaster
