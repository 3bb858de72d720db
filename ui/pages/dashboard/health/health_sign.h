// SPDX-License-Identifier: GPL-3.0-or-later
// The sign of a Health as a widget.
#pragma once

#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class HealthSign : public QWidget {
public:
    // theme must outlive the sign. It is as high as a line of text, so that it can stand beside one.
    HealthSign(const Theme& theme, QWidget* parent);

    void setHealth(Health health);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    Health m_health = Health::Unknown;
};

} // namespace ringmaster
