// SPDX-License-Identifier: GPL-3.0-or-later
// A job that does the same for each key of a source.
#pragma once

#include "nodecore/admin/bulk/jobs/bulk_job.h"
#include "nodecore/admin/bulk/jobs/key_source.h"

namespace ringmaster {

class KeyJob : public BulkJob {
    Q_OBJECT
public:
    KeyJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, BulkOptions options);

    ListingGaps gaps() const { return m_keys->gaps(); }

protected:
    virtual bool hasRoom() const = 0;
    virtual void add(const KeyToRemove& key) = 0;

    void open() override { m_keys->begin(nodes(), retries()); }

private:
    bool beginMore() final;
    double share() const final { return m_keys->share(); }
    void closeInput() final { m_keys->stop(); }

    std::unique_ptr<KeySource> m_keys;
};

} // namespace ringmaster
