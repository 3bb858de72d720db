// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when the writer takes a step of a merge under load.
//
// Each committed row adds to a debt of bytes to read, and each step pays a part of it. A commit waits for a
// few steps at most, unless the debt has outgrown a credit.
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace ringmaster::segments {

class UpkeepPacer {
public:
    static constexpr int usualSteps = 2; // between two commits, while the debt is within the credit
    static constexpr qint64 stepsOnCredit = 32;
    // The debt is at most this many credits. The rows of a committer's whole backlog may come at once.
    static constexpr qint64 mostCredits = 8;

    // stepBytes: about how much one step reads.
    explicit UpkeepPacer(qint64 stepBytes)
        : m_stepBytes(stepBytes)
    {}

    // One committed row calls for this much reading. Work that was done at rest excuses one step of it at
    // most. A single row owes no more than the credit, or a large delete would hold up the next commit.
    // That also spares groups of large values, which merges do not read.
    void owe(qint64 bytes)
    {
        const qint64 before = std::max(m_debt, -m_stepBytes);
        m_debt = std::min(before + std::min(bytes, credit()), mostCredits * credit());
    }
    void pay(qint64 readBytes) { m_debt -= readBytes; }
    // No work is left.
    void clear() { m_debt = 0; }

    bool isDue(int stepsSinceCommit) const
    {
        return m_debt >= (stepsSinceCommit < usualSteps ? 0 : credit());
    }

private:
    qint64 credit() const { return stepsOnCredit * m_stepBytes; }

    const qint64 m_stepBytes;
    qint64 m_debt = 0; // negative: the work is ahead
};

} // namespace ringmaster::segments
