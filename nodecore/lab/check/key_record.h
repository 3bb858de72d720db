// SPDX-License-Identifier: GPL-3.0-or-later
// The short history of one key, and its judgement by history/checkers.h. Pure.
#pragma once

#include "nodecore/lab/check/continuity.h"
#include "nodecore/lab/check/history/checkers.h"
#include "nodecore/lab/check/report.h"

namespace ringmaster::check {

class KeyRecord {
public:
    // replicas: the number of the key's primaries.
    KeyRecord(QByteArray key, int replicas);

    const QByteArray& key() const { return m_key; }
    const std::vector<history::Operation>& operations() const { return m_operations; }
    const history::Operation& at(history::OpId id) const { return m_operations[size_t(id)]; }
    Continuity continuity() const { return m_continuity; }

    // Sets the operation's id, key, step and node. node: the name of the node that receives the request.
    history::OpId begin(history::Operation operation, const QString& node);
    // answer: see History::end().
    void end(history::OpId id, history::Operation answer);
    // Removes the last operation. REQUIRES: it is a running read, and nothing has ended since it began.
    void dropLastRead();
    // Lowers what is promised about the key, for past operations too. Never raises it.
    void weaken(Continuity continuity) { m_continuity = std::max(m_continuity, continuity); }

    // Judges the whole history, and adds to counts.byPromise what the operation `ended` had to fulfil.
    // Returns false if the history breaks a promise.
    [[nodiscard]] bool judge(history::OpId ended, Counts& counts) const;
    // Returns the shortest witness of the violations, or nothing if there is none.
    std::optional<Witness> witness() const;

private:
    history::Promises promises() const;
    std::vector<history::OpId> allIds() const;
    // Operations that are not in `kept` become failed reads, so that ids and steps stay the same.
    history::History historyOf(const std::vector<history::OpId>& kept) const;
    Witness witnessOf(const history::Violation& violation, const std::vector<history::OpId>& ids) const;
    Step stepOf(const history::Operation& operation, const std::vector<history::OpId>& ids) const;

    QByteArray m_key;
    int m_replicas;
    Continuity m_continuity = Continuity::Steady;
    std::vector<history::Operation> m_operations; // by id
    std::vector<history::OpId> m_events;          // each id at its beginning, and again at its end
    QStringList m_nodes;                          // by Operation::node
};

} // namespace ringmaster::check
