// SPDX-License-Identifier: GPL-3.0-or-later
// Adds an index, and waits while the members build it.
#pragma once

#include "nodecore/client/listing/range_calls.h"

#include <chrono>
#include <functional>

namespace ringmaster::ctl {

struct IndexBuild {
    QByteArray prefix;
    QList<QUrl> nodes;            // not empty; when one fails, the next one is asked
    std::chrono::seconds timeout; // counts from the last progress of any member
    std::function<void(const ClientIndex&)> progressed;
};

// Returns the state of the index when no member builds it any more, or at the timeout. So the index may be
// incomplete. Fails if the cluster refuses the index, if somebody removes it, or if no node answers.
ClientResult<ClientIndex> buildIndex(IndexBuild build);

QStringList membersIn(const ClientIndex& index, IndexView::Stage stage);

} // namespace ringmaster::ctl
