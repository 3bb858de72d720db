// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/feed/reader_checker.h"

#include <utility>

namespace ringmaster::sim {

void ReaderChecker::storeLost()
{
    m_unread.clear();
    m_mayHaveOtherHistory = true;
}

// A change that is skipped or out of order stays unread, and reachedEnd() reports it.
std::optional<QString> ReaderChecker::received(const Change& change)
{
    m_mayHaveOtherHistory = false;
    if (!m_written.contains({change.key, change.set}))
        return QStringLiteral("got a change of %1 that was never written").arg(QString::fromUtf8(change.key));
    if (!m_unread.empty() && m_unread.front() == change)
        m_unread.pop_front();
    return std::nullopt;
}

std::optional<QString> ReaderChecker::toldOfGap(Gap gap)
{
    m_unread.clear();
    const bool hasCause =
        (gap == Gap::Trimmed && m_mayTrim) || (gap == Gap::OtherHistory && m_mayHaveOtherHistory);
    if (hasCause)
        return std::nullopt;
    return QStringLiteral("was told of a gap, although the log should have all changes");
}

std::optional<QString> ReaderChecker::reachedEnd()
{
    const std::deque<Change> missed = std::exchange(m_unread, {});
    if (missed.empty())
        return std::nullopt;
    return QStringLiteral("missed a change of %1, and was told of no gap")
        .arg(QString::fromUtf8(missed.front().key));
}

} // namespace ringmaster::sim
