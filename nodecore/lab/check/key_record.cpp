// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/key_record.h"

#include "nodecore/lab/check/delta_debugging.h"
#include "nodecore/lab/check/history/visibility.h"

#include <QRegularExpression>

#include <numeric>

namespace ringmaster::check {

using namespace Qt::StringLiterals;
using history::History;
using history::Operation;
using history::OpId;
using history::OpKind;
using history::Outcome;
using history::Violation;

namespace {

// Takes from the operation what a changed cluster does not promise any more.
Operation weakened(Operation operation, Continuity continuity, int replicas)
{
    if (continuity == Continuity::Steady)
        return operation;
    operation.isFinal = false;
    if (2 * operation.primaries <= replicas)
        operation.primaries = operation.quorum = 0;
    return operation;
}

QStringList valuesIn(const Operation& operation)
{
    QStringList values;
    for (const history::Seen& seen : operation.answer) {
        if (!seen.tombstone)
            values.append(QString::fromUtf8(seen.value.left(24)));
    }
    values.sort();
    return values;
}

std::optional<int> indexIn(const std::vector<OpId>& ids, OpId id)
{
    const auto found = std::ranges::find(ids, id);
    return found == ids.end() ? std::nullopt : std::optional(static_cast<int>(found - ids.begin()));
}

// The judges end a sentence with the description of an operation. Replaces it by the number of its step.
QString withStepNumber(const QString& objection, const std::vector<OpId>& ids)
{
    static const QRegularExpression described(u"\\bop (\\d+): .*$"_s);
    const QRegularExpressionMatch match = described.match(objection);
    const std::optional<int> index =
        match.hasMatch() ? indexIn(ids, match.captured(1).toInt()) : std::nullopt;
    return index ? objection.left(match.capturedStart()) + u"step %1"_s.arg(*index + 1) : objection;
}

double msBetween(MonoTime from, MonoTime to)
{
    return std::chrono::duration<double, std::milli>(to - from).count();
}

void countRead(const Operation& read, const History& history, const history::Promises& promises,
               Counts& counts)
{
    const history::Causality causality(history);
    const history::Visibility visibility(promises, causality);
    bool followsWrite = false;
    bool followsReplacement = false;
    for (const Operation& write : history.operations()) {
        if (!visibility.mustBeVisible(write, read))
            continue;
        followsWrite |= write.kind == OpKind::Write;
        followsReplacement |= !causality.behind(write.id).surely.ids().empty();
    }
    counts.of(Promise::StrictReadsAreFresh) += followsWrite && !read.isFinal;
    counts.of(Promise::DeletedStaysDeleted) += followsReplacement;
}

} // namespace

KeyRecord::KeyRecord(QByteArray key, int replicas)
    : m_key(std::move(key))
    , m_replicas(replicas)
{}

OpId KeyRecord::begin(Operation operation, const QString& node)
{
    if (!m_nodes.contains(node))
        m_nodes.append(node);
    operation.id = static_cast<OpId>(m_operations.size());
    operation.key = m_key;
    operation.node = static_cast<int>(m_nodes.indexOf(node));
    m_events.push_back(operation.id);
    operation.began.step = static_cast<int>(m_events.size());
    m_operations.push_back(std::move(operation));
    return m_operations.back().id;
}

void KeyRecord::end(OpId id, Operation answer)
{
    m_events.push_back(id);
    Operation& operation = m_operations[size_t(id)];
    operation.ended = {answer.ended.time, 0, static_cast<int>(m_events.size())};
    operation.outcome = answer.outcome;
    operation.error = std::move(answer.error);
    operation.answer = std::move(answer.answer);
    operation.got = std::move(answer.got);
    operation.dot = answer.dot;
}

void KeyRecord::dropLastRead()
{
    m_operations.pop_back();
    m_events.pop_back();
}

history::Promises KeyRecord::promises() const
{
    return {.overlapCounts = m_continuity != Continuity::StoreLost,
            .replicas = m_replicas,
            .copiesCount = false,
            .reaps = true};
}

std::vector<OpId> KeyRecord::allIds() const
{
    std::vector<OpId> ids(m_operations.size());
    std::iota(ids.begin(), ids.end(), 0);
    return ids;
}

History KeyRecord::historyOf(const std::vector<OpId>& kept) const
{
    Operation leftOut;
    leftOut.key = m_key;
    leftOut.outcome = Outcome::NotDone;
    History history;
    for (const OpId id : m_events) {
        const Operation& operation = std::ranges::binary_search(kept, id) ? at(id) : leftOut;
        if (size_t(id) == history.operations().size())
            history.begin(weakened(operation, m_continuity, m_replicas));
        else
            history.end(id, operation);
    }
    return history;
}

bool KeyRecord::judge(OpId ended, Counts& counts) const
{
    const History history = historyOf(allIds());
    if (!checkHistory(history, promises()).empty())
        return false;
    const Operation& operation = history.at(ended);
    if (operation.answered() && operation.isWriting())
        ++counts.of(Promise::ContextsAdvance);
    else if (operation.answered())
        countRead(operation, history, promises(), counts);
    return true;
}

// Leaving out an operation can cause objections that the whole history does not deserve: a value seems never
// written, or a write seems lost. So a subsequence counts only if it gets the very same objection.
std::optional<Witness> KeyRecord::witness() const
{
    std::optional<Witness> shortest;
    for (const Violation& violation : checkHistory(historyOf(allIds()), promises())) {
        const auto isSame = [&violation](const Violation& other) {
            return other.at.step == violation.at.step && other.what == violation.what;
        };
        const std::vector<OpId> ids = minimized(allIds(), [&](const std::vector<OpId>& kept) {
            return std::ranges::any_of(checkHistory(historyOf(kept), promises()), isSame);
        });
        if (!shortest || ids.size() < shortest->steps.size())
            shortest = witnessOf(violation, ids);
    }
    return shortest;
}

Witness KeyRecord::witnessOf(const Violation& violation, const std::vector<OpId>& ids) const
{
    const int offender = indexIn(ids, m_events[size_t(violation.at.step - 1)]).value_or(0);
    Witness witness{.promise = promiseOfRule(violation.rule),
                    .key = m_key,
                    .objection = u"In step %1, %2."_s.arg(QString::number(offender + 1),
                                                          withStepNumber(violation.what, ids)),
                    .steps = {},
                    .offender = offender,
                    .outOf = static_cast<int>(m_operations.size())};
    for (const OpId id : ids)
        witness.steps.push_back(stepOf(at(id), ids));
    return witness;
}

Step KeyRecord::stepOf(const Operation& operation, const std::vector<OpId>& ids) const
{
    const MonoTime start = at(ids.front()).began.time;
    MonoTime latest = start;
    for (const OpId id : ids)
        latest = std::max({latest, at(id).began.time, at(id).ended.time});
    const bool isRunning = operation.outcome == Outcome::Running;
    return {.client = operation.client,
            .node = m_nodes.at(operation.node),
            .kind = operation.kind,
            .value = QString::fromUtf8(operation.value),
            .replaces = operation.basedOn ? valuesIn(at(*operation.basedOn)) : QStringList(),
            .basedOn = operation.basedOn ? indexIn(ids, *operation.basedOn) : std::nullopt,
            .quorum = operation.quorum,
            .isStrict = operation.primaries >= operation.quorum,
            .outcome = operation.outcome,
            .returned = valuesIn(operation),
            .beganMs = msBetween(start, operation.began.time),
            .endedMs = msBetween(start, isRunning ? latest : operation.ended.time)};
}

} // namespace ringmaster::check
