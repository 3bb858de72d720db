// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl __ports", with which a job checks the ports between servers. It is not in the help.
//
//   __ports listen SECONDS ENDPOINT...  prints "listening", then accepts TCP and echoes UDP until the time
//   has
//                                       passed or a signal arrives; or prints "cannot-listen ENDPOINT REASON"
//                                       and fails
//   __ports reach SECONDS ENDPOINT...   tries all at once until each has answered or the time has passed,
//   prints
//                                       "unreachable ENDPOINT" for each that has not, and succeeds
//
// An endpoint is tcp:HOST:PORT or udp:HOST:PORT, with an IPv6 address in brackets.
#pragma once

#include "app/ringctl/parts/exit_code.h"

#include <QStringList>

namespace ringmaster::ctl {

// arguments: those after "__ports".
ExitCode runPortProbe(const QStringList& arguments);

} // namespace ringmaster::ctl
