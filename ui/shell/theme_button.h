// SPDX-License-Identifier: GPL-3.0-or-later
// Switches between light and dark; its menu can follow the system again.
#pragma once

#include "ui/theme/theme.h"

#include <QPushButton>

namespace ringmaster {

// Returns the actions "As the system", "Light" and "Dark". theme: must outlive their parent.
QList<QAction*> themeChoices(Theme& theme, QObject* parent);

class ThemeButton : public QPushButton {
    Q_OBJECT
public:
    // theme: must outlive the button.
    explicit ThemeButton(Theme& theme, QWidget* parent = nullptr);

private:
    void showTheme();

    Theme& m_theme;
};

} // namespace ringmaster
