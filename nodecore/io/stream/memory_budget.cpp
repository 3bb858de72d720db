// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/memory_budget.h"

#include <utility>

namespace ringmaster {

using std::chrono::steady_clock;

void MemoryBudget::Holder::hold(qint64 bytes)
{
    if (bytes == m_bytes)
        return;
    std::vector<Holder*>& holders = m_budget.m_holders;
    if (m_bytes == 0) {
        m_since = steady_clock::now();
        m_movedBefore = moved();
        m_place = holders.size();
        holders.push_back(this);
    } else if (bytes == 0) {
        holders[m_place] = holders.back();
        holders[m_place]->m_place = m_place;
        holders.pop_back();
    }
    m_budget.m_held += bytes - m_bytes;
    m_bytes = bytes;
}

bool MemoryBudget::makeRoomFor(qint64 bytes)
{
    while (m_held + bytes > m_most) {
        Holder* const holder = slowest();
        if (!holder || isYoung(*holder))
            return false;
        cut(*holder);
    }
    return true;
}

void MemoryBudget::cutSlowest()
{
    while (m_held > m_most) {
        Holder* const holder = slowest();
        if (!holder)
            return;
        cut(*holder);
    }
}

void MemoryBudget::cut(Holder& holder)
{
    if (!std::exchange(m_isTold, true) && m_log)
        m_log();
    ++m_cut;
    holder.cut();
    holder.hold(0);
}

// Too recent to judge its speed.
bool MemoryBudget::isYoung(const Holder& holder)
{
    return steady_clock::now() - holder.m_since < std::chrono::seconds(1);
}

// Compares the bytes moved per second since each connection began to hold memory. Recent connections are
// chosen only if there are no others, the oldest first.
MemoryBudget::Holder* MemoryBudget::slowest() const
{
    const steady_clock::time_point now = steady_clock::now();
    Holder* slowest = nullptr;
    std::pair<bool, double> least;
    for (Holder* holder : m_holders) {
        if (!holder->isWaitedFor())
            continue;
        const double age = std::chrono::duration<double>(now - holder->m_since).count();
        const double pace = static_cast<double>(holder->moved() - holder->m_movedBefore) / age;
        const bool young = isYoung(*holder);
        const std::pair<bool, double> rank{young, young ? -age : pace};
        if (!slowest || rank < least) {
            least = rank;
            slowest = holder;
        }
    }
    return slowest;
}

} // namespace ringmaster
