// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/focus.h"

#include <QFocusEvent>
#include <QLayout>
#include <QPointer>
#include <QSplitter>
#include <QWidget>

namespace ringmaster {

namespace {

class FocusForwarder final : public QObject {
public:
    FocusForwarder(QWidget* from, QWidget* to)
        : QObject(from)
        , m_to(to)
    {}

    bool eventFilter(QObject* /*from*/, QEvent* event) override
    {
        if (event->type() == QEvent::FocusIn && m_to)
            m_to->setFocus(static_cast<QFocusEvent*>(event)->reason());
        return false;
    }

private:
    QPointer<QWidget> m_to;
};

void addWidgetsOf(const QLayout& layout, QList<QWidget*>& widgets)
{
    for (int at = 0; at < layout.count(); ++at) {
        if (QWidget* widget = layout.itemAt(at)->widget())
            widgets.append(widget);
        else if (const QLayout* inner = layout.itemAt(at)->layout())
            addWidgetsOf(*inner, widgets);
    }
}

QList<QWidget*> childrenAsLaidOut(const QWidget& parent)
{
    QList<QWidget*> children;
    if (const auto* splitter = qobject_cast<const QSplitter*>(&parent)) {
        for (int at = 0; at < splitter->count(); ++at)
            children.append(splitter->widget(at));
    } else if (parent.layout() != nullptr) {
        addWidgetsOf(*parent.layout(), children);
    }
    for (QWidget* child : parent.findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        if (!child->isWindow() && !children.contains(child))
            children.append(child);
    }
    return children;
}

void addTabStops(const QWidget& parent, QList<QWidget*>& stops)
{
    for (QWidget* child : childrenAsLaidOut(parent)) {
        if (child->focusPolicy() != Qt::NoFocus && child->focusProxy() == nullptr)
            stops.append(child);
        addTabStops(*child, stops);
    }
}

} // namespace

void forwardFocus(QWidget* from, QWidget* to)
{
    const QString name = QStringLiteral("focusForwarder");
    delete from->findChild<QObject*>(name,
                                     Qt::FindDirectChildrenOnly); // a later call replaces an earlier one
    auto* forwarder = new FocusForwarder(from, to);
    forwarder->setObjectName(name);
    from->installEventFilter(forwarder);
}

void orderTabsAsLaidOut(QWidget* root)
{
    QList<QWidget*> stops;
    addTabStops(*root, stops);
    for (qsizetype at = 1; at < stops.size(); ++at)
        QWidget::setTabOrder(stops.at(at - 1), stops.at(at));
}

} // namespace ringmaster
