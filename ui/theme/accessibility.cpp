// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/accessibility.h"

#include "ui/theme/tab_button.h"

#include <QAccessibleWidget>
#include <QButtonGroup>
#include <QEvent>
#include <QMetaClassInfo>
#include <QTextDocument>
#include <QTextDocumentFragment>

namespace ringmaster {
namespace {

constexpr const char* toolTipTextProperty = "toolTipText";

class AccessibleTab final : public QAccessibleWidget {
public:
    explicit AccessibleTab(AbstractTab* tab)
        : QAccessibleWidget(tab, QAccessible::PageTab)
    {}

    QString text(QAccessible::Text kind) const override
    {
        const QString given = QAccessibleWidget::text(kind);
        return kind == QAccessible::Name && given.isEmpty() ? widget()->property("text").toString() : given;
    }
    QAccessible::State state() const override
    {
        QAccessible::State state = QAccessibleWidget::state();
        state.selectable = true;
        state.selected = widget()->property("checked").toBool();
        return state;
    }
    QStringList actionNames() const override
    {
        return QStringList{pressAction()} + QAccessibleWidget::actionNames();
    }
    void doAction(const QString& name) override
    {
        if (auto* tab = qobject_cast<AbstractTab*>(widget()); tab != nullptr && name == pressAction())
            tab->click();
        else
            QAccessibleWidget::doAction(name);
    }
};

class AccessibleChart final : public QAccessibleWidget {
public:
    explicit AccessibleChart(QWidget* chart)
        : QAccessibleWidget(chart, QAccessible::Chart)
    {}

    int childCount() const override { return 0; }
    QAccessibleInterface* child(int /*index*/) const override { return nullptr; }
};

QAccessibleInterface* accessibleFor(const QString& /*className*/, QObject* object)
{
    if (auto* tab = qobject_cast<AbstractTab*>(object))
        return new AccessibleTab(tab);
    auto* widget = qobject_cast<QWidget*>(object);
    if (widget == nullptr)
        return nullptr;
    const QMetaObject* type = widget->metaObject();
    const int role = type->indexOfClassInfo("accessibleRole");
    return role >= 0 && qstrcmp(type->classInfo(role).value(), "Chart") == 0 ? new AccessibleChart(widget)
                                                                             : nullptr;
}

void followToolTip(QWidget* widget)
{
    const QString tip = widget->toolTip();
    const QString description = widget->accessibleDescription();
    const bool isOwn = description != widget->property(toolTipTextProperty).toString();
    widget->setProperty(toolTipTextProperty, Qt::mightBeRichText(tip)
                                                 ? QTextDocumentFragment::fromHtml(tip).toPlainText()
                                                 : QString());
    setDescription(widget, isOwn ? description : QString());
}

} // namespace

void installAccessibleRoles()
{
    QAccessible::installFactory(accessibleFor);
}

void keepAccessible(QObject* watched, const QEvent& event)
{
    if (event.type() == QEvent::ToolTipChange && watched->isWidgetType()) {
        followToolTip(static_cast<QWidget*>(watched));
    } else if (event.type() == QEvent::Show) {
        auto* button = qobject_cast<QAbstractButton*>(watched);
        if (button != nullptr && button->group() != nullptr && button->group()->exclusive())
            button->setAutoExclusive(true); // within a group this changes only the role
    }
}

void setDescription(QWidget* widget, const QString& text)
{
    const QString description = text.isEmpty() ? widget->property(toolTipTextProperty).toString() : text;
    if (description != widget->accessibleDescription())
        widget->setAccessibleDescription(description);
}

} // namespace ringmaster
