// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the keys of a source in parallel, and writes their records in the source's order. An export that is
// cancelled or has stopped does not finish its target. A dry run formats the records, and writes none.
#pragma once

#include "nodecore/admin/bulk/files/record_writer.h"
#include "nodecore/admin/bulk/jobs/export_target.h"
#include "nodecore/admin/bulk/jobs/key_job.h"

#include <deque>

namespace ringmaster {

struct ExportPlan {
    std::unique_ptr<ExportTarget> target;
    ExportForm form = {};
    bool keepsOldFile = false; // if any key has failed
};

class ExportJob : public KeyJob {
    Q_OBJECT
public:
    ExportJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, ExportPlan plan,
              BulkOptions options = {});

    const ExportTarget& target() const { return *m_plan.target; }
    bool hasOpened() const { return m_hasOpened; }

private:
    struct Read {
        Key key;
        Backoff backoff = {};
        std::optional<ClientResult<ClientValue>> answer = {};
    };
    using ReadPtr = std::shared_ptr<Read>;

    bool needsLimits() const override { return false; }
    void open() override;
    bool hasRoom() const override;
    void add(const KeyToRemove& key) override;
    bool isIdle() const override { return m_reads.empty(); }
    void conclude() override;

    void read(const ReadPtr& one);
    void take(const ReadPtr& one, ClientResult<ClientValue> answer);
    void write(const QByteArray& key, const ClientResult<ClientValue>& answer);
    void leaveOut(const QByteArray& key, const ClientError& why);

    ExportPlan m_plan;
    RecordWriter m_writer;
    KeyBatcher m_keys;
    std::deque<ReadPtr> m_reads; // in the order of add()
    qint64 m_largest = 0;        // answer so far, in bytes
    bool m_hasOpened = false;
};

} // namespace ringmaster
