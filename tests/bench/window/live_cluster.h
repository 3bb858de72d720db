// SPDX-License-Identifier: GPL-3.0-or-later
// The live picture on twelve real nodes.
#pragma once

namespace ringmaster::bench {

// Frames and processor time under load, the time until the picture is true, and what it costs the nodes.
void measureLive();
// Memory during an hour of traffic, or $WINDOW_BENCH_MINUTES.
void measureMemory();

} // namespace ringmaster::bench
