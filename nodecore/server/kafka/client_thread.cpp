// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/client_thread.h"

#include "nodecore/io/os/this_process.h"

namespace ringmaster {

ClientThread::ClientThread(std::function<void(std::stop_token)> work)
{
    std::packaged_task<void(std::stop_token)> task([work = std::move(work)](std::stop_token stop) {
        lowerPriorityOfThisThread(5);
        work(std::move(stop));
    });
    m_ended = task.get_future();
    m_thread = std::jthread(std::move(task));
}

ClientThread::~ClientThread()
{
    m_thread.request_stop();
    if (m_ended.wait_for(std::chrono::seconds(2)) != std::future_status::ready)
        m_thread.detach();
}

} // namespace ringmaster
