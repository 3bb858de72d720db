// SPDX-License-Identifier: GPL-3.0-or-later
// Builds histories by hand for the tests of the checkers, with three replicas.
#pragma once

#include "tests/sim/judges.h"

#include <QList>

namespace ringmaster::sim {

// Adds operations to a history; each one ends before the next begins.
class HistoryBuilder {
public:
    OpId write(const QByteArray& value, std::optional<OpId> basedOn, std::vector<Seen> after,
               std::vector<Holder> holders = {{0, false}, {1, false}})
    {
        const OpId id = m_history.begin(writing(OpKind::Write, value, basedOn));
        end(id, std::move(after), std::move(holders));
        return id;
    }
    OpId replaceAll(const Seen& written, Duration ttl = {})
    {
        Operation operation = writing(OpKind::Write, written.value, {});
        operation.replacesAll = true;
        operation.ttl = ttl;
        const OpId id = m_history.begin(operation);
        end(id, {written}, {{0, false}, {1, false}});
        return id;
    }
    OpId remove(std::optional<OpId> basedOn, std::vector<Seen> after)
    {
        const OpId id = m_history.begin(writing(OpKind::Delete, {}, basedOn));
        end(id, std::move(after), {{0, false}, {1, false}});
        return id;
    }
    OpId fail(OpKind kind, const QByteArray& value, std::optional<OpId> basedOn, Outcome outcome,
              bool replacesAll = false)
    {
        Operation operation = writing(kind, value, basedOn);
        operation.replacesAll = replacesAll;
        const OpId id = m_history.begin(operation);
        Operation answer;
        answer.ended.time = now;
        answer.outcome = outcome;
        m_history.end(id, std::move(answer));
        return id;
    }
    OpId read(std::vector<Seen> seen, bool isFinal = false, int client = 0, std::vector<Holder> answered = {})
    {
        Operation operation;
        operation.began.time = now;
        operation.key = key;
        operation.isFinal = isFinal;
        operation.client = client;
        operation.quorum = operation.primaries = quorum;
        const OpId id = m_history.begin(operation);
        end(id, std::move(seen), std::move(answered));
        return id;
    }
    OpId list(const std::vector<QByteArray>& keys, bool isFinal = false, std::optional<PageClaim> page = {})
    {
        Operation operation;
        operation.began.time = now;
        operation.kind = OpKind::List;
        operation.isFinal = isFinal;
        operation.quorum = operation.primaries = quorum;
        const OpId id = m_history.begin(operation);
        Operation answer;
        answer.ended.time = now;
        answer.outcome = Outcome::Acknowledged;
        answer.listed = keys;
        answer.page = std::move(page);
        m_history.end(id, std::move(answer));
        return id;
    }
    OpId finalRead(std::vector<Seen> seen) { return read(std::move(seen), true, -1); }

    // R or W of the next requests; only primaries answer.
    int quorum = 2;
    QByteArray key = "k"; // of the next requests
    MonoTime now = {};

    History& history() { return m_history; }
    int steps() const { return m_history.steps(); }

private:
    Operation writing(OpKind kind, const QByteArray& value, std::optional<OpId> basedOn)
    {
        Operation operation;
        operation.began.time = now;
        operation.key = key;
        operation.kind = kind;
        operation.value = value;
        operation.basedOn = basedOn;
        operation.quorum = operation.primaries = quorum;
        if (basedOn)
            operation.sent = m_history.at(*basedOn).got;
        return operation;
    }
    // after: the siblings in the answer; for a write the first one is its own.
    void end(OpId id, std::vector<Seen> after, std::vector<Holder> holders)
    {
        Operation answer;
        answer.ended.time = now;
        answer.outcome = Outcome::Acknowledged;
        answer.holders = std::move(holders);
        answer.got = m_history.at(id).sent;
        for (const Seen& seen : after)
            answer.got[seen.dot.first] = std::max(answer.got[seen.dot.first], seen.dot.second);
        if (m_history.at(id).isWriting())
            answer.dot = after.front().dot;
        answer.answer = std::move(after);
        m_history.end(id, std::move(answer));
    }

    History m_history;
};

inline Seen value(quint64 actor, quint64 counter, const QByteArray& value)
{
    return {{actor, counter}, false, value};
}
inline Seen tombstone(quint64 actor, quint64 counter)
{
    return {{actor, counter}, true, {}};
}

inline QList<int> rulesBroken(HistoryBuilder& story, const Promises& promises = {})
{
    QList<int> rules;
    for (const Violation& violation : checkHistory(story.history(), promises)) {
        if (!rules.contains(violation.rule))
            rules << violation.rule;
    }
    return rules;
}

} // namespace ringmaster::sim
