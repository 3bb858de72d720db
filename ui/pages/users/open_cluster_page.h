// SPDX-License-Identifier: GPL-3.0-or-later
// Stands in for the page Users on an open cluster: says why there are no users, and offers a closed cluster.
#pragma once

#include "ui/pages/page.h"

namespace ringmaster {

class OpenClusterPage : public Page {
    Q_OBJECT
public:
    OpenClusterPage(const PageContext& context, QWidget* parent);

Q_SIGNALS:
    void trialAsked();
    void serversAsked();
};

} // namespace ringmaster
