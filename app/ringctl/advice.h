// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the commands that a message advises act on the cluster of the command that was typed.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

// Returns the message with the options that named the cluster and the user behind each "ringctl COMMAND".
// A command that names a cluster already, or cannot take one, stays as it is. Where only the node that was
// asked is stopped, the advice to start a cluster becomes one to start this node.
QString withClusterOptions(QString message, const Invocation& in);

} // namespace ringmaster::ctl
