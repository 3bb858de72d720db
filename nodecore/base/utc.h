// SPDX-License-Identifier: GPL-3.0-or-later
// UTC as an argument of QDateTime. Qt 6.4 takes it only as a Qt::TimeSpec, which later versions deprecate.
#pragma once

#include <QTimeZone>

namespace ringmaster {

#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto utcZone = QTimeZone::UTC;
#else
inline constexpr auto utcZone = Qt::UTC;
#endif

} // namespace ringmaster
