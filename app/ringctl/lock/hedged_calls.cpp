// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/lock/hedged_calls.h"

#include <QEventLoop>
#include <QTimer>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

HedgedCalls::HedgedCalls(const QList<QUrl>& nodes, std::chrono::milliseconds delay)
    : m_delay(delay)
{
    for (const QUrl& node : nodes)
        m_nodes.push_back(std::make_unique<NodeClient>(QList{node}));
}

bool HedgedCalls::isTransient(const ClientError& error)
{
    return error.status == 0 || error.status >= 500;
}

ClientResult<ClientValue> HedgedCalls::call(std::chrono::milliseconds longest, const Send& send)
{
    static constexpr int delayAfterFailureMs = 100;
    ClientError silence;
    silence.word = ErrorWord::NoAnswer;
    silence.message = u"No node has answered in time."_s;
    ClientResult<ClientValue> result = std::unexpected(silence);
    QEventLoop loop;
    QTimer next;
    QObject::connect(&next, &QTimer::timeout, &loop, [&] {
        next.start(m_delay);
        const size_t node = m_next++ % m_nodes.size();
        send(*m_nodes[node], &loop, [&, node](ClientResult<ClientValue> answer) {
            if (!next.isActive())
                return;
            result = std::move(answer);
            if (!result && isTransient(result.error()))
                return next.start(std::min(next.remainingTime(), delayAfterFailureMs));
            m_next = node;
            next.stop();
            loop.quit();
        });
    });
    next.start(0);
    QTimer::singleShot(longest, &loop, &QEventLoop::quit);
    loop.exec();
    return result;
}

} // namespace ringmaster::ctl
