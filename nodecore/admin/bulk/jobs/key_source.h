// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of a job, one after another: from a list, or from a listing of the cluster. On one thread.
#pragma once

#include "nodecore/admin/bulk/chosen_keys.h"
#include "nodecore/admin/bulk/key_remover.h"
#include "nodecore/client/listing/key_search.h"

#include <memory>
#include <vector>

namespace ringmaster {

class KeySource : public QObject {
    Q_OBJECT
public:
    // retries: must outlive the source.
    virtual void begin(const QList<QUrl>& /*nodes*/, Retries& /*retries*/) {}
    // Returns nothing at the end, or until ready() is emitted.
    virtual std::optional<KeyToRemove> next() = 0;
    virtual bool atEnd() const = 0;
    virtual double share() const = 0; // that has been taken, 0 to 1
    virtual void stop() {}
    virtual ListingGaps gaps() const { return {}; }

Q_SIGNALS:
    void ready();
    void broke(const ringmaster::ClientError& error); // no further key comes
};

std::unique_ptr<KeySource> keysFrom(ChosenKeys keys);
std::unique_ptr<KeySource> keysFrom(std::vector<KeyToRemove> keys);

struct PrefixListing {
    enum class Gaps : quint8 {
        Fail,          // after the retries
        GoOnAfterWait, // with the keys of the replicas that answer; see KeySource::gaps()
        GoOn,          // at once
    };

    QByteArray prefix = {};
    Gaps gaps = Gaps::Fail;
    // Lists several parts of the ring at once. That is faster, but a key may come twice; see KeySearch.
    bool isParallel = false;
    std::function<bool(const QByteArray& key)> isWanted = {}; // empty: every key is
};
// Holds only a few pages in memory. If no node answers the first request, the source breaks at once.
std::unique_ptr<KeySource> keysFrom(PrefixListing listing);

} // namespace ringmaster
