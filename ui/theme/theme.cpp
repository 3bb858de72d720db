// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/theme.h"

#include "ui/theme/accessibility.h"
#include "ui/theme/style_sheet.h"

#include <QCoreApplication>
#include <QEvent>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMenu>
#include <QPalette>
#include <QWidget>

// The linker includes resources of a static library only if something refers to them. The macro must be used
// outside of namespaces.
static void takeResources()
{
    Q_INIT_RESOURCE(resources);
}

namespace ringmaster {
namespace {

// Qt 6.4 does not report the colour scheme. The platform's theme is dark if windows are darker than their
// text.
bool systemIsDark()
{
    const QPalette platform = QGuiApplication::palette();
    return platform.color(QPalette::Window).lightness() < platform.color(QPalette::WindowText).lightness();
}

QString firstInstalled(const QStringList& wanted, const QString& otherwise)
{
    const QStringList installed = QFontDatabase::families();
    for (const QString& family : wanted) {
        if (installed.contains(family))
            return family;
    }
    return otherwise;
}

QPalette widgetPalette(const Palette& p)
{
    QPalette q;
    q.setColor(QPalette::Window, p.background);
    q.setColor(QPalette::WindowText, p.text);
    q.setColor(QPalette::Base, p.panel);
    q.setColor(QPalette::AlternateBase, p.background);
    q.setColor(QPalette::Text, p.text);
    q.setColor(QPalette::PlaceholderText, p.secondary);
    q.setColor(QPalette::Button, p.panel);
    q.setColor(QPalette::ButtonText, p.text);
    q.setColor(QPalette::Highlight, p.accent);
    q.setColor(QPalette::HighlightedText, p.onAccent);
    q.setColor(QPalette::ToolTipBase, p.panel);
    q.setColor(QPalette::ToolTipText, p.text);
    q.setColor(QPalette::Link, p.accentText);
    q.setColor(QPalette::Mid, p.hairline);
    return q;
}

} // namespace

std::optional<ThemeMode> themeModeNamed(const QString& name)
{
    if (name == QLatin1String("light"))
        return ThemeMode::Light;
    if (name == QLatin1String("dark"))
        return ThemeMode::Dark;
    if (name == QLatin1String("system"))
        return ThemeMode::System;
    return std::nullopt;
}

Theme::Theme(ThemeMode mode, QObject* parent)
    : QObject(parent)
    , m_mode(mode)
    , m_family(firstInstalled({QStringLiteral("Inter"), QStringLiteral("Inter Variable")},
                              QFontDatabase::systemFont(QFontDatabase::GeneralFont).family()))
    , m_monoFamily(firstInstalled({QStringLiteral("JetBrains Mono"), QStringLiteral("DejaVu Sans Mono")},
                                  QFontDatabase::systemFont(QFontDatabase::FixedFont).family()))
{
    takeResources();
    installAccessibleRoles();
    updateColours();
    QCoreApplication::instance()->installEventFilter(this);
}

void Theme::setMode(ThemeMode mode)
{
    const bool wasDark = m_dark;
    const bool isOther = std::exchange(m_mode, mode) != mode;
    updateColours();
    if (isOther && m_dark == wasDark)
        Q_EMIT changed();
}

void Theme::setMotionReduced(bool isReduced)
{
    if (std::exchange(m_isMotionReduced, isReduced) != isReduced)
        Q_EMIT changed();
}

void Theme::toggle()
{
    setMode(m_dark ? ThemeMode::Light : ThemeMode::Dark);
}

QFont Theme::font(FontRole role) const
{
    QFont font(role == FontRole::Mono ? m_monoFamily : m_family);
    font.setPixelSize(13);
    switch (role) {
    case FontRole::Body:
        break;
    case FontRole::Strong:
        font.setWeight(QFont::DemiBold);
        break;
    case FontRole::Secondary:
        font.setPixelSize(12);
        break;
    case FontRole::Section:
        font.setPixelSize(11);
        font.setWeight(QFont::DemiBold);
        font.setLetterSpacing(QFont::AbsoluteSpacing, 0.8);
        break;
    case FontRole::Title:
        font.setPixelSize(18);
        font.setWeight(QFont::DemiBold);
        break;
    case FontRole::Headline:
        font.setPixelSize(15);
        font.setWeight(QFont::DemiBold);
        break;
    case FontRole::Mono:
        font.setPixelSize(12);
        font.setFixedPitch(true);
        break;
    }
    return font;
}

namespace {

constexpr const char* themeProperty = "theme";

const Theme* themeOf(const QObject* object)
{
    while (object != nullptr && !object->property(themeProperty).isValid())
        object = object->parent();
    return object != nullptr ? object->property(themeProperty).value<const Theme*>() : nullptr;
}

} // namespace

void Theme::applyTo(QWidget* window) const
{
    window->setProperty(themeProperty, QVariant::fromValue(this));
    window->setFont(font(FontRole::Body));
    window->setPalette(widgetPalette(palette()));
    window->setStyleSheet(styleSheet(palette(), m_family, m_monoFamily));
    // A style sheet of Qt 6.4 cannot set the colour of a placeholder text, and derives one that is too faint.
    // So line edits get their text colours from the palette.
    for (QLineEdit* edit : window->findChildren<QLineEdit*>())
        edit->setPalette(widgetPalette(palette()));
}

bool Theme::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::ApplicationPaletteChange && watched == QCoreApplication::instance() &&
        m_mode == ThemeMode::System)
        updateColours();
    keepAccessible(watched, *event);
    // Dialogs and menus are made after applyTo().
    if (event->type() == QEvent::Show) {
        if (auto* edit = qobject_cast<QLineEdit*>(watched); edit != nullptr && themeOf(edit) == this)
            edit->setPalette(widgetPalette(palette()));
        else if (auto* menu = qobject_cast<QMenu*>(watched))
            menu->setToolTipsVisible(true); // they say why an entry is disabled
    }
    return QObject::eventFilter(watched, event);
}

void Theme::updateColours()
{
    const bool dark = m_mode == ThemeMode::Dark || (m_mode == ThemeMode::System && systemIsDark());
    if (dark == m_dark)
        return;
    m_dark = dark;
    Q_EMIT changed();
}

} // namespace ringmaster
