// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/duration_text.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

QString spanText(qint64 seconds)
{
    struct Unit {
        qint64 seconds;
        const char* name;
    };
    for (const Unit& unit : {Unit{86'400, "days"}, Unit{3600, "hours"}, Unit{60, "minutes"}}) {
        if (seconds >= 2 * unit.seconds)
            return u"%1 %2"_s.arg(seconds / unit.seconds).arg(QLatin1StringView(unit.name));
    }
    return seconds == 1 ? u"1 second"_s : u"%1 seconds"_s.arg(std::max<qint64>(seconds, 0));
}

QString ageWords(qint64 seconds)
{
    // The next unit begins at two, or at exactly one: neither "1 h" nor "2 h" describes 90 minutes.
    const auto staysInUnit = [](qint64 count, qint64 inNext) {
        return count != inNext && count < 2 * inNext;
    };
    const auto rounded = [seconds](qint64 unit) { return (seconds + unit / 2) / unit; };
    if (staysInUnit(seconds, 60))
        return u"%1 s"_s.arg(std::max<qint64>(seconds, 1));
    if (staysInUnit(rounded(60), 60))
        return u"%1 min"_s.arg(rounded(60));
    if (staysInUnit(rounded(3600), 24))
        return u"%1 h"_s.arg(rounded(3600));
    return rounded(86'400) == 1 ? u"1 day"_s : u"%1 days"_s.arg(rounded(86'400));
}

QString durationWords(qint64 ms)
{
    return ms < 1000 ? u"now"_s : ageWords(ms / 1000);
}

QString latencyWords(double ms)
{
    if (ms >= 1000)
        return u"%1 s"_s.arg(ms / 1000, 0, 'f', 1);
    if (ms > 0 && ms < 0.05)
        return u"%1 ms"_s.arg(std::max(ms, 0.01), 0, 'f', 2);
    return u"%1 ms"_s.arg(ms, 0, 'f', ms < 100 ? 1 : 0);
}

QString roundTimeWords(double ms)
{
    return ms < 1000 ? u"%1 ms"_s.arg(ms, 0, 'g', 3) : u"%1 s"_s.arg(ms / 1000, 0, 'g', 4);
}

} // namespace ringmaster
