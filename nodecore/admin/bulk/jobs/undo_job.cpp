// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/undo_job.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<RemovedKey> nextOfReceipt(QIODevice& receipt)
{
    constexpr qint64 longestLine = qint64{1} << 20;
    return removedKeyFrom(receipt.readLine(longestLine));
}

} // namespace

Result<qint64> countReceipt(QIODevice& receipt)
{
    qint64 lines = 0;
    while (!receipt.atEnd()) {
        ++lines;
        if (const Result<RemovedKey> removed = nextOfReceipt(receipt); !removed)
            return failure(ErrorCode::Malformed,
                           u"line %1: %2"_s.arg(QString::number(lines), removed.error().message));
    }
    receipt.seek(0);
    return lines;
}

UndoJob::UndoJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, std::unique_ptr<QIODevice> receipt,
                 BulkOptions options)
    : BulkJob(nodes, options)
    , m_reviver(cluster, nodes, retries(), options.isDryRun ? Writes::None : Writes::Real)
    , m_receipt(std::move(receipt))
{
    connect(&m_reviver, &KeyReviver::keyDone, this, &UndoJob::keyDone);
}

bool UndoJob::beginMore()
{
    while (!isStopped() && !m_receipt->atEnd() && m_reviver.hasRoom()) {
        const Result<RemovedKey> removed = nextOfReceipt(*m_receipt);
        if (!removed)
            stopFor(refusalOf({ErrorCode::Internal, u"The receipt has changed since it was checked."_s}));
        else if (const Result<void> allowed = limits().checkKey(removed->key))
            m_reviver.add(*removed);
        else
            keyDone(*removed, Revival::Failed, allowed.error().message);
    }
    return !m_receipt->atEnd();
}

void UndoJob::keyDone(const RemovedKey& removed, Revival outcome, const QString& why)
{
    if (outcome == Revival::Back) {
        ++tally().done;
        // A delete that has read its key again has written a second line for it.
        if (m_leftAlone.remove(removed.key))
            tally().failed -= tally().failures.removeIf(
                [&removed](const BulkFailure& failure) { return failure.key == removed.key; });
    } else if (outcome == Revival::Failed) {
        m_failedLines += receiptLine(removed);
        addFailure({.key = removed.key, .error = refusalOf({ErrorCode::Unavailable, why})});
    } else {
        if (outcome == Revival::WrittenSince && report().failures.size() < BulkReport::mostNamed)
            m_leftAlone.insert(removed.key);
        addFailure({.key = removed.key, .error = refusalOf({ErrorCode::Conflict, why})});
    }
    advance();
}

void UndoJob::conclude()
{
    if (const qint64 keys = m_reviver.backWithHiddenTypes(); keys > 0)
        tally().warnings.append(
            u"%1 came back without a content type: nodes of an earlier release do not show whether a value had one."_s
                .arg(keys == 1 ? u"1 key"_s : u"%1 keys"_s.arg(keys)));
}

} // namespace ringmaster
