// SPDX-License-Identifier: GPL-3.0-or-later
// What a listing may have missed, collected over its pages. A value.
#pragma once

#include "nodecore/client/client_json.h"

#include <QBitArray>
#include <QJsonArray>
#include <QStringList>

namespace ringmaster {

class ListingGaps {
public:
    // page: an answer of GET /keys.
    static Parsed<ListingGaps> from(const QJsonObject& page);

    void add(const ListingGaps& other);
    // For a search in values: a key was listed, but its value could not be read.
    void addUnreadKey() { ++m_unreadKeys; }

    bool isEmpty() const { return m_slots.isEmpty() && m_unreadKeys == 0; }
    // Says for people what may be missing, and why; empty if nothing is.
    QString words() const;
    // The error for a program that has used the listing all the same: the lacking quorum, with "gaps" in its
    // body. REQUIRES: !isEmpty().
    ClientError error() const;

private:
    QJsonArray slotRuns() const;

    QBitArray m_slots;     // empty, or one bit for each slot
    QStringList m_missing; // names of nodes; sorted
    qint64 m_unreadKeys = 0;
};

} // namespace ringmaster
