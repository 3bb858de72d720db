// SPDX-License-Identifier: GPL-3.0-or-later
// What Settings says about strict and indexed prefixes. Pure functions.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/client/listing/range_calls.h"
#include "ui/session/node_hues.h"
#include "ui/theme/text_table.h"

#include <QCoreApplication>

namespace ringmaster {

class PrefixRows {
    Q_DECLARE_TR_FUNCTIONS(PrefixRows)
public:
    // The cells: the prefix, whether it is strict, and its index. indexes: may be older than the snapshot.
    static QList<TextRow> ofCluster(const ClusterSnapshot& cluster, const QList<ClientIndex>& indexes);
    // The cells: a member, and how far it is. Empty if every member has the whole index.
    static QList<TextRow> ofProgress(const ClientIndex& index, const NodeHues& hues);

    // An empty id would mean that no row is chosen.
    static QByteArray idOf(const QByteArray& prefix) { return '>' + prefix; }
    static QString keysUnder(const QByteArray& prefix);
};

} // namespace ringmaster
