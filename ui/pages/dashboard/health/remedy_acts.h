// SPDX-License-Identifier: GPL-3.0-or-later
// The button of a finding: whether this window can follow the remedy, and following it.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "ui/pages/page.h"

namespace ringmaster {

// Returns the button's text; empty if the window can only give the advice.
QString buttonFor(const Remedy& remedy, const ClusterSource& source);
// Returns why the button cannot be pressed now; empty if it can.
QString whyNotFollow(const Remedy& remedy, Session& session);
// If the remedy loses data, asks first. parent: of the question; it must not outlive the context.
void followRemedy(const Finding& finding, const PageContext& context, QWidget* parent);

} // namespace ringmaster
