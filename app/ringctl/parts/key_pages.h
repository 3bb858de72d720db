// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the keys of a cluster page by page.
#pragma once

#include "nodecore/client/listing/page_request.h"

namespace ringmaster::ctl {

class KeyPages {
public:
    static constexpr int maxPerPage = 1000;

    enum class Order {
        Any, // begins with an index, if there is one; see index_budget.h
        Ring,
    };

    KeyPages(NodeClient& client, QByteArray prefix, AtGap atGap, Order order = Order::Any);

    bool atEnd() const { return m_atEnd; }
    const ListingGaps& gaps() const { return m_gaps; } // of the pages so far
    // Waits for the next page, which may be empty. After an error, another call retries the same page.
    ClientResult<QList<QByteArray>> next(int limit);

private:
    ClientResult<QList<QByteArray>> nextFromIndex(int limit);
    ClientResult<QList<QByteArray>> nextFromRing(int limit);

    NodeClient& m_client;
    PageRequest m_request;
    int m_indexBudget;
    QString m_indexCursor;
    QByteArray m_lastFromIndex; // the index has given all keys up to this one
    ListingGaps m_gaps;
    bool m_atEnd = false;
};

} // namespace ringmaster::ctl
