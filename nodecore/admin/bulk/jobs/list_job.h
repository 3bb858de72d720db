// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys with a prefix, so that a question can state their number. It may also keep their names, so
// that another job gets exactly these keys.
#pragma once

#include "nodecore/admin/bulk/jobs/key_job.h"

namespace ringmaster {

class ListJob : public KeyJob {
    Q_OBJECT
public:
    enum class Keeps : quint8 { Count, Names };

    ListJob(const QList<QUrl>& nodes, PrefixListing listing, Keeps keeps, BulkOptions options = {});

    ChosenKeys keys() const { return ChosenKeys(m_names); }

private:
    bool needsLimits() const override { return false; }
    bool hasRoom() const override { return true; }
    void add(const KeyToRemove& key) override;
    bool isIdle() const override { return true; }

    const Keeps m_keeps;
    SortedKeys m_names;
};

} // namespace ringmaster
