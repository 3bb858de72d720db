// SPDX-License-Identifier: GPL-3.0-or-later
// The results of a check: counts for each promise, and the operations that show a violation. Plain values.
#pragma once

#include "nodecore/lab/check/history/history.h"

#include <QStringList>

#include <array>

namespace ringmaster::check {

// The rules of history/checkers.h that a client can observe, grouped for people.
enum class Promise {
    NoWriteLost,         // rules 1 and 6; counts acknowledged writes that a final read has verified
    ContextsAdvance,     // rule 5; counts acknowledged writes and deletes
    DeletedStaysDeleted, // rule 2; counts reads that had to reflect a delete or an overwrite
    StrictReadsAreFresh, // rule 4; counts reads before the final one that had to see a write
    // Of strict keys; both are rule 16.
    LocksExclude,     // counts the times that a lock was taken
    CountersAreExact, // counts acknowledged increments
};
inline constexpr std::array allPromises{Promise::NoWriteLost,         Promise::ContextsAdvance,
                                        Promise::DeletedStaysDeleted, Promise::StrictReadsAreFresh,
                                        Promise::LocksExclude,        Promise::CountersAreExact};

// A run checks one kind of keys.
enum class KeyKind { Ordinary, Strict };
constexpr KeyKind kindOf(Promise promise)
{
    return promise < Promise::LocksExclude ? KeyKind::Ordinary : KeyKind::Strict;
}

// rule: of a Violation.
Promise promiseOfRule(int rule);

struct Counts {
    qint64 operations = 0;   // that have ended and were judged
    qint64 failed = 0;       // of these; a failed request breaks no promise
    qint64 verifiedKeys = 0; // passed their final reads
    // Retired without a binding final read: a primary was away for too long, or the cluster has changed.
    qint64 unverifiedKeys = 0;
    std::array<qint64, allPromises.size()> byPromise = {};

    // False if so few requests have succeeded that no read had to see a write.
    bool isConclusive() const
    {
        return of(Promise::NoWriteLost) + of(Promise::StrictReadsAreFresh) + of(Promise::CountersAreExact) >
               0;
    }
    qint64& of(Promise promise) { return byPromise[static_cast<size_t>(promise)]; }
    qint64 of(Promise promise) const { return byPromise[static_cast<size_t>(promise)]; }
};

// One operation of a witness.
struct Step {
    int client = 0; // from 0
    QString node;   // that received the request
    history::OpKind kind = history::OpKind::Read;
    QString value;              // of a write
    QStringList replaces;       // the values in the answer whose context a write or delete carried
    std::optional<int> basedOn; // index of the step that got this answer, if it is part of the witness
    int quorum = 0;             // R or W
    bool isStrict = false;      // only primaries counted
    history::Outcome outcome = history::Outcome::Running;
    QStringList returned; // the values in the answer
    double beganMs = 0;   // since the first step began
    double endedMs = 0;   // a running step ends with the witness
    QString text = {};    // of a step on a strict key; replaces what describe() would say
};

// A violation, with the operations that show it. Without any one of them the judge would not object; for a
// strict key they are those around the wrong answer.
struct Witness {
    Promise promise = Promise::NoWriteLost;
    QByteArray key;
    QString objection;       // the judge's sentence; it counts steps from 1
    std::vector<Step> steps; // in the order in which they began
    int offender = 0;        // index of the step with the wrong answer
    int outOf = 0;           // number of operations in the key's history
};

// "client 2 writes v3 over v1 through n2 (W=2, strict): acknowledged".
QString describe(const Step& step);

} // namespace ringmaster::check
