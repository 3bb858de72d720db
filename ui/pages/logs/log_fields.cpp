// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/logs/log_fields.h"

#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QButtonGroup>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

namespace ringmaster {

LogFields::LogFields(QWidget* parent)
    : QWidget(parent)
    , m_find(new QLineEdit(this))
    , m_only(new QPushButton(tr("Only these"), this))
    , m_node(new QPushButton(tr("All nodes"), this))
{
    auto* fields = new QHBoxLayout(this);
    fields->setContentsMargins(0, 0, 0, 0);
    fields->setSpacing(6);
    addSearch();
    addLevels();
    addNodes();
}

void LogFields::addSearch()
{
    m_find->setObjectName(QStringLiteral("logFind"));
    m_find->setPlaceholderText(tr("Find in the logs…"));
    m_find->setAccessibleName(tr("Find in the logs"));
    m_find->setClearButtonEnabled(true);
    layout()->addWidget(m_find);
    auto* find = new QAction(tr("Find in the logs"), this);
    find->setShortcut(QKeySequence(tr("Ctrl+F")));
    m_actions.append(find);
    using Direction = LogModel::Direction;
    addArrow(QStringLiteral("↑"), tr("Find the previous line"), tr("Shift+F3"), Direction::Up);
    addArrow(QStringLiteral("↓"), tr("Find the next line"), tr("F3"), Direction::Down);
    m_only->setObjectName(QStringLiteral("logOnly"));
    m_only->setToolTip(plainToolTip(tr("Hides the lines that do not contain the text")));
    m_only->setCheckable(true);
    m_only->setProperty("kind", QStringLiteral("choice"));
    layout()->addWidget(m_only);
    connect(find, &QAction::triggered, m_find, [this] { m_find->setFocus(Qt::ShortcutFocusReason); });
    connect(m_find, &QLineEdit::textChanged, this, &LogFields::changed);
    // The latest lines are at the end, so a search begins there.
    connect(m_find, &QLineEdit::returnPressed, this, [this] { Q_EMIT nextAsked(Direction::Up); });
    connect(m_only, &QPushButton::toggled, this, &LogFields::changed);
}

void LogFields::addArrow(const QString& sign, const QString& text, const QString& keys,
                         LogModel::Direction direction)
{
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    m_actions.append(action);
    connect(action, &QAction::triggered, this, [this, direction] { Q_EMIT nextAsked(direction); });
    auto* arrow = new QPushButton(sign, this);
    arrow->setProperty("kind", QStringLiteral("small"));
    arrow->setAccessibleName(text);
    arrow->setToolTip(
        plainToolTip(tr("%1 (%2)").arg(text, action->shortcut().toString(QKeySequence::NativeText))));
    connect(arrow, &QPushButton::clicked, action, &QAction::trigger);
    layout()->addWidget(arrow);
}

void LogFields::addLevels()
{
    auto* levels = new QButtonGroup(this);
    const QList<std::pair<QString, Severity>> choices{
        {tr("All"), Severity::Debug}, {tr("Warnings"), Severity::Warning}, {tr("Errors"), Severity::Error}};
    for (const auto& [name, least] : choices) {
        auto* button = new QPushButton(name, this);
        button->setObjectName(QStringLiteral("logLevel%1").arg(int(least)));
        button->setCheckable(true);
        button->setChecked(least == m_least);
        button->setProperty("kind", QStringLiteral("choice"));
        levels->addButton(button, int(least));
        layout()->addWidget(button);
    }
    connect(levels, &QButtonGroup::idClicked, this, [this](int least) {
        m_least = Severity(least);
        Q_EMIT changed();
    });
}

void LogFields::addNodes()
{
    m_node->setObjectName(QStringLiteral("logNode"));
    m_node->setAccessibleName(tr("Node"));
    m_node->setProperty("kind", QStringLiteral("small"));
    m_node->setMenu(new QMenu(m_node));
    m_node->menu()->addAction(tr("All nodes"), this, [this] { setNode({}); });
    layout()->addWidget(m_node);
}

void LogFields::addNode(const QString& name)
{
    m_node->menu()->addAction(name, this, [this, name] { setNode(name); });
    m_nodes.insert(name);
}

bool LogFields::hasNode(const QString& name) const
{
    return m_nodes.contains(name);
}

void LogFields::setNode(const QString& name)
{
    m_chosenNode = name;
    m_node->setText(name.isEmpty() ? tr("All nodes") : name);
    Q_EMIT changed();
}

LogFilter LogFields::filter() const
{
    return {.least = m_least, .node = m_chosenNode, .text = m_only->isChecked() ? searched() : QString()};
}

QString LogFields::searched() const
{
    return m_find->text();
}

} // namespace ringmaster
