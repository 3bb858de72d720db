// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/what_if_bar.h"

#include "ui/theme/focus.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

WhatIfBar::WhatIfBar(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_chooser(new LossChooser(theme, this))
    , m_details(makeLabel({}, QStringLiteral("secondary"), this))
{
    m_chooser->setObjectName(QStringLiteral("supposedLost"));
    m_details->setObjectName(QStringLiteral("lossDetails"));
    m_details->setWordWrap(true);
    auto* close = new QPushButton(tr("Back to now"), this);
    close->setObjectName(QStringLiteral("endWhatIf"));
    close->setProperty("kind", QStringLiteral("small"));
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(makeLabel(tr("Without"), QStringLiteral("strong"), this));
    first->addWidget(m_chooser, 1);
    first->addWidget(close);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addLayout(first);
    layout->addWidget(m_details);
    forwardFocus(this, m_chooser);
    connect(close, &QPushButton::clicked, this, &WhatIfBar::closeAsked);
}

void WhatIfBar::setDetails(const QStringList& lines)
{
    m_details->setText(lines.join(QLatin1Char('\n')));
}

void WhatIfBar::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        Q_EMIT closeAsked();
    else
        QWidget::keyPressEvent(event);
}

} // namespace ringmaster
