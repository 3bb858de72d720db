// SPDX-License-Identifier: GPL-3.0-or-later
// Brings back the keys that a DeleteJob has removed.
#pragma once

#include "nodecore/admin/bulk/key_reviver.h"
#include "ui/flows/bulk/key_job.h"

namespace ringmaster {

class UndoJob : public KeyJob {
    Q_OBJECT
public:
    // receipt: of a DeleteJob.
    UndoJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, QByteArray receipt);
    void begin() override { addMore(); }
    void cancel() override;

    // The receipt of the keys that another undo may still bring back.
    QByteArray rest() const { return m_failed + m_receipt.sliced(m_at); }

private:
    void addMore();

    KeyReviver m_reviver;
    QByteArray m_receipt;
    QByteArray m_failed; // lines of m_receipt
    qsizetype m_at = 0;  // start of the next line
    qint64 m_lines;
};

} // namespace ringmaster
