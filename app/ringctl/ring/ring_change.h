// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one change of the ring: shows the plan, asks for confirmation, starts the change and follows its
// progress.
#pragma once

#include "app/ringctl/ring/change_watch.h"

#include <QJsonArray>

namespace ringmaster::ctl {

// prepare: optional; starts the node, after the user has confirmed.
ExitCode carryOut(const Invocation& in, const ChangeRequest& change,
                  const std::function<Result<void>()>& prepare = {});

// Asks the user for confirmation, unless --yes is given. Returns nothing to continue, or the exit code.
std::optional<ExitCode> confirm(const Invocation& in);

// Calls POST /api/v1/cluster/plan.
ClientResult<ClientPlan> planOf(const Invocation& in, const QJsonArray& wishes);

// Returns the member with that name, or the error noSuchMember().
ClientResult<MemberSnapshot> memberNamed(const Invocation& in, const QString& name);
std::unexpected<ClientError> noSuchMember(const QString& name);

QList<QCommandLineOption> changeOptions(); // --yes, --no-wait
// --force. what: its help text.
QCommandLineOption forceOption(const QString& what);

} // namespace ringmaster::ctl
