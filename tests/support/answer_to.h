// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for the answer to a call of a client. Needs no Qt Test, so the benchmarks can use it too.
#pragma once

#include "nodecore/client/node_client.h"

#include <QEventLoop>

#include <optional>
#include <utility>

namespace ringmaster {

// Calls call(context, callback). Unlike QTest::qWaitFor(), this adds no pause to each step of the exchange.
template <class T, class Call>
ClientResult<T> answerTo(Call call)
{
    QEventLoop loop;
    std::optional<ClientResult<T>> answer;
    call(&loop, [&](ClientResult<T> result) {
        answer = std::move(result);
        loop.quit();
    });
    if (!answer)
        loop.exec();
    return std::move(answer).value_or(std::unexpected(ClientError()));
}

} // namespace ringmaster
