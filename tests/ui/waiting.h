// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for conditions and answers while a cluster of processes works.
#pragma once

#include "nodecore/client/node_client.h"

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QTimer>

#include <chrono>
#include <functional>
#include <utility>

namespace ringmaster {

// Unlike QTest::qWaitFor(), this leaves the processor to the nodes.
inline bool comesTrue(const std::function<bool()>& condition)
{
    const QDeadlineTimer deadline(std::chrono::seconds(30));
    while (!condition()) {
        if (deadline.hasExpired())
            return false;
        QEventLoop loop;
        QTimer::singleShot(25, &loop, &QEventLoop::quit);
        loop.exec();
    }
    return true;
}

template <class T, class Call>
ClientResult<T> answerTo(Call call)
{
    QEventLoop loop;
    ClientResult<T> answer;
    call(&loop, [&](ClientResult<T> result) {
        answer = std::move(result);
        loop.quit();
    });
    loop.exec();
    return answer;
}

} // namespace ringmaster
