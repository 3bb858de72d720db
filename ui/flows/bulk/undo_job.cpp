// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/undo_job.h"

#include "ui/session/words.h"

namespace ringmaster {

UndoJob::UndoJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, QByteArray receipt)
    : m_reviver(cluster, nodes)
    , m_receipt(std::move(receipt))
    , m_lines(m_receipt.count('\n'))
{
    connect(&m_reviver, &KeyReviver::keyDone, this,
            [this](const RemovedKey& removed, Revival outcome, const QString& why) {
                if (outcome == Revival::Back)
                    ++m_report.done;
                else
                    addFailure(tr("%1: %2").arg(visibleBytes(removed.key), why));
                if (outcome == Revival::Failed)
                    m_failed += receiptLine(removed);
                addMore();
            });
}

void UndoJob::addMore()
{
    while (!m_report.isCancelled && m_at < m_receipt.size() && m_reviver.hasRoom()) {
        const qsizetype begin = std::exchange(m_at, m_receipt.indexOf('\n', m_at) + 1);
        if (const Result<RemovedKey> removed = removedKeyFrom(m_receipt.sliced(begin, m_at - begin)))
            m_reviver.add(*removed);
    }
    m_report.share =
        static_cast<double>(m_report.done + m_report.failed) / static_cast<double>(qMax<qint64>(m_lines, 1));
    if (const qint64 keys = m_reviver.backWithHiddenTypes(); keys > 0)
        m_report.warning = tr("%1 came back without a content type: nodes of an earlier release do not show "
                              "whether a value had one.")
                               .arg(counted(keys, tr("key"), tr("keys")));
    Q_EMIT progressed();
    if (m_reviver.isIdle())
        end();
}

void UndoJob::cancel()
{
    m_report.isCancelled = true;
    addMore();
}

} // namespace ringmaster
