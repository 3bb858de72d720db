// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/load_bars.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr double loadSignSize = 12;
constexpr double loadNameLeft = 20;
constexpr int mostLoadNameWidth = 80;
constexpr double loadBarHeight = 10;
constexpr double loadGap = 8;

} // namespace

LoadBars::LoadBars(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_title(makeLabel({}, QStringLiteral("section"), this))
    , m_plot(new QWidget(this))
    , m_caption(makeParagraph({}, QStringLiteral("secondary"), this))
{
    QVBoxLayout* parts = bareColumn(this, 8);
    parts->addWidget(m_title);
    parts->addWidget(m_plot);
    parts->addWidget(m_caption);
    parts->addStretch(1);
}

void LoadBars::setChart(const LoadChart& chart)
{
    if (chart == m_chart)
        return;
    m_chart = chart;
    m_title->setText(chart.title);
    m_caption->setText(chart.caption);
    m_plot->setFixedHeight(int(chart.rows.size()) * rowHeight());
    QStringList words;
    for (const LoadRow& row : chart.rows)
        words.append(chart.isSingle
                         ? tr("%1: %2").arg(row.node.text, row.filledWords)
                         : tr("%1: %2, %3").arg(row.node.text, row.outlinedWords, row.filledWords));
    setAccessibleName(chart.title);
    setAccessibleDescription((words << chart.caption).join(QStringLiteral(". ")));
    update();
}

int LoadBars::rowHeight() const
{
    return m_chart.rows.size() > 7 ? 32 : 46;
}

LoadBars::Scale LoadBars::scale() const
{
    const QFontMetrics metrics(m_theme.font(FontRole::Strong));
    int names = 0;
    int words = 0;
    double most = std::max(1.0, m_chart.even);
    for (const LoadRow& row : m_chart.rows) {
        names = std::max(names, metrics.horizontalAdvance(row.node.text));
        words = std::max({words, metrics.horizontalAdvance(row.outlinedWords),
                          metrics.horizontalAdvance(row.filledWords)});
        most = std::max({most, row.outlined, row.filled});
    }
    const double left = loadNameLeft + std::min(names, mostLoadNameWidth) + 2 * loadGap;
    return {left, std::max(0.0, width() - left - words - loadGap) / most};
}

void LoadBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Scale bars = scale();
    for (qsizetype row = 0; row < m_chart.rows.size(); ++row)
        paintRow(painter, m_chart.rows.at(row), bars, m_plot->y() + (double(row) + 0.5) * rowHeight());
    if (m_chart.even <= 0)
        return;
    painter.setPen(QPen(m_theme.palette().text, 1, Qt::DotLine));
    const double x = bars.at(m_chart.even);
    painter.drawLine(QLineF(x, m_plot->y(), x, m_plot->geometry().bottom()));
}

void LoadBars::paintRow(QPainter& painter, const LoadRow& row, const Scale& scale, double middle) const
{
    const Palette& palette = m_theme.palette();
    const QColor hue = palette.node(row.node.hue);
    drawNodeSign(painter, QRectF(0, middle - loadSignSize / 2, loadSignSize, loadSignSize), palette,
                 row.node.hue, row.node.sign, palette.background);
    painter.setFont(m_theme.font(FontRole::Strong));
    painter.setPen(palette.text);
    painter.drawText(QRectF(loadNameLeft, middle - 10, mostLoadNameWidth, 20), Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(row.node.text, Qt::ElideMiddle, mostLoadNameWidth));
    painter.setFont(m_theme.font(FontRole::Secondary));
    const auto paintBar = [&](double amount, const QString& words, double y, bool isFilled) {
        painter.setPen(hue);
        painter.setBrush(isFilled ? QBrush(hue) : QBrush());
        if (amount > 0)
            painter.drawRoundedRect(
                QRectF(scale.left, y - loadBarHeight / 2, amount * scale.pixelsEach, loadBarHeight), 2, 2);
        // The dotted line must not cross the words.
        const double left = amount > 0 ? scale.at(std::max(amount, m_chart.even)) + loadGap : scale.left;
        painter.setPen(isFilled ? palette.text : palette.secondary);
        painter.drawText(QRectF(left, y - 10, width() - left, 20), Qt::AlignVCenter, words);
    };
    if (m_chart.isSingle)
        return paintBar(row.filled, row.filledWords, middle, true);
    paintBar(row.outlined, row.outlinedWords, middle - 7.5, false);
    paintBar(row.filled, row.filledWords, middle + 7.5, true);
}

} // namespace ringmaster
