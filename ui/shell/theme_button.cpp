// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/theme_button.h"

#include "ui/theme/glyphs.h"

#include <QAction>
#include <QActionGroup>

namespace ringmaster {
namespace {

constexpr int signBox = 18;

} // namespace

ThemeButton::ThemeButton(Theme& theme, QWidget* parent)
    : QPushButton(parent)
    , m_theme(theme)
{
    setProperty("kind", QStringLiteral("bar"));
    setObjectName(QStringLiteral("themeToggle"));
    setIconSize({signBox, signBox});
    addActions(themeChoices(theme, this));
    setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(this, &QPushButton::clicked, &m_theme, &Theme::toggle);
    connect(&m_theme, &Theme::changed, this, &ThemeButton::showTheme);
    showTheme();
}

QList<QAction*> themeChoices(Theme& theme, QObject* parent)
{
    auto* group = new QActionGroup(parent);
    const auto add = [&](const QString& text, ThemeMode mode) {
        auto* action = new QAction(text, group);
        action->setCheckable(true);
        action->setChecked(theme.mode() == mode);
        QObject::connect(action, &QAction::triggered, &theme, [&theme, mode] { theme.setMode(mode); });
        QObject::connect(&theme, &Theme::changed, action,
                         [&theme, action, mode] { action->setChecked(theme.mode() == mode); });
    };
    add(ThemeButton::tr("Colours &as the system"), ThemeMode::System);
    add(ThemeButton::tr("&Light"), ThemeMode::Light);
    add(ThemeButton::tr("&Dark"), ThemeMode::Dark);
    return group->actions();
}

void ThemeButton::showTheme()
{
    const Palette& palette = m_theme.palette();
    setIcon(drawnIcon(signBox, devicePixelRatioF(),
                      [&](QPainter& painter, const QRectF& box) { drawThemeSign(painter, box, palette); }));
    const QString to = palette.dark ? tr("Light colours") : tr("Dark colours");
    setAccessibleName(to);
    setToolTip(tr("%1 (Ctrl+T); its menu can follow the system").arg(to));
}

} // namespace ringmaster
