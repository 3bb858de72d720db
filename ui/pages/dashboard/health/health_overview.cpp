// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/health_overview.h"

#include "nodecore/admin/health/remedies.h"
#include "nodecore/protocol/health/finding.h"
#include "nodecore/protocol/route.h"
#include "ui/pages/dashboard/health/finding_list.h"
#include "ui/pages/page.h"
#include "ui/session/access/permissions.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QButtonGroup>
#include <QCoreApplication>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

namespace {

QString remedyText(const char* text)
{
    return QCoreApplication::translate("Remedies", text);
}

std::optional<NodeAct> nodeCommandFor(const Remedy& remedy)
{
    if (remedy.action == RemedyAction::StartNodes)
        return NodeAct::Start;
    if (remedy.action == RemedyAction::ResumeNodes)
        return NodeAct::Resume;
    return std::nullopt;
}

// A job's own dialog tells of the loss.
bool needsConsent(const Remedy& remedy)
{
    return (remedy.losesData && !jobFor(remedy)) || remedy.action == RemedyAction::AcceptLoss;
}

// Each member that has lost writes must be told. The others have nothing to accept, and agree.
void acceptLossOnMembers(const PageContext& context, QWidget* parent)
{
    const auto accept = [](NodeClient& member, QObject* call, ClientCallback<QJsonObject> done) {
        member.post(route::acceptLoss, {}, call, std::move(done));
    };
    const auto report = [context](const MemberAnswers<QJsonObject>& answers) {
        context.session.health().checkSoon();
        QString why = answers.isEmpty() ? remedyText("No node answers.") : QString();
        for (const auto& [member, answer] : answers) {
            if (!answer)
                why = remedyText("%1: %2").arg(member, answer.error().message);
        }
        context.say(why.isEmpty()
                        ? remedyText("The loss is accepted. What is lost reads as absent from now on.")
                        : remedyText("The loss is not accepted everywhere. %1").arg(why));
    };
    ClusterSource& source = context.session.source();
    source.askReachable<QJsonObject>(source.snapshot().members, parent, accept, report);
}

void runRemedy(const Remedy& remedy, const PageContext& context, QWidget* parent)
{
    if (remedy.action == RemedyAction::AcceptLoss)
        return acceptLossOnMembers(context, parent);
    if (const std::optional<NodeAct> command = nodeCommandFor(remedy)) {
        for (const QString& node : remedy.targets)
            context.commandNode(*command, node);
    } else if (const std::optional<JobRequest> job = jobFor(remedy)) {
        context.askJob(*job);
    }
}

// Returns the text of a finding's button; empty if the window can only give the advice.
QString buttonFor(const Remedy& remedy, const ClusterSource& source)
{
    const bool opensDialog = jobFor(remedy) || remedy.action == RemedyAction::AcceptLoss;
    if (!source.managesProcesses() || (!opensDialog && !nodeCommandFor(remedy)))
        return {};
    const QString label = visibleText(labelFor(remedy));
    return opensDialog || remedy.losesData ? remedyText("%1…").arg(label) : label;
}

// Returns why the button cannot be pressed now; empty if it can.
QString whyNotFollow(const Remedy& remedy, Session& session)
{
    if (session.jobs().isBusy())
        return remedyText("A job is running. The page Servers shows it.");
    return remedy.action == RemedyAction::AcceptLoss ? whyNot(session.source(), UserRole::Admin) : QString();
}

// If the remedy loses data, asks first. parent: of the question; it must not outlive the context.
void followRemedy(const Finding& finding, const PageContext& context, QWidget* parent)
{
    const Remedy& remedy = finding.remedy;
    if (!needsConsent(remedy))
        return runRemedy(remedy, context, parent);
    const QString label = visibleText(labelFor(remedy));
    const Danger danger{.question = remedyText("%1, and give up data?").arg(label),
                        .consequence = remedyText("%1. %2\n\n%3")
                                           .arg(visibleText(finding.title), visibleText(finding.effect),
                                                visibleText(remedy.advice)),
                        .act = label};
    DangerPrompt::ask(danger, context.session.mark(), parent,
                      [remedy, context, parent] { runRemedy(remedy, context, parent); });
}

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
