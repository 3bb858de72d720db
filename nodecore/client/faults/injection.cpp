// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/faults/injection.h"

#include "nodecore/client/access/access_calls.h"

namespace ringmaster {

Injection injectionIn(const ClientResult<QJsonObject>& answer)
{
    if (answer)
        return Injection::Enabled;
    if (!lacksRights(answer.error()))
        return Injection::Unknown;
    return answer.error().body.value(field::disabled).toBool() ? Injection::Disabled : Injection::Forbidden;
}

} // namespace ringmaster
