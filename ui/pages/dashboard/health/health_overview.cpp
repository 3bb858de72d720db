// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/health_overview.h"

#include "nodecore/protocol/health/finding.h"
#include "ui/pages/dashboard/health/finding_list.h"
#include "ui/pages/dashboard/health/remedy_acts.h"
#include "ui/pages/page.h"
#include "ui/session/access/permissions.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qsizetype mostPastRows = 100;

} // namespace

HealthOverview::HealthOverview(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(2, 0, 2, 0);
    layout->setSpacing(8);
    layout->addLayout(buildVerdict());
    layout->addWidget(buildCard());
    connect(&context.session.health(), &HealthWatch::changed, this, &HealthOverview::refresh);
    connect(&context.session.jobs(), &JobKeeper::changed, this, &HealthOverview::refresh);
    refresh();
    followRows();
}

QLayout* HealthOverview::buildVerdict()
{
    m_verdict = new ElidedLabel(QStringLiteral("figure"), this);
    m_verdict->setObjectName(QStringLiteral("verdict"));
    m_recent = new ElidedLabel(QStringLiteral("secondary"), this);
    m_recent->setObjectName(QStringLiteral("recentFindings"));
    m_recent->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_recent->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // the verdict has priority
    m_presentButton = makeButton(tr("Now"), this, "presentFindings");
    m_pastButton = makeButton(tr("Last week"), this, "pastFindings");
    m_pastButton->setToolTip(tr("The findings that have ended (W)"));
    auto* layout = new QHBoxLayout;
    layout->setSpacing(6);
    layout->addWidget(m_verdict);
    layout->addWidget(m_recent, 1);
    m_recall = makeButton({}, this, "recallFindings");
    connect(m_recall, &QPushButton::clicked, this, [this] {
        changeDismissals(m_context.session.health().health().dismissed, Dismissal::Recall, m_context, this);
    });
    layout->addWidget(m_recall);
    layout->addSpacing(6);
    auto* group = new QButtonGroup(this);
    for (QPushButton* button : {m_presentButton, m_pastButton}) {
        button->setCheckable(true);
        button->setProperty("kind", QStringLiteral("choice"));
        group->addButton(button);
        layout->addWidget(button);
    }
    m_presentButton->setChecked(true);
    connect(m_pastButton, &QPushButton::toggled, this, [this] {
        m_list->clear();
        refresh();
    });
    return layout;
}

QWidget* HealthOverview::buildCard()
{
    auto* card = new QFrame(this);
    card->setProperty("card", QStringLiteral("panel"));
    m_list = new FindingList(m_context.theme, card);
    m_list->setObjectName(QStringLiteral("findings"));
    connect(m_list, &FindingList::pressed, this, &HealthOverview::press);
    connect(m_list, &FindingList::dismissed, this, [this](const QString& id) {
        changeDismissals({id.section(u':', 0, 0)}, Dismissal::Dismiss, m_context, this);
    });
    connect(m_list, &FindingList::rowsChanged, this, &HealthOverview::followRows);
    m_rule = makeRule("across", card);
    m_footer = new ElidedLabel(QStringLiteral("body"), card);
    m_footer->setObjectName(QStringLiteral("inOrder"));
    auto* footer = new QHBoxLayout;
    footer->setContentsMargins(17, 10, 16, 10);
    footer->addWidget(m_footer);
    QVBoxLayout* layout = bareColumn(card, 0);
    layout->addWidget(m_list);
    layout->addWidget(m_rule);
    layout->addLayout(footer);
    return card;
}

void HealthOverview::setEpisodes(const QList<Episode>& episodes)
{
    m_episodes = episodes;
    refresh();
}

void HealthOverview::togglePast()
{
    (m_pastButton->isChecked() ? m_presentButton : m_pastButton)->setChecked(true);
}

void HealthOverview::setMostListHeight(int height)
{
    m_list->setMostHeight(height);
}

QList<FindingLine> HealthOverview::presentLines(const QDateTime& now) const
{
    QList<FindingLine> lines;
    for (const Finding& finding : m_context.session.health().health().findings) {
        FindingLine line = lineOf(finding, now);
        line.button = buttonFor(finding.remedy, m_context.session.source());
        line.whyNot = whyNotFollow(finding.remedy, m_context.session);
        line.isDismissible =
            finding.isDismissible() && whyNot(m_context.session.source(), UserRole::Operator).isEmpty();
        // The findings come in the order in which to mend them.
        line.isPrimary = lines.isEmpty() && finding.severity != FindingSeverity::Notice && !finding.isPlanned;
        lines.append(line);
    }
    return lines;
}

QList<Episode> HealthOverview::endedEpisodes() const
{
    QList<Episode> ended = m_episodes;
    ended.removeIf([](const Episode& episode) { return episode.isOpen; });
    return ended;
}

void HealthOverview::refresh()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QList<Episode> ended = endedEpisodes();
    showVerdict();
    const QStringList& dismissed = m_context.session.health().health().dismissed;
    m_recall->setText(tr("Recall %1 dismissed").arg(dismissed.size()));
    m_recall->setToolTip(dismissed.join(QStringLiteral(", ")).toHtmlEscaped());
    m_recall->setVisible(!dismissed.isEmpty());
    m_recent->setWhole(recentWords(ended, now), Qt::ElideRight);
    showFooter(ended.size());
    if (!m_pastButton->isChecked())
        return m_list->setLines(presentLines(now));
    QList<FindingLine> lines;
    for (const Episode& episode : ended.mid(0, mostPastRows))
        lines.append(lineOf(episode, now));
    m_list->setLines(lines);
}

void HealthOverview::showVerdict()
{
    const ClusterHealth& health = m_context.session.health().health();
    QString tone;
    if (health.verdict.isEmpty())
        tone = QStringLiteral("quiet");
    else if (health.severity() == FindingSeverity::Critical)
        tone = QStringLiteral("bad");
    else if (health.severity() == FindingSeverity::Warning)
        tone = QStringLiteral("warning");
    setLook(m_verdict, "tone", tone);
    m_verdict->setWhole(health.verdict.isEmpty() ? tr("Checking…") : visibleText(health.verdict),
                        Qt::ElideRight);
}

void HealthOverview::showFooter(qsizetype ended)
{
    const ClusterHealth& health = m_context.session.health().health();
    const bool saysInOrder = !m_pastButton->isChecked() && !health.inOrder.isEmpty();
    QString words;
    if (saysInOrder)
        words = tr("✓  %1").arg(visibleText(health.inOrder));
    else if (!m_pastButton->isChecked())
        words = health.verdict.isEmpty() ? tr("The nodes are being asked.")
                                         : tr("Nothing else could be checked.");
    else if (ended == 0)
        words = tr("The nodes that answer remember no finding that has ended during the last week.");
    else if (ended > mostPastRows)
        words = tr("These are the latest of %1. \"ringctl health --history\" lists all.").arg(grouped(ended));
    else
        words = tr("The nodes remember these findings, also from times when no window was open.");
    setLook(m_footer, "tone", saysInOrder ? QStringLiteral("good") : QStringLiteral("quiet"));
    m_footer->setWhole(words, Qt::ElideRight);
}

void HealthOverview::followRows()
{
    m_rule->setVisible(!m_list->shownLines().isEmpty());
    if (isVisible())
        orderTabsAsLaidOut(window());
}

void HealthOverview::press(const QString& id)
{
    const QList<Finding> findings = m_context.session.health().health().findings;
    if (const auto finding = std::ranges::find(findings, id, &Finding::identity); finding != findings.end())
        return followRemedy(*finding, m_context, this);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    for (const Episode& episode : endedEpisodes()) {
        if (lineOf(episode, now).id == id)
            Q_EMIT timeAsked({episode.finding.since.toMSecsSinceEpoch(), episode.until.toMSecsSinceEpoch()});
    }
}

PageBadge badgeOf(const ClusterHealth& health)
{
    const std::optional<FindingSeverity> severity = health.severity();
    if (!severity)
        return {};
    return {.text = grouped(health.findings.size()), .health = signOf(*severity)};
}

} // namespace ringmaster
