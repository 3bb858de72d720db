// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/sentence_list.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int sentenceIndent = 20;
constexpr double toneSignSize = 10;

} // namespace

SentenceList::SentenceList(const Theme& theme, const QString& heading, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    QVBoxLayout* rows = bareColumn(this, 8);
    if (!heading.isEmpty())
        rows->addWidget(makeLabel(heading, QStringLiteral("section"), this));
    hide();
}

void SentenceList::addRow()
{
    const Row row{makeLabel({}, QStringLiteral("body"), this), new QPushButton(this)};
    row.text->setWordWrap(true);
    row.action->setProperty("kind", QStringLiteral("link"));
    connect(row.action, &QPushButton::clicked, this, [this, at = m_rows.size()] { Q_EMIT actionAsked(at); });
    auto* line = new QHBoxLayout;
    line->setContentsMargins(sentenceIndent, 0, 0, 0);
    line->addWidget(row.text, 1);
    line->addWidget(row.action);
    static_cast<QVBoxLayout*>(layout())->addLayout(line);
    m_rows.append(row);
}

void SentenceList::setSentences(const QList<PlanSentence>& sentences)
{
    if (sentences == m_sentences)
        return;
    m_sentences = sentences;
    while (m_rows.size() < sentences.size())
        addRow();
    for (qsizetype at = 0; at < m_rows.size(); ++at) {
        const PlanSentence sentence = sentences.value(at);
        const Row& row = m_rows.at(at);
        row.text->setText(sentence.text);
        row.text->setVisible(at < sentences.size());
        row.action->setText(sentence.action);
        row.action->setAccessibleName(tr("%1: %2").arg(sentence.action, sentence.text));
        row.action->setVisible(!sentence.action.isEmpty());
    }
    setVisible(!sentences.isEmpty());
    update();
}

// Each sign stands beside the first line of its sentence.
void SentenceList::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    for (qsizetype at = 0; at < m_sentences.size(); ++at) {
        const QLabel* text = m_rows.at(at).text;
        const double top = text->y() + (text->height() - text->heightForWidth(text->width())) / 2.0 +
                           (text->fontMetrics().height() - toneSignSize) / 2;
        drawHealth(painter, QRectF(1, top, toneSignSize, toneSignSize), m_sentences.at(at).tone,
                   m_theme.palette());
    }
}

} // namespace ringmaster
