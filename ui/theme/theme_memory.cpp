// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/theme_memory.h"

#include <QSettings>

namespace ringmaster {

QString nameOf(ThemeMode mode)
{
    if (mode == ThemeMode::System)
        return QStringLiteral("system");
    return mode == ThemeMode::Light ? QStringLiteral("light") : QStringLiteral("dark");
}

void rememberTheme(Theme& theme, const QString& file, std::optional<ThemeMode> given)
{
    static constexpr QLatin1StringView modeKey("theme");
    static constexpr QLatin1StringView motionKey("reduceMotion");
    const QSettings saved(file, QSettings::IniFormat);
    theme.setMode(
        given.value_or(themeModeNamed(saved.value(modeKey).toString()).value_or(ThemeMode::System)));
    theme.setMotionReduced(saved.value(motionKey).toBool());
    const auto save = [&theme, file, mode = theme.mode(), isReduced = theme.isMotionReduced()]() mutable {
        QSettings settings(file, QSettings::IniFormat);
        if (std::exchange(mode, theme.mode()) != theme.mode())
            settings.setValue(modeKey, nameOf(mode));
        if (std::exchange(isReduced, theme.isMotionReduced()) != theme.isMotionReduced())
            settings.setValue(motionKey, isReduced);
    };
    QObject::connect(&theme, &Theme::changed, &theme, save);
}

} // namespace ringmaster
