// SPDX-License-Identifier: GPL-3.0-or-later
// Says how far the run of a script is.
#pragma once

#include "nodecore/lab/scenario/runner.h"

#include <QCoreApplication>

namespace ringmaster {

struct RunWords {
    Q_DECLARE_TR_FUNCTIONS(RunWords)
public:
    QString text; // empty before the first run
    QString role; // of the label that shows it; see makeLabel()
};

RunWords runWords(const scenario::Run& run);

// The beginning of a script's keys with random names; see resources/manual/reference/scenario-language.md.
inline constexpr char storyKeyPrefix[] = "ringmaster-story-";

} // namespace ringmaster
