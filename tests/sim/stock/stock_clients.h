// SPDX-License-Identifier: GPL-3.0-or-later
// What a run needs of its stock clients.
#pragma once

#include <QByteArray>

#include <vector>

namespace ringmaster::sim {

class StockClients {
public:
    StockClients() = default;
    Q_DISABLE_COPY_MOVE(StockClients)
    virtual ~StockClients() = default;

    virtual void begin() = 0;
    virtual std::vector<QByteArray> keys() const = 0;
    // Checks the keys after the cluster has converged, and runs the cluster meanwhile.
    virtual void audit() = 0;
};

} // namespace ringmaster::sim
