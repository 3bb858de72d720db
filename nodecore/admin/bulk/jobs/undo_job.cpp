// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/undo_job.h"

#include "nodecore/engine/version/checksum.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestReceiptLine = qint64{1} << 20;

struct ReceiptScan {
    qint64 keys = 0;
    QSet<qint64> outdated; // the positions of the lines whose keys have a later line
};

Result<ReceiptScan> scanReceipt(QIODevice& receipt)
{
    ReceiptScan scan;
    QHash<std::pair<quint64, size_t>, qint64> positions; // by two hashes, which need less memory than keys
    for (qint64 line = 1; !receipt.atEnd(); ++line) {
        const qint64 position = receipt.pos();
        const Result<RemovedKey> removed = removedKeyFrom(receipt.readLine(longestReceiptLine));
        if (!removed)
            return failure(ErrorCode::Malformed,
                           u"line %1: %2"_s.arg(QString::number(line), removed.error().message));
        const std::pair hashes(checksumOf(removed->key), qHash(removed->key));
        if (const auto earlier = positions.constFind(hashes); earlier != positions.cend())
            scan.outdated.insert(*earlier);
        positions.insert(hashes, position);
    }
    receipt.seek(0);
    scan.keys = positions.size();
    return scan;
}

} // namespace

Result<qint64> countReceipt(QIODevice& receipt)
{
    return scanReceipt(receipt).transform([](const ReceiptScan& scan) { return scan.keys; });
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
    m_outdated = scanReceipt(*m_receipt).value_or(ReceiptScan()).outdated;
    m_receipt->seek(0);
}

bool UndoJob::beginMore()
{
    while (!isStopped() && !m_receipt->atEnd() && m_reviver.hasRoom()) {
        const bool isOutdated = m_outdated.contains(m_receipt->pos());
        const Result<RemovedKey> removed = removedKeyFrom(m_receipt->readLine(longestReceiptLine));
        if (isOutdated)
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
            u"A node has failed during the undo. Keys with siblings of which it may hold a second copy, which would also outlast a later delete: %1. When all nodes are up, undo again before you change these keys."_s
                .arg(keys));
}

} // namespace ringmaster
