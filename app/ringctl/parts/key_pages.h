// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the keys of a cluster page by page.
#pragma once

#include "nodecore/client/listing/page_request.h"

namespace ringmaster::ctl {

class KeyPages {
public:
    static constexpr int maxPerPage = 1000;

    KeyPages(NodeClient& client, QByteArray prefix, AtGap atGap = AtGap::Fail);

    bool atEnd() const { return m_atEnd; }
    const ListingGaps& gaps() const { return m_gaps; } // of the pages so far
    // Waits for the next page, which may be empty. After an error, another call retries the same page.
    ClientResult<QList<QByteArray>> next(int limit);

private:
    NodeClient& m_client;
    PageRequest m_request;
    ListingGaps m_gaps;
    bool m_atEnd = false;
};

} // namespace ringmaster::ctl
