// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/score_card.h"

#include "ui/pages/live/failures_dialog.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QGridLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

LostWords lostWords(const WriteCounts& writes)
{
    const bool isOpen = writes.lost == 0 && (writes.missing > 0 || writes.readBack == 0);
    return {isOpen ? QStringLiteral("?") : grouped(writes.lost),
            writes.missing > 0     ? ScoreCard::tr("lost; %1 unconfirmed").arg(grouped(writes.missing))
            : writes.readBack == 0 ? ScoreCard::tr("lost; none read back")
                                   : ScoreCard::tr("lost of %1 read back").arg(grouped(writes.readBack))};
}

ScoreStrip::ScoreStrip(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("scoreStrip"));
    setAccessibleName(tr("The requests of the last minute"));
}

void ScoreStrip::setSeconds(const QList<TrafficScore::Second>& seconds)
{
    m_seconds = seconds;
    QStringList lines{tr("Each bar is a second. Failed requests stand apart, on top.")};
    for (qsizetype at = 0; at < seconds.size(); ++at) {
        if (!seconds.at(at).faults.isEmpty())
            lines.append(tr("%1 s before the last bar: %2")
                             .arg(seconds.size() - 1 - at)
                             .arg(seconds.at(at).faults.join(u", ")));
    }
    setToolTip(plainToolTip(lines.join(u'\n')));
    update();
}

// From right to left, so that the latest fault gets its label where two have no room.
void ScoreStrip::paintEvent(QPaintEvent* /*event*/)
{
    const Palette& colours = m_theme.palette();
    QPainter painter(this);
    painter.setFont(m_theme.font(FontRole::Secondary));
    const int floor = height() - painter.fontMetrics().height() - 2;
    int most = 1;
    for (const TrafficScore::Second& second : std::as_const(m_seconds))
        most = std::max(most, second.answered + second.failed);
    int labelsEnd = width();
    const auto label = [&](const QString& text, int centre, const QColor& colour) {
        const int wide = painter.fontMetrics().horizontalAdvance(text);
        const int left = std::max(0, std::min(centre - wide / 2, width() - wide));
        if (left + wide > labelsEnd)
            return;
        painter.setPen(colour);
        painter.drawText(QRect(left, floor, wide, height() - floor), Qt::AlignBottom, text);
        labelsEnd = left - 8;
    };
    const auto edge = [this](qsizetype age) {
        return width() - static_cast<int>(age * width() / TrafficScore::secondsKept);
    };
    painter.fillRect(0, floor, width(), 1, colours.hairline);
    for (qsizetype age = 0; age < m_seconds.size(); ++age) {
        const TrafficScore::Second& second = m_seconds.at(m_seconds.size() - 1 - age);
        const int left = edge(age + 1);
        const int wide = std::max(1, edge(age) - left - 1);
        const int good = second.answered * (floor - 5) / most;
        const int bad = second.failed > 0 ? std::max(3, second.failed * (floor - 5) / most) : 0;
        painter.fillRect(left, floor - good, wide, good, mixed(colours.good, colours.panel, 0.6));
        painter.fillRect(left, floor - good - 2 - bad, wide, bad, colours.bad);
        if (second.faults.isEmpty())
            continue;
        painter.setPen(QPen(colours.text, 1, Qt::DotLine));
        painter.drawLine(left - 1, 0, left - 1, floor + 2);
        label(second.faults.last(), left, colours.badText);
    }
    label(tr("a minute ago"), 0, colours.secondary);
}

ScoreCard::ScoreCard(const PageContext& context, const Traffic& traffic, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_traffic(traffic)
    , m_lostCaption(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_failures(makeButton(tr("failed requests…"), this, "showFailures"))
    , m_strip(new ScoreStrip(context.theme, this))
    , m_close(makeButton(tr("Close"), this, "closeScore"))
{
    setObjectName(QStringLiteral("score"));
    setProperty("card", QStringLiteral("panel"));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(16, 4, 8, 4);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(0);
    const auto caption = [this](const QString& text) {
        auto* label = new ElidedLabel(QStringLiteral("secondary"), this);
        label->setWhole(text, Qt::ElideRight);
        return label;
    };
    m_acknowledged = addFigure("scoreAcknowledged", caption(tr("writes acknowledged")), 13);
    m_lost = addFigure("scoreLost", m_lostCaption, 15);
    m_lost->setToolTip(plainToolTip(
        tr("Each acknowledged write is read back. One that is not found counts as lost only when all nodes "
           "are up and no hint waits: until then a node that is away may have it.")));
    m_failed = addFigure("scoreFailed", m_failures, 0);
    m_failed->setIndent(6); // as the text of its button
    m_wait = addFigure("scoreWait", caption(tr("longest wait")), 9);
    grid->addWidget(m_strip, 0, 4, 2, 1);
    grid->addWidget(m_close, 0, 5, 2, 1);
    for (QPushButton* link : {m_failures, m_close})
        link->setProperty("kind", QStringLiteral("link"));
    QAction* list = addAction(tr("Show the failed requests of the traffic"), this, &ScoreCard::showFailures);
    connect(m_failures, &QPushButton::clicked, list, &QAction::trigger);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    connect(&traffic, &Traffic::scored, this, &ScoreCard::showScore);
    connect(&traffic, &Traffic::changed, this, [this] {
        m_close->setVisible(m_traffic.isIdle());
        show();
    });
    hide();
}

// In a narrow window the figures need all the room.
void ScoreCard::resizeEvent(QResizeEvent* /*event*/)
{
    const bool hasRoom = width() >= 720;
    m_strip->setVisible(hasRoom);
    qobject_cast<QGridLayout*>(layout())->setColumnStretch(4, hasRoom ? 26 : 0);
}

QLabel* ScoreCard::addFigure(const char* name, QWidget* caption, int stretch)
{
    auto* grid = qobject_cast<QGridLayout*>(layout());
    const int column = grid->count() / 2;
    QLabel* figure = makeLabel({}, QStringLiteral("title"), this);
    figure->setObjectName(QLatin1String(name));
    // The columns keep their widths while the figures grow.
    figure->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    if (stretch > 0)
        caption->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    grid->addWidget(figure, 0, column);
    grid->addWidget(caption, 1, column);
    grid->setColumnStretch(column, stretch);
    return figure;
}

void ScoreCard::showScore()
{
    const TrafficScore& score = m_traffic.score();
    const LostWords lost = lostWords(score.writes);
    m_acknowledged->setText(grouped(score.writes.acknowledged));
    m_lost->setText(lost.figure);
    m_lostCaption->setWhole(lost.caption, Qt::ElideRight);
    setLook(m_lostCaption, "role",
            score.writes.lost > 0      ? QStringLiteral("bad")
            : score.writes.missing > 0 ? QStringLiteral("warning")
                                       : QStringLiteral("secondary"));
    m_failed->setText(grouped(score.failed));
    m_wait->setText(latencyWords(score.longestWaitMs));
    m_strip->setSeconds(score.seconds);
}

void ScoreCard::showFailures()
{
    delete findChild<FailuresDialog*>();
    (new FailuresDialog(m_context, m_traffic, this))->show();
}

} // namespace ringmaster
