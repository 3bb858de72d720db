// SPDX-License-Identifier: GPL-3.0-or-later
// The Keys page on three real nodes with a million indexed keys, and with values of 1 MiB.
#pragma once

namespace ringmaster::bench {

// Imports the keys first, which takes minutes. If RINGMASTER_BENCH_CLUSTER names a folder, the cluster is
// kept there, and a later run uses its keys.
void measureKeys();
void measureLargeValues();

} // namespace ringmaster::bench
