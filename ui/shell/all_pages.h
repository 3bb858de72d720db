// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/pages/page.h"

namespace ringmaster {

// Returns the pages of the window in the order of its sections and tabs. The first page is shown initially.
QList<PageSpec> allPages();

} // namespace ringmaster
