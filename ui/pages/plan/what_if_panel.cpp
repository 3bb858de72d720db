// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/what_if_panel.h"

#include "nodecore/client/member_calls.h"
#include "ui/pages/plan/loss_chooser.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/ring/supposed_loss.h"

#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace ringmaster {

namespace {

// Changes only the snapshot. Nodes that the plan adds stay reachable.
ClusterFacts withReachOf(const ClusterFacts& now, ClusterFacts after)
{
    const ClusterSnapshot seen = seenFrom(now.snapshot.answeredBy, now.snapshot);
    for (MemberSnapshot& member : after.snapshot.members) {
        const MemberSnapshot* present = findMember(seen.members, member.name);
        if (present == nullptr || present->tokens == 0)
            continue;
        member.reachable = present->reachable;
        member.isAwaited = present->isAwaited;
        member.takesWrites = present->takesWrites;
        member.takesHints = present->takesHints;
        member.isBeingFilled = present->isBeingFilled;
        member.isEmptied = present->isEmptied;
        member.isVoter = present->isVoter;
    }
    after.snapshot.strict = seen.strict;
    return after;
}

} // namespace

// All keys as one bar, divided by the number of their copies, above a legend.
class CopiesBar : public QWidget {
public:
    CopiesBar(const Theme& theme, QWidget* parent)
        : QWidget(parent)
        , m_theme(theme)
    {
        setFixedHeight(36);
    }

    void setShares(const QList<CopiesShare>& shares)
    {
        m_shares = shares;
        QStringList words;
        for (const CopiesShare& share : shares)
            words.append(share.words);
        setAccessibleName(words.join(QStringLiteral(", ")));
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        constexpr double height = 12;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setFont(m_theme.font(FontRole::Secondary));
        const int mostWordsWidth = width() / std::max(1, int(m_shares.size())) - 24;
        double barLeft = 0;
        double legendLeft = 0;
        for (const CopiesShare& share : std::as_const(m_shares)) {
            const double length = double(width()) * share.slots / slotCount;
            paintBox(painter,
                     QRectF(std::min(barLeft, width() - 2.0), 0.5, std::max(1.0, length - 3), height), share);
            barLeft += length;
            paintBox(painter, QRectF(legendLeft, 22, 10, 10), share);
            const QString words =
                painter.fontMetrics().elidedText(share.words, Qt::ElideRight, mostWordsWidth);
            painter.setPen(m_theme.palette().text);
            painter.drawText(QRectF(legendLeft + 15, 18, width(), 18), Qt::AlignVCenter, words);
            legendLeft += std::min(painter.fontMetrics().horizontalAdvance(words) + 36, mostWordsWidth + 24);
        }
    }

private:
    // Keys without a quorum of primaries are hatched, so that colour is not the only sign.
    void paintBox(QPainter& painter, const QRectF& box, const CopiesShare& share) const
    {
        const Palette& palette = m_theme.palette();
        QBrush brush(share.isComplete ? palette.good : mixed(palette.good, palette.background, 0.5));
        if (share.tone != Health::Good)
            brush = share.tone == Health::Bad ? QBrush(palette.bad, Qt::DiagCrossPattern)
                                              : QBrush(palette.warning, Qt::BDiagPattern);
        painter.setPen(brush.color());
        painter.setBrush(brush);
        painter.drawRoundedRect(box.translated(0.5, 0), 2, 2);
    }

    const Theme& m_theme;
    QList<CopiesShare> m_shares;
};

WhatIfPanel::WhatIfPanel(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_chooser(new LossChooser(theme, this))
    , m_askNow(new QPushButton(tr("Now"), this))
    , m_askAfter(makeButton(tr("After the plan"), this, "lossAfterPlan"))
    , m_details(new QWidget(this))
    , m_copies(new CopiesBar(theme, this))
    , m_settings(new PlanTable(theme, this))
    , m_smallest(makeParagraph({}, QStringLiteral("body"), this, "smallestLoss"))
{
    m_chooser->setObjectName(QStringLiteral("planLost"));
    m_settings->setObjectName(QStringLiteral("lossSettings"));
    m_settings->setAccessibleName(tr("Shares of the keys that could be read and written"));
    auto* head = new QHBoxLayout;
    head->setSpacing(6);
    QLabel* heading = makeParagraph(tr("What if nodes were lost?"), QStringLiteral("headline"), this);
    head->addWidget(heading, 1);
    for (QPushButton* time : {m_askNow, m_askAfter}) {
        time->setProperty("kind", QStringLiteral("choice"));
        time->setCheckable(true);
        time->setAutoExclusive(true);
        head->addWidget(time);
    }
    m_askNow->setChecked(true);
    QVBoxLayout* parts = bareColumn(this, 6);
    parts->addLayout(head);
    parts->addWidget(m_chooser);
    parts->addWidget(m_smallest);
    parts->addWidget(m_details);
    QVBoxLayout* details = bareColumn(m_details);
    details->addWidget(m_copies);
    details->addWidget(m_settings);
    forwardFocus(this, m_chooser);
    connect(m_chooser, &LossChooser::lostChanged, this, [this] {
        m_supposed = m_chooser->lost();
        answer();
        Q_EMIT asked();
    });
    connect(m_askAfter, &QPushButton::toggled, this, &WhatIfPanel::switchTime);
}

void WhatIfPanel::setFacts(const ClusterFacts& now, const ClusterFacts* after)
{
    m_now = now;
    m_after = after ? std::optional(withReachOf(now, *after)) : std::nullopt;
    if (!m_after)
        m_askNow->setChecked(true);
    m_askAfter->setEnabled(m_after.has_value());
    answer();
}

void WhatIfPanel::showDetails(bool isShown)
{
    m_details->setVisible(isShown);
}

void WhatIfPanel::suppose(const QStringList& lost)
{
    m_chooser->suppose(lost);
}

const ClusterFacts& WhatIfPanel::askedFacts() const
{
    return m_after && m_askAfter->isChecked() ? *m_after : m_now;
}

void WhatIfPanel::switchTime()
{
    const QSignalBlocker keepsSupposed(m_chooser);
    m_chooser->setNodes(askedFacts());
    m_chooser->suppose(m_supposed);
    answer();
    Q_EMIT asked();
}

void WhatIfPanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_ring)
        suppose({});
    else
        QWidget::keyPressEvent(event);
}

void WhatIfPanel::answer()
{
    const ClusterFacts& facts = askedFacts();
    const ClusterSnapshot& snapshot = facts.snapshot;
    m_chooser->setNodes(facts);
    const Question question{.ring = facts.ring,
                            .members = reachOf(snapshot),
                            .replication = {snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum},
                            .lost = m_chooser->lost(),
                            .isAfterPlan = m_askAfter->isChecked()};
    if (std::exchange(m_answered, question) == question)
        return;
    m_ring.reset();
    if (!question.lost.isEmpty())
        m_ring = SupposedRing{question.lost, pictureWithout(question.lost, facts), question.isAfterPlan};
    LossReport report;
    if (!facts.ring.hashRing().isEmpty()) {
        const LossForecast forecast = lossForecast(question.lost, facts);
        report = lossReport(forecast, forecast.availability.membersUp < forecast.availability.membersTotal);
    }
    m_copies->setShares(report.copies);
    m_settings->setFigures(report.settings);
    m_smallest->setText(report.smallestLoss);
}

} // namespace ringmaster
