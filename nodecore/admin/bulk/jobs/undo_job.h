// SPDX-License-Identifier: GPL-3.0-or-later
// Brings back the keys that a DeleteJob has removed; see KeyReviver. A key that stays away is a failure, with
// the word Conflict unless another undo may succeed.
#pragma once

#include "nodecore/admin/bulk/jobs/bulk_job.h"
#include "nodecore/admin/bulk/key_reviver.h"

#include <QIODevice>
#include <QSet>

#include <memory>

namespace ringmaster {

// Checks every line, so that a wrong file changes nothing, and goes back to the first. Returns the number of
// keys, or Malformed.
[[nodiscard]] Result<qint64> countReceipt(QIODevice& receipt);

class UndoJob : public BulkJob {
    Q_OBJECT
public:
    // cluster: with its tokens. receipt: open for reading.
    UndoJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, std::unique_ptr<QIODevice> receipt,
            BulkOptions options = {});

    // True if another undo may bring back more keys.
    bool mayBeRepeated() const { return !m_failedLines.isEmpty() || !m_receipt->atEnd() || report().problem; }
    // True if a key may have a sibling twice, which another undo mends.
    bool mayHaveDoubled() const { return m_reviver.unconfirmed() > 0; }
    // Returns the receipt of the keys that are not back. REQUIRES: isFinished(), and no earlier call.
    QByteArray takeRest() { return m_failedLines + m_receipt->readAll(); }

private:
    void open() override;
    bool beginMore() override;
    bool isIdle() const override { return m_reviver.isIdle(); }
    double share() const override { return shareOf(m_receipt->pos(), m_receipt->size()); }
    void conclude() override;
    void keyDone(const RemovedKey& removed, Revival outcome, const QString& why);

    KeyReviver m_reviver;
    std::unique_ptr<QIODevice> m_receipt;
    QByteArray m_failedLines;
    QSet<qint64> m_outdated; // the positions of lines that do not count
};

} // namespace ringmaster
