// SPDX-License-Identifier: GPL-3.0-or-later
// Runs commands as one update of one cell.
#pragma once

#include "nodecore/server/api/resp/commands.h"

#include <QSet>

#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster {

// The step's keys must be that of the cell.
void applyStep(RespCell& cell, const RespStep& step, RespWriter& to);

QSet<QByteArray> keysOf(std::span<const RespStep> steps);
// The reply to a command that would have to be atomic on several keys.
QByteArray crossSlotReply(const QByteArray& advice = {});

// One for each step; nothing if a watched key has changed.
using StepReplies = std::optional<QByteArrayList>;
// The steps and the watch have at most one key. Uses only the ports, the session and `shared` of the call.
void runSteps(const RespCall& call, std::vector<RespStep> steps, std::optional<RespTransaction::Watch> watch,
              std::function<void(const RequestResult<StepReplies>&)> done);

// The handler of every command that has no faster way.
void answerOnCell(RespCall call);

} // namespace ringmaster
