// SPDX-License-Identifier: GPL-3.0-or-later
// What the buttons of a finding do. parent: of the dialogs; it must not outlive the context.
#pragma once

#include "nodecore/admin/health/health_check.h"
#include "ui/pages/page.h"

namespace ringmaster {

class ClusterSource;

// Returns the text of a finding's button; empty if the window can only give the advice.
QString buttonFor(const Remedy& remedy, const ClusterSource& source);
// Returns why the button cannot be pressed now; empty if it can.
QString whyNotFollow(const Remedy& remedy, Session& session);
// If the remedy loses data, asks first.
void followRemedy(const Finding& finding, const PageContext& context, QWidget* parent);
// Changes the codes one after another.
void changeDismissals(QStringList codes, Dismissal wanted, const PageContext& context, QWidget* parent);

} // namespace ringmaster
