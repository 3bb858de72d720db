// SPDX-License-Identifier: GPL-3.0-or-later
// Detects when a removed member that has returned holds no more data, so that its name may join again.
//
// Hinted handoff and anti-entropy copy its data to the current owners, as for any slot that the node no
// longer replicates; an object is deleted here only after all its owners hold it. When neither objects nor
// hints are left, the member is dismissed (Membership::returnedAllData).
//
// This never brings back deleted values. While a removed member may give back data (Member::mayGiveBack), it
// counts as a possible holder of a copy, so no tombstone that one of its copies needs is reaped
// (TombstoneReaper). A removed member is written off when it has been away for longer than
// --removed-may-return, or when an operator says so. From then on tombstones are reaped without it, and no
// member accepts data from it: every member that agrees to a reaping has the record that says so. The data it
// had not given back stays in its folder, which is set aside.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/store.h"

#include <functional>

namespace ringmaster {

class GiveBack {
public:
    static constexpr Duration lookEvery = std::chrono::milliseconds(500);

    struct Ports {
        const Clock& clock;
        Timers& timers;
        const Store& store;
        const HintStore& hints;
    };
    struct Questions {
        std::function<bool()> isGivingBack;      // this node was removed and may give back its data
        std::function<bool()> areSummariesSound; // the store's slot summaries have been verified
    };
    GiveBack(Ports ports, Questions questions, std::function<void()> done)
        : m_ports(ports)
        , m_questions(std::move(questions))
        , m_done(std::move(done))
    {}

    void start()
    {
        m_ports.timers.startAt(m_ports.clock.now() + lookEvery, [this] {
            if (m_questions.isGivingBack() && m_questions.areSummariesSound() && isEmpty())
                m_done();
            start();
        });
    }

private:
    bool isEmpty() const { return m_ports.store.totals().objects == 0 && m_ports.hints.total().hints == 0; }

    Ports m_ports;
    Questions m_questions;
    std::function<void()> m_done;
};

} // namespace ringmaster
