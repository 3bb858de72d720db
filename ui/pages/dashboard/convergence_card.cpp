// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/convergence_card.h"

#include "ui/pages/dashboard/health/health_sign.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace ringmaster {

namespace {

using State = Convergence::State;

constexpr int stripWidth = 160;
constexpr int stripHeight = 14;
constexpr qsizetype mostReasons = 3;

Health healthOf(State state)
{
    return state == State::Equal       ? Health::Good
           : state == State::Differing ? Health::Warning
                                       : Health::Unknown;
}

} // namespace

ConvergenceStrip::ConvergenceStrip(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFixedSize(stripWidth, stripHeight);
}

void ConvergenceStrip::showLog(const ConvergenceLog& log, qint64 nowMs)
{
    m_stretches = log.stretches();
    m_nowMs = nowMs;
    update();
}

void ConvergenceStrip::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const Palette& palette = m_theme.palette();
    const auto xOf = [this](qint64 ms) {
        const double share = 1 - static_cast<double>(m_nowMs - ms) / double(FigureHistory::keptMs);
        return std::max(0.0, share) * width();
    };
    painter.fillRect(QRectF(0, height() - 1, width(), 1), palette.faint);
    for (const ConvergenceLog::Stretch& stretch : m_stretches) {
        if (stretch.state == State::Unknown)
            continue;
        const bool isEqual = stretch.state == State::Equal;
        const double top = isEqual ? height() / 2.0 : 0;
        const double left = xOf(stretch.span.fromMs);
        // A short difference is visible, too.
        const double wide = std::max(isEqual ? 0.0 : 2.0, xOf(stretch.span.toMs) - left);
        painter.fillRect(QRectF(left, top, wide, height() - top), isEqual ? palette.good : palette.warning);
    }
}

ConvergenceCard::ConvergenceCard(const Theme& theme, QWidget* parent)
    : TitledCard(tr("Replicas"), parent)
    , m_sign(new HealthSign(theme, this))
    , m_headline(makeLabel({}, QStringLiteral("strong"), this, "convergenceHeadline"))
    , m_since(makeLabel({}, QStringLiteral("secondary"), this))
    , m_reasons(makeLabel({}, QStringLiteral("body"), this, "convergenceReasons"))
    , m_hour(makeLabel({}, QStringLiteral("secondary"), this))
    , m_strip(new ConvergenceStrip(theme, this))
    , m_trees(makeButton(tr("See where the replicas differ"), this, "openTrees"))
    , m_tombstones(new QPushButton(tr("See what the deleted keys wait for"), this))
{
    addToHead(m_strip);
    auto* state = new QHBoxLayout;
    state->addWidget(m_sign, 0, Qt::AlignTop);
    state->addWidget(m_headline, 1);
    state->addWidget(m_since, 0, Qt::AlignVCenter);
    body()->addLayout(state);
    body()->setSpacing(6);
    for (QLabel* label : {m_reasons, m_hour})
        body()->addWidget(label);
    for (QLabel* label : {m_headline, m_reasons, m_hour})
        label->setWordWrap(true);
    addLinks();
    body()->addStretch(1);
}

void ConvergenceCard::addLinks()
{
    for (QPushButton* link : {m_trees, m_tombstones}) {
        link->setProperty("kind", QStringLiteral("link"));
        link->hide();
        body()->addWidget(link, 0, Qt::AlignLeft);
    }
    connect(m_trees, &QPushButton::clicked, this,
            [this] { Q_EMIT replicasAsked(QStringLiteral("trees:") + m_pair.join(QLatin1Char(','))); });
    connect(m_tombstones, &QPushButton::clicked, this,
            [this] { Q_EMIT replicasAsked(QStringLiteral("deleted:")); });
}

void ConvergenceCard::showState(const Convergence& now, const ConvergenceLog& log, qint64 nowMs)
{
    m_sign->setHealth(healthOf(now.state));
    m_pair = now.pair;
    m_trees->setVisible(now.state == State::Differing);
    m_tombstones->setVisible(now.tombstones > 0);
    m_headline->setText(now.headline);
    const qint64 sinceMs = log.sinceMs();
    const bool isKnown = sinceMs > 0 && now.state != State::Unknown;
    m_since->setVisible(isKnown);
    m_since->setText(
        isKnown ? tr("for %1, since %2")
                      .arg(durationWords(std::max<qint64>(nowMs - sinceMs, 1000)),
                           QDateTime::fromMSecsSinceEpoch(sinceMs).toString(QStringLiteral("HH:mm:ss")))
                : QString());
    QStringList reasons = now.reasons.mid(0, mostReasons);
    if (const qsizetype others = now.reasons.size() - reasons.size(); others > 0)
        reasons.last() += QLatin1Char(' ') + tr("(and %1 more)").arg(others);
    if (reasons.isEmpty() && now.state == State::Equal)
        reasons.append(tr("No write waits for a replica, and no slot differs."));
    m_reasons->setText(reasons.join(QLatin1Char('\n')));
    m_reasons->setToolTip(now.reasons.size() > mostReasons ? plainToolTip(now.reasons.join(QLatin1Char('\n')))
                                                           : QString());
    m_strip->showLog(log, nowMs);
    m_hour->setText(log.summary());
}

} // namespace ringmaster
