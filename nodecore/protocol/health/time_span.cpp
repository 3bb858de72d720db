// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/time_span.h"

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

} // namespace ringmaster
