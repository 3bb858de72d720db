// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/health_sign.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr QSize healthSignRoom(14, 20);
constexpr QRectF healthSignBox(1, 4, 12, 12);

} // namespace

HealthSign::HealthSign(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFixedSize(healthSignRoom);
}

void HealthSign::setHealth(Health health)
{
    if (health == m_health)
        return;
    m_health = health;
    update();
}

void HealthSign::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    drawHealth(painter, healthSignBox, m_health, m_theme.palette());
}

} // namespace ringmaster
