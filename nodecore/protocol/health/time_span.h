// SPDX-License-Identifier: GPL-3.0-or-later
// The age of a finding or of a backup, for people.
#pragma once

#include <QString>

namespace ringmaster {

// "40 seconds", "6 hours", "2 days".
QString spanText(qint64 seconds);

} // namespace ringmaster
