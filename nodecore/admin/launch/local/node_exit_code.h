// SPDX-License-Identifier: GPL-3.0-or-later
// Exit codes of ringnode. Scripts and supervisors depend on the numbers.
#pragma once

namespace ringmaster {

enum class NodeExitCode : int {
    Ok = 0,
    Other = 1,
    Usage = 2,            // invalid command line, environment or configuration file
    DataRefused = 3,      // the data folder cannot be used
    AddressRefused = 4,   // the node cannot listen on an address
    StoreFailed = 5,      // the disk failed while the node ran
    RefusedByCluster = 6, // no member accepts the node
    Removed = 7,          // the node was removed from the cluster
};

} // namespace ringmaster
