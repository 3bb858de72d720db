// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/export_job.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Without deleted and overwritten siblings, and the latest first, as an import takes them. No values: the key
// is absent.
Record recordOf(const QByteArray& key, const ClientValue& value)
{
    Record record{.key = key, .values = {}, .isStrict = value.isStrict()};
    QList<ClientSibling> siblings = value.siblings;
    if (siblings.size() > 1)
        std::ranges::stable_sort(siblings, std::greater(), &ClientSibling::writtenMs);
    for (const ClientSibling& sibling : std::as_const(siblings)) {
        if (!sibling.deleted && !sibling.overwritten)
            record.append(sibling.whole());
    }
    return record;
}

qint64 bytesOfSiblings(const ClientValue& value)
{
    qint64 bytes = 0;
    for (const ClientSibling& sibling : value.siblings)
        bytes += sibling.value.size();
    return bytes;
}

} // namespace

ExportJob::ExportJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, ExportPlan plan,
                     BulkOptions options)
    : KeyJob(nodes, std::move(keys), options)
    , m_plan(std::move(plan))
    , m_writer(m_plan.form,
               [this](const QByteArray& bytes) {
                   return this->options().isDryRun ? Result<void>() : m_plan.target->write(bytes);
               })
    , m_keys(nodes, {}, {})
{}

// To open a pipe waits for its reader, and to close it tells the reader that the export has ended.
void ExportJob::open()
{
    const bool opens = !options().isDryRun || m_plan.target->isAtomic();
    if (const Result<void> opened = opens ? m_plan.target->open() : Result<void>(); !opened)
        return stopFor(refusalOf(opened.error()));
    m_hasOpened = true;
    KeyJob::open();
}

bool ExportJob::hasRoom() const
{
    constexpr qint64 mostReads = 1000;
    constexpr qint64 firstReads = 64; // until the size of a value is known
    // Of the values in memory, if none is larger than those before it.
    constexpr qint64 mostBytes = qint64{64} << 20;
    const qint64 reads = std::ssize(m_reads);
    return reads == 0 || (reads < (m_largest == 0 ? firstReads : mostReads) && reads * m_largest < mostBytes);
}

void ExportJob::add(const KeyToRemove& key)
{
    if (const Result<Key> valid = Key::fromBytes(key.key))
        read(m_reads.emplace_back(std::make_shared<Read>(Read{.key = *valid})));
    else
        leaveOut(key.key, refusalOf(valid.error()));
}

void ExportJob::read(const ReadPtr& one)
{
    m_keys.get(one->key, [this, one](ClientResult<ClientValue> answer) {
        if (answer || isStopped())
            return take(one, std::move(answer));
        retries().after(
            answer.error(), one->backoff,
            {.repeat = [this, one] { read(one); }, .giveUp = [this, one, answer] { take(one, answer); }});
    });
}

void ExportJob::take(const ReadPtr& one, ClientResult<ClientValue> answer)
{
    if (answer)
        m_largest = std::max({m_largest, bytesOfSiblings(*answer), qint64{1}});
    one->answer = std::move(answer);
    while (!m_reads.empty()) {
        const ReadPtr first = m_reads.front();
        if (!first->answer)
            break;
        m_reads.pop_front();
        if (!isStopped())
            write(first->key.bytes(), *first->answer);
    }
    advance();
}

void ExportJob::write(const QByteArray& key, const ClientResult<ClientValue>& answer)
{
    if (!answer)
        return leaveOut(key, answer.error());
    if (answer->siblingsLeft > 0)
        return leaveOut(
            key, refusalOf({ErrorCode::Conflict,
                            u"It has %1 more siblings than one answer holds. Resolve them first."_s.arg(
                                answer->siblingsLeft)}));
    const Record record = recordOf(key, *answer);
    if (record.values.isEmpty())
        return; // deleted after it was listed
    const Result<void> written = m_writer.write(record);
    if (!written && written.error().code == ErrorCode::Malformed)
        return leaveOut(key, refusalOf({ErrorCode::Conflict, written.error().message + u'.'}));
    if (!written)
        return stopFor(refusalOf(written.error()));
    ++tally().done;
}

void ExportJob::leaveOut(const QByteArray& key, const ClientError& why)
{
    addFailure({.key = key, .error = why});
    if (!options().keepsGoing)
        stop();
}

void ExportJob::conclude()
{
    const bool hasReadNothing = report().done == 0 && (report().failed > 0 || !gaps().isEmpty());
    const bool keepsOldFile = hasReadNothing || (m_plan.keepsOldFile && report().failed > 0);
    if (!isStopped() && keepsOldFile && m_plan.target->exists()) {
        tally().warnings.append(
            u"The existing file is unchanged. Export to a new file to get the other keys."_s);
        stop();
    }
    const auto finishTarget = [this] {
        return options().isDryRun ? Result<void>() : m_plan.target->finish();
    };
    if (const Result<void> done = isStopped() ? Result<void>() : m_writer.finish().and_then(finishTarget);
        !done)
        stopFor(refusalOf(done.error()));
    if (isStopped()) {
        tally().done = 0;
        return;
    }
    tally().warnings += m_writer.warnings();
}

} // namespace ringmaster
