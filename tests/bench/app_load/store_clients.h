// SPDX-License-Identifier: GPL-3.0-or-later
// The loads that compare a node with etcd. Each function prints its result, or returns false if a connection
// fails or the file cannot be read.
#pragma once

#include "tests/bench/app_load/options.h"

namespace ringmaster::bench {

// Reads (80 %) and overwrites documents, whose popularity follows Zipf's law with YCSB's exponent 0.99. A
// write takes a random line of options.file, and a read must return one of these lines.
[[nodiscard]] bool runDocuments(const Options& options);
// Appends a job to a random queue, reads the queue's head, and deletes the head. No two clients share a
// queue, so options.count must be at least options.clients.
[[nodiscard]] bool runQueues(const Options& options);

} // namespace ringmaster::bench
