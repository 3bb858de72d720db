// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/pool_port.h"

#include <QEventLoop>
#include <QTimer>

namespace ringmaster {

std::vector<NodeResult> PoolPort::exchange(const std::vector<AddressedRequest>& requests,
                                           std::chrono::milliseconds timeout)
{
    QEventLoop loop;
    std::vector<NodeResult> results(requests.size());
    size_t left = requests.size();
    for (size_t i = 0; i < requests.size(); ++i) {
        m_pool.send(requests[i].node, requests[i].request, timeout, [&, i](NodeResult result) {
            results[i] = std::move(result);
            if (--left == 0)
                loop.quit();
        });
    }
    if (left > 0)
        loop.exec();
    return results;
}

void PoolPort::pause(std::chrono::milliseconds time)
{
    QEventLoop loop;
    QTimer::singleShot(time, &loop, &QEventLoop::quit);
    loop.exec();
}

} // namespace ringmaster
