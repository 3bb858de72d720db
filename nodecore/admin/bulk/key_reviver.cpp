// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/key_reviver.h"

#include "nodecore/admin/bulk/merging_record.h"
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/engine/version/expiry.h"

#include <QDateTime>

#include <algorithm>
#include <ranges>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList dotsOf(const RemovedKey& removed)
{
    QStringList dots;
    for (const RemovedValue& value : removed.values)
        dots.append(value.dot);
    return dots;
}

bool isOtherJoin(const RemovedKey& removed, const ClientVersion& kept)
{
    return std::ranges::any_of(removed.values, [&kept](const RemovedValue& value) {
        return value.dot == kept.dot && !value.digest.isEmpty() &&
               value.digest != digestOfRemoved(kept.value);
    });
}

// A node lists its versions in the order in which it has superseded them, the latest first. A value that the
// delete superseded together with the removed ones had expired before.
bool hasLaterValue(const ClientKeyHistory& history, const QStringList& dots)
{
    const auto removed = std::ranges::find_if(
        history.versions, [&](const ClientVersion& version) { return dots.contains(version.dot); });
    return removed != history.versions.end() &&
           std::any_of(history.versions.begin(), removed, [&](const ClientVersion& version) {
               return !version.deleted && version.supersededMs != removed->supersededMs;
           });
}

// Returns a sibling for each removed value, if the key has all of these values again and no others, as after
// an earlier undo. Otherwise returns none.
QList<WholeValue> valuesThatAreBack(const ClientValue& present, const QStringList& dots,
                                    const ClientKeyHistory& history)
{
    QList<WholeValue> back;
    QList<ClientSibling> others = present.siblings;
    for (const ClientVersion& version : history.versions) {
        if (!dots.contains(version.dot))
            continue;
        const auto isCopy = [&version](const ClientSibling& sibling) {
            return !sibling.deleted && sibling.value == version.value &&
                   sibling.contentType == version.contentType;
        };
        if (const auto copy = std::ranges::find_if(present.siblings, isCopy); copy != present.siblings.end())
            back.append(copy->whole());
        others.removeIf(isCopy);
    }
    return back.size() == dots.size() && others.isEmpty() ? back : QList<WholeValue>();
}

ClientOptions readOfAllPrimaries(const ClusterSnapshot& cluster)
{
    ClientOptions options;
    options.quorum = static_cast<int>(ClusterRing(cluster).primaries(Slot{}).size());
    options.sloppy = false;
    return options;
}

QString reasonFor(Revival outcome, const RevivalPlan& plan, qsizetype written, qsizetype removed)
{
    switch (outcome) {
    case Revival::WrittenSince:
        return u"written since the delete, and left alone"_s;
    case Revival::Expired:
        return u"would have expired by now"_s;
    case Revival::NotKept:
        return written == 0
                   ? u"no node's history keeps the value"_s
                   : u"only %1 of %2 siblings are back; no node's history keeps all"_s.arg(written).arg(
                         removed);
    case Revival::TwoTypes:
        return u"the %1 is back, but not the %2 that was in conflict with it; the key's history still has that one"_s
            .arg(crdt::nameOf(plan.types.at(0)), crdt::nameOf(plan.types.at(1)));
    case Revival::Back:
    case Revival::Failed:
        break;
    }
    return {};
}

} // namespace

RevivalPlan planRevival(const RemovedKey& removed, const ClientKeyHistory& history, qint64 nowMs)
{
    if (hasLaterValue(history, dotsOf(removed)))
        return {Revival::WrittenSince};
    RevivalPlan plan;
    QByteArrayList contentTypes;
    for (const RemovedValue& value : removed.values) {
        const Ttl left(value.expiresMs == 0 ? 0 : value.expiresMs - nowMs);
        if (value.expiresMs != 0 && left <= noTtl)
            continue;
        const auto kept = std::ranges::find(history.versions, value.dot, &ClientVersion::dot);
        if (kept == history.versions.end() || kept->deleted) {
            plan.outcome = Revival::NotKept;
            continue;
        }
        contentTypes.append(kept->contentType);
        const ValueChange rest{.ttl = std::min(std::chrono::ceil<std::chrono::seconds>(left), maxTtl)};
        plan.values.prepend(rest.appliedTo(kept->whole())); // a read lists the latest sibling first
    }
    plan.types = mergingTypesOf(contentTypes);
    const qsizetype ofLaterTypes = plan.values.removeIf([&plan](const WholeValue& value) {
        const std::optional<crdt::Type> type = crdt::typeOfContent(value.contentType);
        return type && *type != plan.types.first();
    });
    if (ofLaterTypes > 0 && plan.outcome == Revival::Back)
        plan.outcome = Revival::TwoTypes;
    if (plan.values.isEmpty() && plan.outcome == Revival::Back)
        plan.outcome = Revival::Expired;
    return plan;
}

KeyReviver::KeyReviver(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, Retries& retries,
                       Writes writes)
    : m_retries(retries)
    , m_writes(writes)
    , m_keys(nodes, {}, optionsWithoutSiblings())
    , m_allPrimaries(nodes, readOfAllPrimaries(cluster), {})
    , m_histories(cluster)
    , m_doubled(nodes, optionsWithoutSiblings(), retries.patience())
{}

void KeyReviver::add(const RemovedKey& removed)
{
    ++m_pending;
    if (const auto running = m_inFlight.find(removed.key); running != m_inFlight.end())
        return running->append(removed);
    m_inFlight.insert(removed.key, {});
    begin(removed);
}

void KeyReviver::begin(const RemovedKey& removed)
{
    read(std::make_shared<Job>(
        Job{.removed = removed, .key = *Key::fromBytes(removed.key), .name = newWriteName()}));
}

void KeyReviver::read(const JobPtr& job)
{
    KeyBatcher& reader = job->asksAllPrimaries ? m_allPrimaries : m_keys;
    reader.get(job->key, [this, job](const ClientResult<ClientValue>& present) {
        if (!present)
            return retryOrFail(job, present.error());
        if (!present->siblings.isEmpty())
            return takePresent(job, *present);
        // A history may show the job's own failed write as a later one.
        if (std::exchange(job->context, present->context) == present->context && job->mayBeStored)
            return writeNext(job);
        m_histories.find(
            job->key, dotsOf(job->removed),
            [this, job](const ClientResult<ClientKeyHistory>& history) {
                if (!history)
                    return retryOrFail(job, history.error());
                job->plan = planRevival(job->removed, *history, QDateTime::currentMSecsSinceEpoch());
                job->sincePlan.start();
                writeNext(job);
            },
            std::bind_front(isOtherJoin, job->removed));
    });
}

void KeyReviver::takePresent(const JobPtr& job, const ClientValue& present)
{
    const QStringList dots = dotsOf(job->removed);
    const auto wasNotRemoved = [&](const ClientSibling& sibling) { return dots.contains(sibling.dot); };
    // Either the delete has failed, or this read has missed its tombstone, which would remove the values
    // later.
    if (std::ranges::all_of(present.siblings, wasNotRemoved))
        return std::exchange(job->asksAllPrimaries, true) ? finish(job, Revival::Back) : read(job);
    const bool isOwnWrite = job->mayBeStored && !job->plan.values.isEmpty() && present.siblings.size() == 1 &&
                            present.siblings.first().value == job->plan.values.first().bytes;
    if (isOwnWrite) {
        job->next = 1;
        return writeNext(job);
    }
    const auto compare = [this, job, present, dots](const ClientResult<ClientKeyHistory>& history) {
        const QList<WholeValue> back = valuesThatAreBack(present, dots, history.value_or(ClientKeyHistory()));
        if (back.isEmpty() || back.size() >= present.siblings.size())
            return finish(job, back.isEmpty() ? Revival::WrittenSince : Revival::Back);
        // A write of an earlier undo was stored twice.
        job->context = present.context;
        job->plan = {.values = back};
        job->sincePlan.start();
        writeNext(job);
    };
    m_histories.find(job->key, dots, compare, std::bind_front(isOtherJoin, job->removed),
                     HistoryFinder::Unreachable::AreLeftOut);
}

// All values carry the context of the same read, so they do not replace each other.
void KeyReviver::writeNext(const JobPtr& job)
{
    if (m_writes == Writes::None)
        job->next = job->plan.values.size();
    if (job->next == job->plan.values.size() && job->mayBeStored && job->next > 1) {
        Record record{.key = job->removed.key, .values = {}};
        for (const WholeValue& value : job->plan.values | std::views::reverse)
            record.append(value);
        return m_doubled.merge(record, [this, job] { finish(job, job->plan.outcome); });
    }
    if (job->next == job->plan.values.size())
        return finish(job, job->plan.outcome);
    const auto done = [this, job](const ClientResult<ClientValue>& written) {
        if (!written) {
            job->mayBeStored |= written.error().mayExist;
            return retryOrFail(job, written.error());
        }
        ++job->next;
        writeNext(job);
    };
    WholeValue next = job->plan.values.at(job->next);
    if (job->next > 0)
        return m_keys.put(job->key, next, job->context, job->name + QByteArray::number(job->next), done);
    next.ttl = ttlAfter(next.ttl, std::chrono::milliseconds(job->sincePlan.elapsed()));
    m_keys.putIfUnchanged(job->key, next, job->context, {}, done);
}

void KeyReviver::retryOrFail(const JobPtr& job, ClientError error)
{
    // The key has changed, and the next read shows how.
    if (error.word == ErrorWord::PreconditionFailed)
        error.status = httpStatusOf(ErrorWord::Unavailable);
    const QString why = job->next == 0 ? error.message
                                       : u"only %1 of %2 siblings are back: %3"_s.arg(job->next)
                                             .arg(job->plan.values.size())
                                             .arg(error.message);
    m_retries.after(error, job->backoff,
                    {.repeat = [this, job] { job->next == 0 ? read(job) : writeNext(job); },
                     .giveUp = [this, job, why] { finish(job, Revival::Failed, why); }});
}

void KeyReviver::finish(const JobPtr& job, Revival outcome, const QString& error)
{
    --m_pending;
    if (QList<RemovedKey>& waiting = m_inFlight[job->removed.key]; !waiting.isEmpty())
        begin(waiting.takeFirst());
    else
        m_inFlight.remove(job->removed.key);
    Q_EMIT keyDone(job->removed, outcome,
                   outcome == Revival::Failed
                       ? error
                       : reasonFor(outcome, job->plan, job->next, job->removed.values.size()));
}

} // namespace ringmaster
