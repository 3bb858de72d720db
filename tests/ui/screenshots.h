// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps pictures of a window where RINGMASTER_SCREENSHOTS names a folder; does nothing otherwise.
#pragma once

#include "ui/theme/theme.h"

#include <QCoreApplication>
#include <QDir>
#include <QPixmap>
#include <QWidget>

namespace ringmaster {

inline void keepScreenshot(QWidget& window, const QString& name)
{
    const QString folder = qEnvironmentVariable("RINGMASTER_SCREENSHOTS");
    if (folder.isEmpty())
        return;
    QDir().mkpath(folder);
    QCoreApplication::processEvents(); // what has just been put into a layout is shown in the next turn
    QCoreApplication::sendPostedEvents();
    window.grab().save(QDir(folder).filePath(name + QStringLiteral(".png")));
}

// The same in both themes, at the window's size and at its smallest. A change of the theme takes long.
inline void keepScreenshots(QWidget& window, Theme& theme, const QString& name)
{
    if (qEnvironmentVariableIsEmpty("RINGMASTER_SCREENSHOTS"))
        return;
    const QSize size = window.size();
    for (const char* mode : {"dark", "light"}) {
        theme.setMode(themeModeNamed(QLatin1String(mode)).value_or(ThemeMode::System));
        window.resize(window.minimumSize());
        keepScreenshot(window, QStringLiteral("%1-%2-smallest").arg(name, QLatin1String(mode)));
        window.resize(size);
        keepScreenshot(window, QStringLiteral("%1-%2").arg(name, QLatin1String(mode)));
    }
}

} // namespace ringmaster
