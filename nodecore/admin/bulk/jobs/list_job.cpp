// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/list_job.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

ListJob::ListJob(const QList<QUrl>& nodes, PrefixListing listing, Keeps keeps, BulkOptions options)
    : KeyJob(nodes, keysFrom(std::move(listing)), options)
    , m_keeps(keeps)
{}

void ListJob::add(const KeyToRemove& key)
{
    constexpr qint64 mostBytesOfNames = qint64{128} << 20;
    if (m_keeps == Keeps::Count || m_names.insert(key.key))
        ++tally().done;
    if (m_names.bytes() > mostBytesOfNames)
        stopFor(refusalOf(
            {ErrorCode::TooLarge,
             u"These are too many keys for the window. Choose a longer prefix, or use ringctl."_s}));
}

} // namespace ringmaster
