// SPDX-License-Identifier: GPL-3.0-or-later
// The requests and answers of all clients in one run. The checkers use nothing else.
//
// It uses its own plain types for dots and contexts, so that the checkers do not depend on the code under
// test.
#pragma once

#include "nodecore/base/key_interval.h"
#include "nodecore/base/types.h"
#include "nodecore/lab/check/history/op_set.h"

#include <QByteArray>
#include <QHash>
#include <QString>

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::history {

using Label = std::pair<quint64, quint64>;       // actor, counter
using PlainContext = std::map<quint64, quint64>; // actor → counter

inline bool covers(const PlainContext& context, Label dot)
{
    const auto found = context.find(dot.first);
    return found != context.end() && found->second >= dot.second;
}

enum class OpKind {
    Read,
    Write,
    Delete,
    List, // all keys, page after page; or one page of a range
};

enum class Outcome {
    Running,
    Acknowledged, // a write was acknowledged, a read was answered
    NotDone,      // certainly had no effect
    MayExist,     // a failed write that may have taken effect, or may do so later
};

// A moment of a run. step: its position in the sequence of all beginnings and ends of operations.
struct Moment {
    MonoTime time;
    quint64 event = 0;
    int step = 0;
};

// A sibling in an answer.
struct Seen {
    Label dot;
    bool tombstone = false;
    QByteArray value;      // empty in a tombstone
    bool isHidden = false; // as expired: the client is not shown it, but the answer's context covers it
};

// A node that had stored a write when it was acknowledged, or that answered a read.
struct Holder {
    int node = 0;
    bool isFallback = false; // holds the write as a hint
};

enum class ConditionKind {
    None,
    Absent,    // the key must have no value
    Unchanged, // the sent context must cover every sibling; a key that was read must not be gone
};

// The condition of a write. Its coordinator reads the key before it decides.
struct Condition {
    ConditionKind kind = ConditionKind::None;
    int quorum = 0;    // R of that read
    int primaries = 0; // primaries of each ring that must answer it
};

// What an answered page of a range claims: so many keys of this stretch exist. A count lists none of them.
struct PageClaim {
    KeyInterval covered;
    int count = 0;
};

struct Operation {
    OpId id = 0;
    int client = 0;
    int node = 0;   // that received the request
    QByteArray key; // empty for a List
    OpKind kind = OpKind::Read;
    QByteArray value;            // for a Write; unique within the key
    std::optional<OpId> basedOn; // the answer whose context the write carried; empty for a blind write
    PlainContext sent;           // the context as sent, possibly trimmed
    bool replacesAll = false;    // a write that replaces every version that its coordinator holds
    Duration ttl{0};             // of a Write; 0: none
    bool isFinal = false;        // a read or listing after convergence
    bool isProbe = false;        // sent while only nodes that the quorums can spare are down
    int quorum = 0;              // R or W of the request
    int primaries = 0;           // primaries of each ring that must answer for success
    Condition condition;

    Moment began;
    Moment ended;
    Outcome outcome = Outcome::Running;
    QString error;
    bool isRefused = false;         // the key did not meet the condition
    std::vector<Seen> answer;       // the siblings of the key, unless the operation failed otherwise
    PlainContext got;               // the context in the answer
    std::optional<Label> dot;       // of an acknowledged write
    std::vector<Holder> holders;    // for a refused write: of its coordinator's read; unknown for a List
    std::optional<int> copies;      // for an acknowledged write: the number of durable copies at that time
    std::vector<QByteArray> listed; // for a List, in the order received
    std::optional<PageClaim> page;

    bool isWriting() const { return kind == OpKind::Write || kind == OpKind::Delete; }
    bool answered() const { return outcome == Outcome::Acknowledged; }
    // True for an answered read that shows no value.
    bool isAbsent() const;
    // True for a write whose value may be visible.
    bool mayBeThere() const { return isWriting() && outcome != Outcome::NotDone; }
};

QString describe(const Operation& operation);

class History {
public:
    // Sets the operation's id and step.
    OpId begin(Operation operation);
    // Copies the result from `answer`: outcome, error, isRefused, answer, got, dot, holders, copies, listed,
    // page, ended.
    void end(OpId id, Operation answer);
    // Adds an item of an answered page as a read of its key, with the quorum and the times of the page.
    OpId addItem(OpId page, const QByteArray& key, Operation answer);

    const Operation& at(OpId id) const { return m_operations[size_t(id)]; }
    const std::vector<Operation>& operations() const { return m_operations; }
    // The operation that wrote the value to the key.
    std::optional<OpId> writerOf(const QByteArray& key, const QByteArray& value) const;
    // True if an answer to a client contained this dot of the key.
    bool wasTold(const QByteArray& key, Label dot) const;
    int steps() const { return m_steps; }

private:
    std::vector<Operation> m_operations;
    QHash<std::pair<QByteArray, QByteArray>, OpId> m_writers; // by key and value
    int m_steps = 0;
};

} // namespace ringmaster::history
