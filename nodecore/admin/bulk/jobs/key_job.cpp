// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/key_job.h"

#include <utility>

namespace ringmaster {

KeyJob::KeyJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, BulkOptions options)
    : BulkJob(nodes, options)
    , m_keys(std::move(keys))
{
    connect(m_keys.get(), &KeySource::ready, this, &KeyJob::advance);
    connect(m_keys.get(), &KeySource::broke, this, &KeyJob::stopFor);
}

bool KeyJob::beginMore()
{
    while (!isStopped() && hasRoom()) {
        const std::optional<KeyToRemove> key = m_keys->next();
        if (!key)
            break;
        add(*key);
    }
    return !m_keys->atEnd();
}

} // namespace ringmaster
