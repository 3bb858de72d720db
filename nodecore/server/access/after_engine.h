// SPDX-License-Identifier: GPL-3.0-or-later
// Lets an object that may die first use the KeyService, whose callbacks can run inside the call.
#pragma once

#include "nodecore/engine/request/client_request.h"

#include <QObject>
#include <QPointer>

#include <functional>

namespace ringmaster {

// Returns a callback for the engine that passes its result on from the event loop, if `owner` still exists.
template <class Response, class Then>
std::function<void(RequestResult<Response>)> afterEngine(QObject* owner, Then then)
{
    return [alive = QPointer(owner), then = std::move(then)](RequestResult<Response> result) {
        if (alive)
            QMetaObject::invokeMethod(
                alive, [then, result = std::move(result)] { then(result); }, Qt::QueuedConnection);
    };
}

} // namespace ringmaster
