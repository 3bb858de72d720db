// SPDX-License-Identifier: GPL-3.0-or-later
// What the Keys page says about its listings. Pure functions.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include <optional>

namespace ringmaster {

class KeyCatalog;
struct ClusterSnapshot;
struct KeyQuery;

struct ListingStatus {
    Q_DECLARE_TR_FUNCTIONS(ListingStatus)
public:
    enum class Offer { Refresh, Stop, GoOn };

    QString count;                    // "912 keys", "912 keys so far"
    QString note = {};                // what is partial, and why; may be empty
    QString whenEmpty = {};           // for a table without rows
    std::optional<double> share = {}; // of the ring, while a search shows its progress
    Offer offer = Offer::Refresh;
    bool isProblem = false;
};

ListingStatus statusOf(const KeyCatalog& catalog);
// Adds what an order by the keys' details leaves out. unread: the listed keys whose details have not come
// yet.
void describeOrder(ListingStatus& status, const KeyCatalog& catalog, int unread);
// From the members' own counts.
qint64 estimatedKeys(const ClusterSnapshot& cluster);
// "5 004" or "≈5 000"; empty without keys.
QString estimatedKeyCount(const ClusterSnapshot& cluster);

// The arguments with which ringctl lists the same keys.
QStringList listingArguments(const KeyQuery& query);

} // namespace ringmaster
