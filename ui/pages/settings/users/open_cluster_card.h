// SPDX-License-Identifier: GPL-3.0-or-later
// Stands in for the users on an open cluster: says why there are no users, and offers a closed cluster.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

class OpenClusterCard : public TitledCard {
    Q_OBJECT
public:
    OpenClusterCard(const PageContext& context, QWidget* parent);

Q_SIGNALS:
    void trialAsked();
    void serversAsked();
};

} // namespace ringmaster
