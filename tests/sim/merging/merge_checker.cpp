// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/merge_checker.h"

#include "nodecore/lab/check/history/visibility.h"

#include <algorithm>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

namespace {

struct Contribution {
    const MergingCall* call = nullptr;
    ItemChange change;
    // Without a dot: the contexts of the answers that have shown it.
    std::vector<PlainContext> witnesses = {};

    bool isIncrement() const { return change.verb == ItemChange::Verb::Increment; }
    bool isShownIn(const Items& items) const;
    bool isSurelyIn(const PlainContext& context) const;
};

bool Contribution::isShownIn(const Items& items) const
{
    const auto item = items.find(change.name);
    if (item == items.end() || !isIncrement())
        return item != items.end() && item->second == change.bytes;
    const auto lastDigit = [](qint64 sum) { return (sum % incrementBase - incrementBase) % incrementBase; };
    qint64 sum = item->second.toLongLong();
    for (qint64 power = change.by; power != 1; power /= incrementBase)
        sum = (sum - lastDigit(sum)) / incrementBase;
    return lastDigit(sum) != 0;
}

bool Contribution::isSurelyIn(const PlainContext& context) const
{
    if (call->operation.dot)
        return covers(context, *call->operation.dot);
    return std::ranges::any_of(witnesses, [&](const PlainContext& witness) {
        return std::ranges::all_of(witness, [&](Label dot) { return covers(context, dot); });
    });
}

bool mayAffect(const MergingCall& write, const MergingCall& answer)
{
    return write.operation.mayBeThere() && !answer.precedes(write);
}

bool hasChange(const MergingCall& write, ItemChange::Verb verb, const QByteArray& name)
{
    return std::ranges::any_of(
        write.changes, [&](const ItemChange& each) { return each.verb == verb && each.name == name; });
}

// True if the replica that applied the write may have held the contribution.
bool mayHaveMet(const MergingCall& write, const Contribution& part)
{
    return &write != part.call && mayAffect(*part.call, write) &&
           (!write.operation.answered() || !part.call->operation.dot || part.isSurelyIn(write.operation.got));
}

bool mayRemove(const MergingCall& write, const Contribution& part)
{
    if (write.clears == MergingCall::Clears::WhatWasRead)
        return part.call->operation.began.event < write.operation.began.event &&
               (!part.call->operation.dot || part.isSurelyIn(write.operation.sent));
    return (write.clears == MergingCall::Clears::Everything ||
            hasChange(write, ItemChange::Verb::Remove, part.change.name)) &&
           mayHaveMet(write, part);
}

bool isOverBefore(const Operation& write, const Operation& later)
{
    return write.ttl > Duration{0} && write.answered() && later.began.time - write.ended.time >= write.ttl;
}

class MergeChecker {
public:
    MergeChecker(const MergingCalls& calls, const Promises& promises);
    Q_DISABLE_COPY_MOVE(MergeChecker)
    std::optional<Violation> check(const MergingCall& answer) const;

private:
    void noteWitness(const MergingCall& answer);
    bool mustKnow(const MergingCall& answer, const MergingCall& write) const;
    bool surelyRemoves(const MergingCall& write, const Contribution& part) const;
    bool mayExpire(const MergingCall& write, const Contribution& part, const MergingCall& answer) const;
    bool isLost(const Contribution& part, const MergingCall& answer) const;
    std::optional<QString> whyUnfounded(const QByteArray& name, const MergingCall& answer) const;

    const MergingCalls& m_calls;
    const Promises& m_promises;
    const History m_noHistory{}; // the rule of quorums needs none
    const Causality m_noCausality{m_noHistory};
    const Visibility m_visibility{m_promises, m_noCausality};
    std::map<QByteArray, std::vector<Contribution>> m_byName;
};

MergeChecker::MergeChecker(const MergingCalls& calls, const Promises& promises)
    : m_calls(calls)
    , m_promises(promises)
{
    for (const MergingCall& call : calls) {
        for (const ItemChange& change : call.changes) {
            if (change.verb != ItemChange::Verb::Remove)
                m_byName[change.name].push_back({&call, change});
        }
    }
    for (const MergingCall& call : calls) {
        if (call.shown)
            noteWitness(call);
    }
}

// A member that was added twice does not tell which add it stems from.
void MergeChecker::noteWitness(const MergingCall& answer)
{
    const auto isSource = [&](const Contribution& part) {
        return mayAffect(*part.call, answer) && part.isShownIn(*answer.shown);
    };
    for (auto& [name, parts] : m_byName) {
        for (Contribution& part : parts) {
            if (part.call->isInDoubt() && isSource(part) &&
                (part.isIncrement() || std::ranges::count_if(parts, isSource) == 1))
                part.witnesses.push_back(answer.operation.got);
        }
    }
}

bool MergeChecker::mustKnow(const MergingCall& answer, const MergingCall& write) const
{
    if (write.operation.dot && covers(answer.operation.got, *write.operation.dot))
        return true;
    return !answer.operation.isWriting() && write.precedes(answer) &&
           m_visibility.mustBeVisible(write.operation, answer.operation);
}

bool MergeChecker::surelyRemoves(const MergingCall& write, const Contribution& part) const
{
    if (&write == part.call || !write.operation.dot)
        return false;
    const bool removes = hasChange(write, ItemChange::Verb::Remove, part.change.name);
    const bool replaces = removes || write.clears == MergingCall::Clears::Everything ||
                          hasChange(write, ItemChange::Verb::Put, part.change.name);
    if (part.isSurelyIn(write.operation.sent) || (replaces && part.isSurelyIn(write.operation.got)))
        return true;
    if (!removes)
        return false;
    MergingCall read;
    read.operation.began = write.operation.began;
    read.operation.ended = write.operation.ended;
    read.operation.primaries = write.primariesRead;
    return mustKnow(read, *part.call);
}

// The TTL of a write also ends the later contributions that arrive before it is over.
bool MergeChecker::mayExpire(const MergingCall& write, const Contribution& part,
                             const MergingCall& answer) const
{
    if (m_promises.clocksDiffer)
        return write.operation.ttl > Duration{0};
    return mayBeDue(write.operation, answer.operation.ended.time) &&
           !isOverBefore(write.operation, part.call->operation);
}

bool MergeChecker::isLost(const Contribution& part, const MergingCall& answer) const
{
    if (part.isShownIn(*answer.shown) ||
        !(part.isSurelyIn(answer.operation.got) || mustKnow(answer, *part.call)))
        return false;
    const auto item = answer.shown->find(part.change.name);
    const bool hasOtherValue = item != answer.shown->end() && !part.isIncrement();
    if (hasOtherValue && item->second > part.change.bytes)
        return false; // of concurrent values the greatest is shown
    return std::ranges::none_of(m_calls, [&](const MergingCall& write) {
        const bool replaces = hasOtherValue && hasChange(write, ItemChange::Verb::Put, part.change.name);
        return mayAffect(write, answer) && (mayRemove(write, part) || mayExpire(write, part, answer) ||
                                            (replaces && mayHaveMet(write, part)));
    });
}

std::optional<QString> MergeChecker::whyUnfounded(const QByteArray& name, const MergingCall& answer) const
{
    QString why = u"is not what the writes that may exist add up to"_s;
    const auto parts = m_byName.find(name);
    if (parts == m_byName.end())
        return why;
    qint64 sum = 0;
    for (const Contribution& part : parts->second) {
        if (!mayAffect(*part.call, answer) || !part.isShownIn(*answer.shown))
            continue;
        const auto removal = std::ranges::find_if(m_calls, [&](const MergingCall& write) {
            return surelyRemoves(write, part) && mustKnow(answer, write);
        });
        if (removal != m_calls.end())
            why = u"is back from [%1] after [%2]"_s.arg(describe(*part.call), describe(*removal));
        else if (part.isIncrement())
            sum += part.change.by;
        else
            return std::nullopt;
    }
    return sum != 0 && QByteArray::number(sum) == answer.shown->at(name) ? std::nullopt : std::optional(why);
}

std::optional<Violation> MergeChecker::check(const MergingCall& answer) const
{
    const auto violation = [&answer](int rule, const QString& what) {
        return Violation{rule, what + u" in "_s + describe(answer), answer.operation.ended};
    };
    for (const auto& [name, bytes] : *answer.shown) {
        if (const std::optional<QString> why = whyUnfounded(name, answer))
            return violation(2, u"the item \"%1\" %2"_s.arg(QString::fromUtf8(name), *why));
    }
    for (const auto& [name, parts] : m_byName) {
        for (const Contribution& part : parts) {
            if (isLost(part, answer))
                return violation(answer.operation.isFinal ? 1 : 4,
                                 u"[%1] is missing"_s.arg(describe(*part.call)));
        }
    }
    const auto keepsAlive = [&answer](const MergingCall& write) {
        return !write.changes.empty() && mayAffect(write, answer) &&
               !isOverBefore(write.operation, answer.operation);
    };
    if (!answer.shown->empty() && !m_promises.clocksDiffer && std::ranges::none_of(m_calls, keepsAlive))
        return violation(13, u"an expired value is shown"_s);
    return std::nullopt;
}

} // namespace

std::vector<Violation> checkMerges(const MergingCalls& calls, const Promises& promises)
{
    const MergeChecker checker(calls, promises);
    std::vector<Violation> found;
    for (const MergingCall& call : calls) {
        if (const std::optional<Violation> violation = call.shown ? checker.check(call) : std::nullopt)
            found.push_back(*violation);
    }
    return found;
}

} // namespace ringmaster::sim
