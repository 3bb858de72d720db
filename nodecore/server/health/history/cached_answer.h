// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps an answer for a hundred times as long as it took to make. So clients that ask at any rate get at most
// a hundredth of the thread's time, and a cheap answer is still fresh.
#pragma once

#include <QByteArray>

#include <chrono>
#include <functional>

namespace ringmaster {

class CachedAnswer {
public:
    using Time = std::chrono::steady_clock::time_point;

    explicit CachedAnswer(std::function<Time()> now = std::chrono::steady_clock::now)
        : m_now(std::move(now))
    {}

    QByteArray get(const std::function<QByteArray()>& make)
    {
        if (const Time began = m_now(); began >= m_expires) {
            m_answer = make();
            m_expires = began + 100 * (m_now() - began);
        }
        return m_answer;
    }

private:
    std::function<Time()> m_now;
    QByteArray m_answer;
    Time m_expires;
};

} // namespace ringmaster
