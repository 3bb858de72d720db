// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/long_text.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>

namespace ringmaster {

LongText::LongText(const char* name, int mostHeight, QWidget* parent)
    : QScrollArea(parent)
    , m_label(makeParagraph({}, QStringLiteral("body"), this))
    , m_mostHeight(mostHeight)
{
    m_label->setObjectName(QLatin1String(name));
    m_label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_label->setMinimumWidth(1); // a long path must not widen it
    setWidget(m_label);
    setWidgetResizable(true);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    hide();
}

void LongText::setText(const QString& text, const QString& role)
{
    m_label->setText(visibleLines(text));
    setLook(m_label, "role", role);
    fit();
    setVisible(!text.isEmpty());
}

void LongText::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    fit();
}

void LongText::fit()
{
    const int needed = m_label->heightForWidth(width());
    setVerticalScrollBarPolicy(needed > m_mostHeight ? Qt::ScrollBarAsNeeded : Qt::ScrollBarAlwaysOff);
    setFixedHeight(std::clamp(needed, 0, m_mostHeight));
}

} // namespace ringmaster
