// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster that the window shows, as a port for scripts.
#pragma once

#include "nodecore/lab/scenario/cluster_port.h"
#include "ui/session/cluster_source.h"

namespace ringmaster {

class OpenCluster final : public scenario::ClusterPort {
public:
    // source: must outlive this object.
    explicit OpenCluster(ClusterSource& source)
        : m_source(source)
    {}

    scenario::Control control() const override;
    scenario::Naming naming() const override;
    void prepare(const scenario::Script& script, Ready ready) override;
    void act(const QString& node, NodeAct act) override;

private:
    ClusterSource& m_source;
};

} // namespace ringmaster
