// SPDX-License-Identifier: GPL-3.0-or-later
// Prints the run of a script: line by line for people, or as one JSON object.
#pragma once

#include "nodecore/lab/scenario/runner.h"

#include <QJsonObject>

namespace ringmaster::ctl {

// Prints each sentence, statement and sight of the runner's runs as soon as it is known.
void printAsItRuns(const scenario::Runner& runner);
// One line, such as "Read repair: passed, 8 checks held."
QString outcomeText(const scenario::Run& run);
QJsonObject runJson(const scenario::Run& run);

} // namespace ringmaster::ctl
