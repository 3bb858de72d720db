// SPDX-License-Identifier: GPL-3.0-or-later
// The current palette and fonts of a window. One object per window; painters keep a reference to it.
//
// In System mode it follows the platform. It changes only the window and not the application's QPalette,
// because a change of the platform's palette could not be noticed otherwise. GUI thread.
#pragma once

#include "ui/theme/palette.h"

#include <QFont>
#include <QObject>

#include <optional>

class QWidget;

namespace ringmaster {

enum class ThemeMode { System, Light, Dark };

// "light", "dark" or "system".
std::optional<ThemeMode> themeModeNamed(const QString& name);

enum class FontRole {
    Body,      // 13 px
    Strong,    // 13 px, semi-bold
    Secondary, // 12 px
    Section,   // 11 px, semi-bold, spaced capitals
    Title,     // 18 px, semi-bold
    Headline,  // 15 px, semi-bold
    Mono,      // 13 px, fixed pitch
};

class Theme : public QObject {
    Q_OBJECT
public:
    explicit Theme(ThemeMode mode = ThemeMode::System, QObject* parent = nullptr);

    ThemeMode mode() const { return m_mode; }
    void setMode(ThemeMode mode);
    // Switches between light and dark. Afterwards the theme no longer follows the system.
    void toggle();

    // If set, pictures show numbered arrows instead of movement.
    bool isMotionReduced() const { return m_isMotionReduced; }
    void setMotionReduced(bool isReduced);

    const Palette& palette() const { return m_dark ? darkPalette() : lightPalette(); }
    QFont font(FontRole role) const;

    // Applies the palette, font and style sheet to a top-level window.
    void applyTo(QWidget* window) const;

Q_SIGNALS:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void updateColours();

    ThemeMode m_mode;
    bool m_dark = false;
    bool m_isMotionReduced = false;
    QString m_family;
    QString m_monoFamily;
};

} // namespace ringmaster
