// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/finding_row.h"

#include "ui/pages/dashboard/health/health_sign.h"
#include "ui/session/access/permissions.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int leastTimeWidth = 72; // the text beside it is not wrapped anew when the time changes

QLayout* stacked(QWidget* upper, QWidget* lower)
{
    auto* layout = new QVBoxLayout;
    layout->setSpacing(2);
    layout->addWidget(upper);
    layout->addWidget(lower);
    layout->addStretch(1);
    return layout;
}

} // namespace

FindingRow::FindingRow(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_rule(makeRule("across", this))
    , m_sign(new HealthSign(theme, this))
    , m_title(makeLabel({}, QStringLiteral("headline"), this, "findingTitle"))
    , m_text(makeLabel({}, QStringLiteral("body"), this, "findingText"))
    , m_severity(makeLabel({}, QStringLiteral("secondary"), this))
    , m_time(makeLabel({}, QStringLiteral("secondary"), this))
    , m_button(makeButton({}, this, "findingButton"))
    , m_dismiss(makeButton(tr("Dismiss"), this, "dismissFinding"))
{
    m_text->setProperty("tone", QStringLiteral("quiet"));
    for (QLabel* label : {m_title, m_text}) {
        label->setWordWrap(true);
        label->setMinimumWidth(1); // a long word must not widen the list
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    for (QLabel* label : {m_severity, m_time}) {
        label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        label->setMinimumHeight(m_sign->height() - 2);
    }
    QSizePolicy keepsRoom = m_button->sizePolicy();
    keepsRoom.setRetainSizeWhenHidden(true);
    m_button->setSizePolicy(keepsRoom);
    connect(m_button, &QPushButton::clicked, this, &FindingRow::pressed);
    m_dismiss->setToolTip(tr("Hide findings of this kind, for everybody who looks at the cluster"));
    connect(m_dismiss, &QPushButton::clicked, this, &FindingRow::dismissed);

    auto* times = new QVBoxLayout;
    times->addStrut(leastTimeWidth);
    times->addLayout(stacked(m_severity, m_time));
    auto* acts = new QVBoxLayout;
    acts->setContentsMargins(4, 4, 0, 0);
    acts->addWidget(m_button, 0, Qt::AlignTop);
    auto* content = new QHBoxLayout;
    content->setContentsMargins(16, 10, 16, 10);
    content->setSpacing(12);
    content->addWidget(m_sign, 0, Qt::AlignTop);
    content->addLayout(stacked(m_title, m_text), 1);
    content->addWidget(m_dismiss, 0, Qt::AlignVCenter);
    content->addLayout(times);
    content->addLayout(acts);
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addWidget(m_rule);
    layout->addLayout(content);
}

void FindingRow::setLine(const FindingLine& line)
{
    if (line == m_line)
        return;
    m_line = line;
    setAccessibleName(tr("%1: %2").arg(line.severity, line.title));
    m_sign->setHealth(line.sign);
    m_title->setText(line.title);
    m_text->setText(line.text);
    m_severity->setText(line.severity);
    m_time->setText(line.time);
    m_button->setText(QString(line.button).replace(u'&', QStringLiteral("&&")));
    m_button->setAccessibleDescription(line.title);
    m_button->setVisible(!line.button.isEmpty());
    setLook(m_button, "kind", line.isPrimary ? QStringLiteral("primary") : QString());
    setAllowed(m_button, line.whyNot);
    m_dismiss->setAccessibleDescription(line.title);
    m_dismiss->setVisible(line.isDismissible);
}

void FindingRow::setFirst(bool isFirst)
{
    m_rule->setVisible(!isFirst);
}

int FindingRow::buttonWidth() const
{
    return m_line.button.isEmpty() ? 0 : m_button->sizeHint().width();
}

void FindingRow::setButtonWidth(int width)
{
    m_button->setFixedWidth(width);
}

} // namespace ringmaster
