// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes the keys of a source; see KeyRemover. A dry run reads each key.
#pragma once

#include "nodecore/admin/bulk/jobs/key_job.h"

namespace ringmaster {

class DeleteJob : public KeyJob {
    Q_OBJECT
public:
    // After so many failures in a row, the next keys would fail too.
    static constexpr int mostFailuresInRow = 1000;

    DeleteJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, BulkOptions options = {});

Q_SIGNALS:
    // A line of the receipt, from which an UndoJob brings the values back; see removed_key.h. It precedes
    // the key's delete, which a cancel() during this signal prevents.
    void receiptGrew(const QByteArray& line);

private:
    bool hasRoom() const override { return m_remover.hasRoom(); }
    void add(const KeyToRemove& key) override;
    bool isIdle() const override { return m_remover.isIdle(); }
    void keyFailed(const QByteArray& key, const ClientError& error);

    KeyRemover m_remover;
    int m_failuresInRow = 0;
};

} // namespace ringmaster
