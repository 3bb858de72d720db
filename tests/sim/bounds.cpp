// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/bounds.h"

namespace ringmaster::history {

std::optional<QString> checkMessageSize(qsizetype largestMessage, qsizetype largestObject)
{
    if (largestMessage <= maxMessageBytes + largestObject)
        return std::nullopt;
    return QStringLiteral("a message of %1 bytes").arg(largestMessage);
}

std::vector<Violation> checkProbes(const History& history)
{
    std::vector<Violation> violations;
    for (const Operation& operation : history.operations()) {
        if (operation.isProbe && !operation.answered())
            violations.push_back(
                {.rule = 11,
                 .what = QStringLiteral("enough nodes are up for the quorums, but the request failed: ") +
                         describe(operation),
                 .at = operation.ended});
    }
    return violations;
}

} // namespace ringmaster::history
