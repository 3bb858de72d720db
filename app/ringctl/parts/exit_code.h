// SPDX-License-Identifier: GPL-3.0-or-later
// Exit codes of ringctl. Scripts depend on them; resources/manual/reference/commands.md and `ringctl help
// options` describe them.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/client/node_client.h"

namespace ringmaster::ctl {

enum class ExitCode : int {
    Ok = 0,
    Failed = 1,          // a failure without a code of its own
    Usage = 2,           // invalid command line, or an option that a node refused
    Absent = 3,          // the key does not exist
    Quorum = 4,          // too few replicas answered in time
    NoAnswer = 5,        // no node answers
    Conflict = 6,        // siblings where one value is needed, another cluster, ...
    Unauthenticated = 7, // the cluster does not know who asks
    Forbidden = 8,       // the user's role does not allow the command
    Untrusted = 9,       // no trusted connection: see TlsProblem
};

// If a node refused a parameter of its API, replaces the parameter's name in the message by ringctl's option.
ClientError inOptions(ClientError error);
ExitCode exitCodeFor(const ClientError& error); // Usage if inOptions() changed it
ExitCode exitCodeFor(const Error& error);
// Says what to do about the error, in ringctl's terms; empty if its message says all.
QString adviceFor(const ClientError& error);
// That advice where no node answers.
QString adviceToStart();
// A space and a sentence that names the clusters on servers, for a user who has forgotten --dir. Empty if
// there are none.
QString hintOfClustersOnServers();

} // namespace ringmaster::ctl
