// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/checkers.h"

#include "nodecore/lab/check/history/conditions.h"

#include <algorithm>
#include <set>

namespace ringmaster::history {

namespace {

bool hasExpiredBefore(const Operation& write, const Operation& answer)
{
    return write.ttl > Duration{0} && write.answered() && answer.began.time - write.ended.time >= write.ttl;
}

class HistoryChecker {
public:
    HistoryChecker(const History& history, const Promises& promises)
        : m_history(history)
        , m_promises(promises)
        , m_causality(history)
        , m_visibility(promises, m_causality)
    {
        for (const Operation& operation : history.operations())
            m_byKey[operation.key].push_back(&operation);
    }

    std::vector<Violation> violations();

private:
    void object(int rule, const Operation& at, const QString& what);
    bool mustBeVisible(const Operation& write, const Operation& read) const
    {
        return m_visibility.mustBeVisible(write, read);
    }

    void checkRead(const Operation& read, const Operations& ofKey);
    void checkWrite(const Operation& write, const Operations& ofKey);
    void checkWritten(const Operation& answer);
    void checkDots(const Operation& answer);
    void checkExpiry(const Operation& answer);
    void checkNotSuperseded(const Operation& read, const Operations& ofKey);
    void checkSeesWrites(int rule, const Operation& read, const Operations& ofKey, const OpSet& deleted);
    void checkContext(const Operation& write);
    void checkOwnWrites(const Operation& read, const Operations& ofKey, const OpSet& deleted);
    void checkShowsWrite(const Operation& write);
    void checkCopies(const Operation& write);
    void checkListing(const Operation& listing);
    void checkPage(const Operation& page, const std::set<QByteArray>& listed);
    OpSet hiddenByDeletes(const Operations& ofKey, const OpSet& deleted) const;
    const Operation* proofOfKey(const Operation& listing, const Operations& ofKey) const;

    const History& m_history;
    const Promises& m_promises;
    Causality m_causality;
    Visibility m_visibility;
    std::map<QByteArray, Operations> m_byKey;
    std::map<std::pair<QByteArray, Label>, Seen> m_dots;
    std::vector<Violation> m_violations;
};

void HistoryChecker::object(int rule, const Operation& at, const QString& what)
{
    m_violations.push_back({rule, what, at.ended});
}

// Rule 2: each value was written to this key before it was seen, and appears once.
void HistoryChecker::checkWritten(const Operation& answer)
{
    std::set<QByteArray> values;
    for (const Seen& seen : answer.answer) {
        if (seen.tombstone)
            continue;
        const QString value = QString::fromUtf8(seen.value.left(24));
        if (!values.insert(seen.value).second)
            object(2, answer, QStringLiteral("%1 appears twice in one answer").arg(value));
        const std::optional<OpId> id = m_history.writerOf(answer.key, seen.value);
        if (!id || m_history.at(*id).began.step > answer.ended.step) {
            object(2, answer, QStringLiteral("%1 was never written to this key").arg(value));
            continue;
        }
        if (m_history.at(*id).outcome == Outcome::NotDone)
            object(2, answer,
                   QStringLiteral("the write was reported as certainly failed: ") +
                       describe(m_history.at(*id)));
    }
}

// Rule 2: a dot identifies one write.
void HistoryChecker::checkDots(const Operation& answer)
{
    for (const Seen& seen : answer.answer) {
        const auto [known, isNew] = m_dots.try_emplace({answer.key, seen.dot}, seen);
        const Seen& first = known->second;
        if (isNew || (first.tombstone == seen.tombstone && first.value == seen.value))
            continue;
        object(2, answer,
               QStringLiteral("one dot with two contents: \"%1\" and \"%2\"")
                   .arg(QString::fromUtf8(first.value), QString::fromUtf8(seen.value)));
    }
}

// Rule 13. A placement, which has no quorum, shows what is stored.
void HistoryChecker::checkExpiry(const Operation& answer)
{
    // An expired overwrite, or its tombstone, is among the siblings that it hides.
    const bool hidesAll = answer.answer.size() > 1 && std::ranges::all_of(answer.answer, &Seen::isHidden);
    for (const Seen& seen : answer.answer) {
        const std::optional<OpId> id =
            seen.tombstone ? std::nullopt : m_history.writerOf(answer.key, seen.value);
        if (!id)
            continue;
        const Operation& write = m_history.at(*id);
        const bool isJudged = write.ttl == Duration{0} || !m_promises.clocksDiffer;
        const bool mayHaveLost =
            hidesAll && m_visibility.mayHaveLostToExpired(write, answer, m_byKey.at(answer.key));
        if (isJudged && seen.isHidden && !mayBeDue(write, answer.ended.time) && !mayHaveLost)
            object(13, answer, QStringLiteral("hidden, although it has not expired: ") + describe(write));
        if (isJudged && !seen.isHidden && hasExpiredBefore(write, answer) && answer.quorum > 0)
            object(13, answer, QStringLiteral("shown, although it has expired: ") + describe(write));
    }
}

// Rule 2: no value returns that an acknowledged write or delete had superseded.
void HistoryChecker::checkNotSuperseded(const Operation& read, const Operations& ofKey)
{
    for (const Seen& seen : read.answer) {
        const std::optional<OpId> writer =
            seen.tombstone ? std::nullopt : m_history.writerOf(read.key, seen.value);
        if (!writer)
            continue;
        for (const Operation* later : ofKey) {
            if (!mustBeVisible(*later, read) || !m_causality.behind(later->id).surely.contains(*writer))
                continue;
            object(2, read,
                   QStringLiteral("%1 is back; it was superseded by %2")
                       .arg(QString::fromUtf8(seen.value), describe(*later)));
            break;
        }
    }
}

// Rules 1 and 4: the answer reflects every write that was acknowledged before the read began.
void HistoryChecker::checkSeesWrites(int rule, const Operation& read, const Operations& ofKey,
                                     const OpSet& deleted)
{
    OpSet accounted = m_causality.shownBy(read.id).maybe;
    accounted.insertAll(deleted);
    for (const Operation* write : ofKey) {
        if (write->kind == OpKind::Write && mustBeVisible(*write, read) && !accounted.contains(write->id))
            object(rule, read, QStringLiteral("an acknowledged write is missing: ") + describe(*write));
    }
}

// Rule 5: the context of a write's answer covers the write and everything that it had seen.
void HistoryChecker::checkContext(const Operation& write)
{
    PlainContext needed = write.sent;
    if (write.dot)
        needed[write.dot->first] = std::max(needed[write.dot->first], write.dot->second);
    for (const auto& [actor, counter] : needed) {
        if (!covers(write.got, {actor, counter}))
            object(5, write, QStringLiteral("the returned context does not cover the context that was sent"));
    }
}

// Rule 5: a client's read reflects its own earlier writes, except those removed by reaping.
void HistoryChecker::checkOwnWrites(const Operation& read, const Operations& ofKey, const OpSet& deleted)
{
    for (const Operation* own : ofKey) {
        if (m_promises.reaps && (own->kind == OpKind::Delete || deleted.contains(own->id)))
            continue;
        if (own->client == read.client && own->dot && mustBeVisible(*own, read) &&
            !covers(read.got, *own->dot))
            object(5, read, QStringLiteral("this read does not reflect the client's own ") + describe(*own));
    }
}

// Rule 6: nothing can supersede a write before its own answer.
void HistoryChecker::checkShowsWrite(const Operation& write)
{
    const bool isShown = std::any_of(write.answer.begin(), write.answer.end(), [&write](const Seen& seen) {
        return seen.dot == write.dot && seen.tombstone == (write.kind == OpKind::Delete) &&
               seen.value == write.value;
    });
    if (!isShown)
        object(6, write, QStringLiteral("this answer does not show the write: ") + describe(write));
}

// Rule 7. A lost disk may have held one of the copies.
void HistoryChecker::checkCopies(const Operation& write)
{
    const auto isMeanwhile = [&write](int step) {
        return step >= write.began.step && step <= write.ended.step;
    };
    const std::optional<StoreLoss>& loss = m_promises.loss;
    const bool lostMeanwhile =
        loss && (isMeanwhile(loss->step) || std::ranges::any_of(loss->earlierSteps, isMeanwhile));
    const int needed = write.quorum - (lostMeanwhile ? 1 : 0);
    if (m_promises.copiesCount && write.copies && *write.copies < needed)
        object(7, write,
               QStringLiteral("%1 durable copies when it was acknowledged: ").arg(*write.copies) +
                   describe(write));
}

// Rule 8. A key must be listed if an acknowledged write of it must be visible and no delete may have begun.
void HistoryChecker::checkListing(const Operation& listing)
{
    std::set<QByteArray> listed;
    for (const QByteArray& key : listing.listed) {
        const QString name = QString::fromUtf8(key);
        if (!listed.insert(key).second)
            object(8, listing, QStringLiteral("%1 is listed twice").arg(name));
        const auto ofKey = m_byKey.find(key);
        const bool wasWritten =
            ofKey != m_byKey.end() &&
            std::any_of(ofKey->second.begin(), ofKey->second.end(), [&listing](const Operation* write) {
                return write->kind == OpKind::Write && write->mayBeThere() &&
                       write->began.step < listing.ended.step;
            });
        if (!wasWritten)
            object(8, listing, QStringLiteral("%1 is listed but was never written").arg(name));
    }
    if (listing.page)
        return checkPage(listing, listed);
    for (const auto& [key, ofKey] : m_byKey) {
        if (const Operation* missing = listed.contains(key) ? nullptr : proofOfKey(listing, ofKey))
            object(8, listing, QStringLiteral("a key is not listed: ") + describe(*missing));
    }
}

// An overwrite that has lost to a concurrent one stays hidden when the winner is deleted or expires. Returns
// those that an answer has shown and that may be hidden so, with all that they have replaced.
OpSet HistoryChecker::hiddenByDeletes(const Operations& ofKey, const OpSet& deleted) const
{
    OpSet hidden;
    for (const Operation* overwrite : ofKey) {
        const auto hides = [&](const Operation* rival) {
            return rival->replacesAll && deleted.contains(rival->id) &&
                   m_visibility.mayWinOver(*rival, *overwrite);
        };
        const auto shows = [&](const Operation* witness) {
            return m_causality.shownBy(witness->id).surely.contains(overwrite->id);
        };
        if (overwrite->replacesAll && !deleted.contains(overwrite->id) && std::ranges::any_of(ofKey, hides) &&
            std::ranges::any_of(ofKey, shows)) {
            hidden.insert(overwrite->id);
            hidden.insertAll(m_causality.behind(overwrite->id).maybe);
        }
    }
    return hidden;
}

// Returns a write because of which the listing must have the key, or null.
const Operation* HistoryChecker::proofOfKey(const Operation& listing, const Operations& ofKey) const
{
    OpSet deleted = m_visibility.supersededByDeletes(listing, ofKey);
    deleted.insertAll(hiddenByDeletes(ofKey, deleted));
    const auto proof = std::ranges::find_if(ofKey, [&](const Operation* write) {
        return write->kind == OpKind::Write && mustBeVisible(*write, listing) && !deleted.contains(write->id);
    });
    return proof == ofKey.end() ? nullptr : *proof;
}

// Rule 8. A range reads sloppily, so it may show a deleted value, but no expired one.
void HistoryChecker::checkPage(const Operation& page, const std::set<QByteArray>& listed)
{
    const auto mayBeShown = [&](const Operation* write) {
        return write->kind == OpKind::Write && write->mayBeThere() && write->began.step < page.ended.step &&
               (m_promises.clocksDiffer || !hasExpiredBefore(*write, page));
    };
    const auto& [covered, count] = *page.page;
    const qsizetype unnamed = count - std::ssize(page.listed);
    qsizetype certain = 0; // of the keys that are not listed
    qsizetype possible = 0;
    for (auto each = m_byKey.lower_bound(covered.start);
         each != m_byKey.end() && covered.contains(each->first); ++each) {
        const auto& [key, ofKey] = *each;
        const bool mayExist = std::ranges::any_of(ofKey, mayBeShown);
        if (listed.contains(key) && !mayExist)
            object(8, page,
                   QStringLiteral("a range has %1, which can have no value").arg(QString::fromUtf8(key)));
        if (listed.contains(key) || !mayExist)
            continue;
        ++possible;
        if (const Operation* proof = proofOfKey(page, ofKey); proof && ++certain > unnamed)
            object(8, page, QStringLiteral("a range lacks a key: ") + describe(*proof));
    }
    if (unnamed > possible)
        object(8, page, QStringLiteral("a range counts %1 of at most %2 keys").arg(unnamed).arg(possible));
}

void HistoryChecker::checkRead(const Operation& read, const Operations& ofKey)
{
    checkWritten(read);
    checkDots(read);
    checkExpiry(read);
    if (!read.isFinal && !m_promises.overlapCounts)
        return;
    const OpSet deleted = m_visibility.supersededByDeletes(read, ofKey);
    checkSeesWrites(read.isFinal ? 1 : 4, read, ofKey, deleted);
    if (!read.isFinal)
        checkOwnWrites(read, ofKey, deleted);
    checkNotSuperseded(read, ofKey);
}

void HistoryChecker::checkWrite(const Operation& write, const Operations& ofKey)
{
    // Rule 12.
    if (const auto wrong = checkCondition(write, ofKey, m_visibility, m_causality))
        object(12, write, *wrong);
    if (write.isRefused)
        return checkRead(decidingRead(write), ofKey);
    if (!write.answered())
        return;
    checkWritten(write);
    checkDots(write);
    checkExpiry(write);
    checkContext(write);
    checkShowsWrite(write);
    checkCopies(write);
}

std::vector<Violation> HistoryChecker::violations()
{
    for (const Operation& operation : m_history.operations()) {
        if (operation.isWriting())
            checkWrite(operation, m_byKey.at(operation.key));
        else if (operation.answered() && operation.kind == OpKind::List)
            checkListing(operation);
        else if (operation.answered())
            checkRead(operation, m_byKey.at(operation.key));
    }
    std::stable_sort(m_violations.begin(), m_violations.end(),
                     [](const Violation& a, const Violation& b) { return a.at.step < b.at.step; });
    return std::move(m_violations);
}

} // namespace

std::vector<Violation> checkHistory(const History& history, const Promises& promises)
{
    return HistoryChecker(history, promises).violations();
}

} // namespace ringmaster::history
