// SPDX-License-Identifier: GPL-3.0-or-later
// Durations, for people. A TTL has ttlText() instead, whose result can be typed in again.
#pragma once

#include <QString>

namespace ringmaster {

// For sentences: "40 seconds", "6 hours", "2 days". Rounds down.
QString spanText(qint64 seconds);
// For cells and labels: "12 s", "3 min", "5 h", "41 days". Rounds to the nearest, and to at least "1 s".
QString ageWords(qint64 seconds);
// Like ageWords(), but "now" for less than a second.
QString durationWords(qint64 ms);
// For a measured time: "2.8 ms", "140 ms", "1.2 s".
QString latencyWords(double ms);
// For a round time, as on an axis: "0.5 ms", "20 ms", "1.5 s".
QString roundTimeWords(double ms);

} // namespace ringmaster
