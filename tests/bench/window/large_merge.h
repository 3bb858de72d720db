// SPDX-License-Identifier: GPL-3.0-or-later
// How quickly the merge of two versions of 1 MiB opens.
#pragma once

namespace ringmaster::bench {

void measureMerge();

} // namespace ringmaster::bench
