// SPDX-License-Identifier: GPL-3.0-or-later
// A thread for the blocking calls of kafka_client.h. It has a lower priority than the node's thread, and the
// threads that librdkafka starts from it inherit that priority.
#pragma once

#include <functional>
#include <future>
#include <thread>

namespace ringmaster {

class ClientThread {
public:
    // work: must own all that it uses, because it may outlive this object.
    explicit ClientThread(std::function<void(std::stop_token)> work);
    // Requests a stop and waits for at most 2 s. A thread that takes longer, for example in a name lookup, is
    // left to end by itself.
    ~ClientThread();

    void requestStop() { m_thread.request_stop(); }

private:
    std::future<void> m_ended;
    std::jthread m_thread;
};

} // namespace ringmaster
