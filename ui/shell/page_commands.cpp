// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_commands.h"

#include <QAbstractButton>
#include <QAction>
#include <QPointer>
#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Adds the widget and those of its descendants that are shown together with it.
void addShownWidgets(QWidget* widget, QList<QWidget*>& widgets)
{
    widgets.append(widget);
    for (QWidget* child : widget->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        // Until its parent is first shown, a widget counts as hidden although nobody has hidden it.
        const bool wasHidden = child->isHidden() && child->testAttribute(Qt::WA_WState_ExplicitShowHide);
        if (!child->isWindow() && !wasHidden)
            addShownWidgets(child, widgets);
    }
}

} // namespace

QList<PaletteEntry> pageCommands(PageDeck& deck, const PageDeck::Entry& entry,
                                 const std::function<void(const QString&)>& refuse)
{
    QList<PaletteEntry> commands;
    QSet<QString> texts;
    // control: an action or a button.
    const auto add = [&](auto* control, const QString& text, const QString& keys, auto act) {
        if (text.isEmpty() || texts.contains(text))
            return;
        texts.insert(text);
        const auto run = [&deck, &entry, refuse, text, act, alive = QPointer(control)] {
            if (!entry.page->isVisible())
                deck.open(entry.spec.id);
            entry.page->setFocus(Qt::ShortcutFocusReason);
            if (!alive || !alive->isEnabled() || !alive->isVisible())
                return refuse(text);
            std::invoke(act, alive.data());
        };
        const QString about = keys.isEmpty() ? entry.spec.name : u"%1 · %2"_s.arg(entry.spec.name, keys);
        commands.append({.text = text, .about = about, .run = run, .isPossible = control->isEnabled()});
    };
    QList<QWidget*> widgets;
    addShownWidgets(entry.page, widgets);
    addShownWidgets(entry.tools, widgets);
    for (const QWidget* widget : std::as_const(widgets)) {
        for (QAction* action : widget->actions())
            add(action, action->text(), action->shortcut().toString(QKeySequence::NativeText),
                &QAction::trigger);
    }
    for (QWidget* widget : std::as_const(widgets)) {
        if (auto* button = qobject_cast<QAbstractButton*>(widget);
            button != nullptr && !button->isCheckable())
            add(button, button->accessibleName().isEmpty() ? button->text() : button->accessibleName(), {},
                &QAbstractButton::click);
    }
    return commands;
}

} // namespace ringmaster
