// SPDX-License-Identifier: GPL-3.0-or-later
// Limits the total memory held for peers or clients that send or receive slowly. (Each connection also has a
// limit of its own.) If the budget is exceeded, the slowest connections are closed until the rest fits.
//
// Single-threaded. The budget must outlive its holders.
#pragma once

#include <QString>

#include <chrono>
#include <functional>
#include <vector>

namespace ringmaster {

struct HeldStats {
    qint64 bytes = 0;
    qint64 most = 0;
    quint64 cut = 0; // connections closed for this reason since the start
};

class MemoryBudget {
public:
    // Base class of connections.
    class Holder {
    public:
        explicit Holder(MemoryBudget& budget)
            : m_budget(budget)
        {}
        virtual ~Holder() { hold(0); }
        Holder(const Holder&) = delete;
        Holder& operator=(const Holder&) = delete;

    protected:
        // Sets the number of bytes that the connection holds now.
        void hold(qint64 bytes);

    private:
        friend class MemoryBudget;
        // Returns the bytes moved over the connection so far, in both directions.
        virtual qint64 moved() const = 0;
        // Returns false while the connection waits for this node instead of the other side; it is not closed
        // then.
        virtual bool isWaitedFor() const = 0;
        // Closes the connection and frees its memory.
        virtual void cut() = 0;

        MemoryBudget& m_budget;
        qint64 m_bytes = 0;
        size_t m_place = 0; // index in m_holders, valid while it holds memory
        std::chrono::steady_clock::time_point m_since;
        qint64 m_movedBefore = 0;
    };

    // log: called when connections start to be closed, and again only after half of the budget was free.
    MemoryBudget(qint64 most, std::function<void()> log)
        : m_most(most)
        , m_log(std::move(log))
    {}

    qint64 most() const { return m_most; }
    qint64 held() const { return m_held; }
    HeldStats stats() const { return {m_held, m_most, m_cut}; }

    // Returns true if this many bytes of a request may be passed to its handler now. Connections with a
    // running handler cannot be closed, so all handlers together may use only half of the budget.
    bool mayHandle(qint64 bytes) const { return m_handled + bytes <= m_most / 2; }
    void countHandled(qint64 change) { m_handled += change; }

    // Returns true if this many more bytes fit, after closing connections that have been slow for a while if
    // necessary.
    [[nodiscard]] bool makeRoomFor(qint64 bytes);
    // Closes connections if the budget is exceeded. Call this often, at least at the end of each turn of the
    // event loop. Any holder may be closed.
    void enforce()
    {
        if (m_held > m_most)
            cutSlowest();
        else if (m_held < m_most / 2)
            m_isTold = false;
    }

private:
    void cutSlowest();
    void cut(Holder& holder);
    static bool isYoung(const Holder& holder);
    Holder* slowest() const;

    qint64 m_most;
    std::function<void()> m_log;
    qint64 m_held = 0;
    qint64 m_handled = 0; // subset of m_held that handlers use
    quint64 m_cut = 0;
    bool m_isTold = false;
    std::vector<Holder*> m_holders; // those that hold memory
};

} // namespace ringmaster
