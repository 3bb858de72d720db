// SPDX-License-Identifier: GPL-3.0-or-later
// How quickly a recording of 100 000 events opens, seeks and filters.
#pragma once

namespace ringmaster::bench {

void measureReplay();

} // namespace ringmaster::bench
