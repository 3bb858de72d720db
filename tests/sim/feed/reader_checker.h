// SPDX-License-Identifier: GPL-3.0-or-later
// Checks rule 14 for the reader of one node's change log. Compares what the reader gets with what the node
// has written to its store, and knows nothing of the log's positions.
#pragma once

#include <QByteArray>
#include <QString>

#include <deque>
#include <optional>
#include <set>

namespace ringmaster::sim {

class ReaderChecker {
public:
    struct Change {
        QByteArray key;
        QByteArray set;
        friend bool operator==(const Change&, const Change&) = default;
    };
    enum class Gap { Trimmed, OtherHistory, Damaged };

    // mayTrim: the log is too small for all changes of the run.
    explicit ReaderChecker(bool mayTrim)
        : m_mayTrim(mayTrim)
    {}

    // The node has given the change to its store. It may survive a crash without being reported as committed.
    void written(const Change& change) { m_written.emplace(change.key, change.set); }
    void committed(Change change) { m_unread.push_back(std::move(change)); }
    // The store may have lost committed changes.
    void storeLost();

    // What the reader sees. Each function returns the violation, or nothing.
    std::optional<QString> received(const Change& change);
    std::optional<QString> toldOfGap(Gap gap);
    std::optional<QString> reachedEnd();

private:
    bool m_mayTrim;
    // True until the reader gets a change: before that, the log of its position may not be durable.
    bool m_mayHaveOtherHistory = true;
    std::set<std::pair<QByteArray, QByteArray>> m_written; // key and set
    std::deque<Change> m_unread;
};

} // namespace ringmaster::sim
