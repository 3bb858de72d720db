// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/undo_job.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestReceiptLine = qint64{1} << 20;

} // namespace

Result<qint64> countReceipt(QIODevice& receipt)
{
    qint64 deletes = 0;
    for (qint64 line = 1; !receipt.atEnd(); ++line) {
        const Result<RemovedKey> removed = removedKeyFrom(receipt.readLine(longestReceiptLine));
        if (!removed)
            return failure(ErrorCode::Malformed,
                           u"line %1: %2"_s.arg(QString::number(line), removed.error().message));
        deletes += removed->replaces.isEmpty() ? 1 : 0;
    }
    receipt.seek(0);
    return deletes;
}

UndoJob::UndoJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, std::unique_ptr<QIODevice> receipt,
                 BulkOptions options)
    : BulkJob(nodes, options)
    , m_reviver(cluster, nodes, retries(), options.isDryRun ? Writes::None : Writes::Real)
    , m_receipt(std::move(receipt))
{
    connect(&m_reviver, &KeyReviver::keyDone, this, &UndoJob::keyDone);
}

void UndoJob::open()
{
    while (!m_receipt->atEnd()) {
        const QByteArray line = m_receipt->readLine(longestReceiptLine);
        if (line.contains("\"replaces\""))
            m_replaced.insert(removedKeyFrom(line).value_or(RemovedKey()).replaces);
    }
    m_receipt->seek(0);
}

bool UndoJob::beginMore()
{
    while (!isStopped() && !m_receipt->atEnd() && m_reviver.hasRoom()) {
        const Result<RemovedKey> removed = removedKeyFrom(m_receipt->readLine(longestReceiptLine));
        if (removed && !m_replaced.isEmpty() && m_replaced.contains(digestOfRemoved(receiptLine(*removed))))
            continue;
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
    } else if (outcome == Revival::Failed) {
        m_failedLines += receiptLine(removed);
        addFailure({.key = removed.key, .error = refusalOf({ErrorCode::Unavailable, why})});
    } else {
        addFailure({.key = removed.key, .error = refusalOf({ErrorCode::Conflict, why})});
    }
    advance();
}

void UndoJob::conclude()
{
    if (const qint64 keys = m_reviver.unconfirmed(); keys > 0)
        tally().warnings.append(
            u"A node has failed during the undo. Keys of which it may hold a second copy, which would also outlast a later delete: %1. When all nodes are up, undo again before you change these keys."_s
                .arg(keys));
    if (const qint64 keys = m_reviver.backWithHiddenTypes(); keys > 0)
        tally().warnings.append(
            u"%1 came back without a content type: nodes of an earlier release do not show whether a value had one."_s
                .arg(keys == 1 ? u"1 key"_s : u"%1 keys"_s.arg(keys)));
}

} // namespace ringmaster
