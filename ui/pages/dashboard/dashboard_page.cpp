// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/dashboard_page.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/flows/alerts/alerts_link.h"
#include "ui/pages/dashboard/charts/chart_grid.h"
#include "ui/pages/dashboard/convergence_card.h"
#include "ui/pages/dashboard/figures/figure_table.h"
#include "ui/pages/dashboard/figures/past_figures.h"
#include "ui/pages/dashboard/health/health_overview.h"
#include "ui/pages/dashboard/keys/key_board.h"
#include "ui/pages/dashboard/node_cards.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QBuffer>
#include <QButtonGroup>
#include <QDateTime>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qint64 minuteMs = 60 * 1000;
constexpr double zoomStep = 2;
constexpr int dayMinutes = 24 * 60;
constexpr int leastWidthForCardRow = 1100;
constexpr int heightBesideList =
    150; // of the verdict, the line below the findings, and the buttons of the charts
constexpr int leastListHeight = 128;

} // namespace

PageSpec dashboardPage()
{
    return {
        .id = QStringLiteral("dashboard"),
        .name = DashboardPage::tr("Overview"),
        .shortcut = QKeySequence(DashboardPage::tr("Ctrl+6")),
        .width = PageWidth::Whole,
        .make = makePage<DashboardPage>,
    };
}

DashboardPage::DashboardPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_sampler(context.session)
    , m_past(context.session)
    , m_span{0, minuteMs}
{
    build();
    buildTools();
    addActions();
    connect(&m_sampler, &FigureSampler::sampled, this, &DashboardPage::takeSample);
    connect(&m_past, &HistoryWatch::changed, this, &DashboardPage::takePast);
    connect(&context.session.health(), &HealthWatch::changed, this, [this] {
        setBadge(badgeOf(m_context.session.health().health()));
        showHint();
    });
    connect(&context.session, &Session::selectionChanged, this, [this] {
        const auto* selected = std::get_if<SelectedNode>(&m_context.session.selection());
        if (isVisible() && selected != nullptr)
            showNode(selected->name);
    });
    takeSample();
}

void DashboardPage::build()
{
    m_overview = new HealthOverview(m_context, this);
    connect(m_overview, &HealthOverview::timeAsked, this, &DashboardPage::showAround);
    m_hint = makeParagraph({}, QStringLiteral("body"), this, "dashboardHint");
    m_charts = new ChartGrid(m_context.theme, this);
    m_charts->setObjectName(QStringLiteral("charts"));
    connect(m_charts, &ChartGrid::chosen, this, &DashboardPage::showSpan);
    m_cards = new NodeCards(m_context.theme, this);
    m_charts->setFooter(m_cards);
    connect(m_cards, &NodeCards::nodeChosen, this, &DashboardPage::showNode);
    connect(m_cards, &NodeCards::roundTripsAsked, this,
            [this] { m_context.openPage(QStringLiteral("faults"), {}); });
    connect(m_cards->replicas(), &ConvergenceCard::replicasAsked, this,
            [this](const QString& subject) { m_context.openPage(QStringLiteral("replicas"), subject); });
    m_keys = new KeyBoard(m_context, this);
    m_keys->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(22, 4, 22, 8);
    layout->setSpacing(8);
    layout->addWidget(m_overview);
    layout->addWidget(buildHead());
    layout->addWidget(m_hint);
    layout->addWidget(m_charts, 1);
    layout->addWidget(m_keys, 1);
    forwardFocus(this, m_charts);
}

QWidget* DashboardPage::buildHead()
{
    auto* head = new QWidget(this);
    m_subtitle = new ElidedLabel(QStringLiteral("secondary"), head);
    m_subtitle->setObjectName(QStringLiteral("dashboardSubtitle"));
    m_nodeButton = makeButton(tr("All nodes"), head, "dashboardNode");
    m_nodeButton->setAccessibleName(tr("Node"));
    m_nodeButton->setProperty("kind", QStringLiteral("small"));
    m_nodeButton->setMenu(new QMenu(m_nodeButton));
    m_pause = makeButton(tr("Pause"), head, "pauseCharts");
    m_pause->setProperty("kind", QStringLiteral("small"));
    auto* exporting = new QPushButton(tr("Export"), head);
    exporting->setProperty("kind", QStringLiteral("small"));
    exporting->setMenu(new QMenu(exporting));
    exporting->menu()->addAction(tr("Picture (PNG)…"), this, [this] { askExport(QStringLiteral("png")); });
    exporting->menu()->addAction(tr("Table (CSV)…"), this, [this] { askExport(QStringLiteral("csv")); });
    auto* layout = new QHBoxLayout(head);
    layout->setContentsMargins(2, 4, 2, 0);
    layout->setSpacing(6);
    layout->addWidget(m_subtitle, 1);
    layout->addWidget(m_nodeButton);
    addLengths(layout);
    layout->addWidget(m_pause);
    layout->addWidget(exporting);
    m_chartButtons += {m_pause, exporting};
    return head;
}

void DashboardPage::buildTools()
{
    m_tools = new QWidget(this);
    auto* alerts = new AlertsLink(m_context.session, m_context.theme, m_tools);
    m_moreButton = new QPushButton(tr("More charts"), m_tools);
    m_moreButton->setToolTip(tr("Hints, repair, disk and memory (M)"));
    m_keysButton = new QPushButton(tr("Hot keys"), m_tools);
    auto* layout = new QHBoxLayout(m_tools);
    layout->setContentsMargins(0, 0, 8, 0);
    layout->addWidget(alerts, 1);
    for (QPushButton* button : {m_moreButton, m_keysButton}) {
        button->setCheckable(true);
        button->setProperty("kind", QStringLiteral("choice"));
        layout->addWidget(button);
    }
    connect(m_keysButton, &QPushButton::toggled, this, &DashboardPage::showKeys);
    connect(m_moreButton, &QPushButton::toggled, this, [this](bool isShown) {
        m_keysButton->setChecked(false);
        m_charts->showMore(isShown);
        setFocus();
    });
}

void DashboardPage::addLengths(QLayout* to)
{
    m_lengths = new QButtonGroup(this);
    const QList<std::pair<int, QString>> lengths{{1, tr("1 min")},          {5, tr("5 min")},
                                                 {15, tr("15 min")},        {60, tr("1 hour")},
                                                 {dayMinutes, tr("1 day")}, {7 * dayMinutes, tr("1 week")}};
    for (const auto& [minutes, name] : lengths) {
        auto* button = new QPushButton(name, this);
        button->setObjectName(QStringLiteral("last%1").arg(minutes));
        button->setCheckable(true);
        button->setChecked(minutes == 1);
        button->setProperty("kind", QStringLiteral("choice"));
        m_lengths->addButton(button, minutes);
        m_chartButtons.append(button);
        to->addWidget(button);
    }
    connect(m_lengths, &QButtonGroup::idClicked, this, [this](int minutes) { showLast(minutes * minuteMs); });
}

void DashboardPage::addActions()
{
    QAction* pause =
        addPageAct(tr("Pause the charts, or go on"), tr("P"), [this] { setPaused(!m_isPaused); });
    connect(m_pause, &QPushButton::clicked, pause, &QAction::trigger);
    addPageAct(tr("Zoom the charts in"), tr("+"), [this] { zoom(1 / zoomStep); });
    addPageAct(tr("Zoom the charts out"), tr("-"), [this] { zoom(zoomStep); });
    addPageAct(tr("Charts of the next node"), tr("N"), [this] { showNextNode(1); });
    addPageAct(tr("Charts of the previous node"), tr("Shift+N"), [this] { showNextNode(-1); });
    addPageAct(tr("Charts of all nodes together"), tr("A"), [this] { showNode({}); });
    addPageAct(tr("More charts, or fewer"), tr("M"), [this] { m_moreButton->toggle(); });
    addPageAct(tr("Hot and large keys, or the charts again"), tr("H"), [this] { m_keysButton->toggle(); });
    addPageAct(tr("Findings of the last week, or the present ones"), tr("W"),
               [this] { m_overview->togglePast(); });
    addPageAct(tr("Save a picture of the charts…"), {}, [this] { askExport(QStringLiteral("png")); });
    addPageAct(tr("Save the charts' figures as a table…"), {}, [this] { askExport(QStringLiteral("csv")); });
}

void DashboardPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_sampler.setVisible(true);
    m_past.setVisible(true);
    m_overview->refresh();
    showNodes();
    showFigures();
}

void DashboardPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_sampler.setVisible(false);
    m_past.setVisible(false);
    m_charts->clearMarker();
}

// The findings leave room for one row of charts.
void DashboardPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    m_cards->setOrientation(width() >= leastWidthForCardRow ? Qt::Horizontal : Qt::Vertical);
    m_overview->setMostListHeight(
        std::max(leastListHeight, height() - heightBesideList - m_charts->leastRowHeight()));
}

void DashboardPage::showSubject(const QString& subject)
{
    if (subject == QLatin1String(":keys"))
        m_keysButton->setChecked(true);
    else
        showNode(subject);
}

void DashboardPage::showKeys(bool areShown)
{
    m_charts->setVisible(!areShown);
    m_keys->setVisible(areShown);
    for (QWidget* button : std::as_const(m_chartButtons))
        button->setVisible(!areShown);
    forwardFocus(this, areShown ? static_cast<QWidget*>(m_keys) : m_charts);
    setFocus();
    showFigures();
}

void DashboardPage::takeSample()
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    m_differences.take(m_sampler.answers(), now);
    m_now = convergenceOf(m_context.session.facts(), m_sampler.answers(), m_differences);
    m_convergence.add(m_now.state, now, m_sampler.longestSilence().count());
    if (!m_isPaused) {
        const std::deque<FigureFrame>& frames = m_sampler.history().frames();
        const qint64 end = frames.empty() ? now : frames.back().toMs;
        m_span = {end - m_span.length(), end};
    }
    if (!isVisible())
        return;
    m_overview->refresh();
    showNodes();
    showFigures();
}

// The charts of a cluster that runs elsewhere open with the last day, so that they show the night.
void DashboardPage::takePast()
{
    const ClusterHistory& past = m_past.history();
    m_overview->setEpisodes(past.episodes);
    const bool reachesFar =
        !past.frames.isEmpty() && past.frames.first().fromMs < m_span.toMs - FigureHistory::keptMs;
    if (reachesFar && !m_isSpanChosen && !m_context.session.source().isLocal())
        showLast(dayMinutes * minuteMs);
    else
        showFigures();
}

FigureHistory DashboardPage::shownFigures() const
{
    return withPast(m_sampler.history(), m_past.history().frames, m_span);
}

void DashboardPage::showFigures()
{
    m_cards->replicas()->showState(m_now, m_convergence, QDateTime::currentMSecsSinceEpoch());
    const FigureHistory history = shownFigures();
    const QStringList nodes = m_node.isEmpty() ? m_nodes : QStringList(m_node);
    ChartContent content{
        .points = figurePoints(history, m_node, m_span),
        .span = m_span,
        .absences = absencesIn(history, nodes, m_span) + absencesIn(m_sampler.history(), nodes, m_span),
        .isOneNode = !m_node.isEmpty(),
        .marks =
            findingMarks(m_context.session.health().health().findings, m_past.history().episodes, m_span)};
    const NodeHues& hues = m_context.session.facts().hues;
    content.hue = hues.hueOf(m_node);
    for (const QString& node : content.isOneNode ? QStringList() : busiestNodes(history, m_nodes, m_span))
        content.nodes.append({node, hues.hueOf(node), figurePoints(history, node, m_span)});
    m_charts->showContent(content);
    m_cards->showNodes(m_context.session.facts(), m_sampler);
    showHint();
    showSubtitle(content.absences);
}

void DashboardPage::showSubtitle(const QList<Absence>& absences)
{
    QStringList parts{m_node.isEmpty() ? tr("All nodes together") : tr("Only %1").arg(m_node)};
    if (m_isPaused)
        parts.append(tr("paused"));
    if (m_node.isEmpty() && m_nodes.size() > mostNodeCurves && m_keys->isHidden())
        parts.append(tr("requests: the %1 busiest").arg(mostNodeCurves));
    QStringList away;
    for (const Absence& absence : absences)
        away.append(absence.node);
    away.removeDuplicates();
    if (!away.isEmpty() && m_keys->isHidden())
        parts.append(tr("grey: %1 did not answer").arg(listed(away, tr("or"))));
    const std::deque<FigureFrame>& gathered = m_sampler.history().frames();
    const bool showsPast = gathered.empty() || m_span.fromMs < gathered.front().fromMs;
    if (const QStringList missing = m_past.missing(); !missing.isEmpty() && showsPast && m_keys->isHidden())
        parts.append(tr("earlier figures lack %1").arg(listed(missing, tr("and"))));
    m_subtitle->setWhole(parts.join(QStringLiteral(" · ")), Qt::ElideRight);
}

// Explains the empty charts of a fresh cluster.
void DashboardPage::showHint()
{
    const std::map<QString, StatsAnswer>& answers = m_sampler.answers();
    const bool hasServed = std::any_of(answers.begin(), answers.end(), [](const auto& answer) {
        const ClientRequests& requests = answer.second.stats.requests;
        return requests.gets + requests.puts + requests.deletes > 0;
    });
    // The charts of a longer time may show the requests of earlier runs, and findings need the room.
    const bool isCalm = m_context.session.health().health().findings.isEmpty();
    m_hint->setVisible(!hasServed && isCalm && m_span.length() == minuteMs);
    if (answers.empty())
        m_hint->setText(tr("The figures appear here as soon as a node answers."));
    else if (!hasServed)
        m_hint->setText(tr("No client has asked for anything yet. Write a key (%1), or run "
                           "\"ringctl bench\": requests, latencies and errors appear within a second.")
                            .arg(QKeySequence(QStringLiteral("Ctrl+S")).toString(QKeySequence::NativeText)));
}

// Not called by showFigures(), which also runs while an entry of the menu is being triggered.
void DashboardPage::showNodes()
{
    QStringList nodes;
    for (const MemberSnapshot& member : m_context.session.facts().snapshot.members) {
        if (!hasLeftRing(member))
            nodes.append(member.name);
    }
    if (nodes == m_nodes)
        return;
    m_nodes = nodes;
    QMenu* menu = m_nodeButton->menu();
    menu->clear();
    menu->addAction(tr("All nodes"), this, [this] { showNode({}); });
    for (const QString& name : std::as_const(m_nodes))
        menu->addAction(name, this, [this, name] { showNode(name); });
    if (!m_nodes.contains(m_node))
        showNode({});
}

void DashboardPage::showNode(const QString& name)
{
    if (name == m_node)
        return;
    m_node = name;
    m_cards->setNode(name);
    m_keys->setNode(name);
    m_nodeButton->setText(name.isEmpty() ? tr("All nodes") : name);
    showFigures();
}

void DashboardPage::showNextNode(int direction)
{
    const QStringList choices = QStringList{QString()} + m_nodes;
    const qsizetype next = choices.indexOf(m_node) + direction + choices.size();
    showNode(choices.at(next % choices.size()));
}

TimeSpan DashboardPage::wholeSpan() const
{
    const std::deque<FigureFrame>& frames = m_sampler.history().frames();
    const qint64 end = frames.empty() ? m_span.toMs : frames.back().toMs;
    return {end - NodeHistory::kept.count(), end};
}

void DashboardPage::showLast(qint64 lengthMs)
{
    const qint64 end = wholeSpan().toMs;
    m_span = {end - lengthMs, end};
    setPaused(false);
}

// A chosen time stands still, because somebody looks at it.
void DashboardPage::showSpan(TimeSpan span)
{
    m_span = within(span, wholeSpan());
    setPaused(true);
}

// Leaves as much time before and after the span as it lasts itself, and some minutes at least.
void DashboardPage::showAround(TimeSpan span)
{
    m_keysButton->setChecked(false);
    const qint64 marginMs = std::max(span.length(), 5 * minuteMs);
    showSpan({span.fromMs - marginMs, span.toMs + marginMs});
}

void DashboardPage::zoom(double factor)
{
    const qint64 fixed =
        m_isPaused ? m_charts->marker().value_or(m_span.fromMs + m_span.length() / 2) : m_span.toMs;
    m_span = zoomed(m_span, factor, fixed, wholeSpan());
    setPaused(m_isPaused);
}

void DashboardPage::setPaused(bool isPaused)
{
    if (m_isPaused && !isPaused)
        m_charts->clearMarker(); // it would show old values as if they were the present ones
    m_isPaused = isPaused;
    m_isSpanChosen = true;
    m_pause->setText(isPaused ? tr("Go on") : tr("Pause"));
    if (!isPaused) {
        const qint64 end = wholeSpan().toMs;
        m_span = {end - m_span.length(), end};
    }
    m_lengths->setExclusive(false); // otherwise one of them stays checked
    for (QAbstractButton* button : m_lengths->buttons())
        button->setChecked(!isPaused && m_lengths->id(button) * minuteMs == m_span.length());
    m_lengths->setExclusive(true);
    showFigures();
}

void DashboardPage::askExport(const QString& suffix)
{
    auto* dialog = new QFileDialog(window(), tr("Export the Overview"), {},
                                   QStringLiteral("%1 (*.%2)").arg(suffix.toUpper(), suffix));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(suffix);
    connect(dialog, &QFileDialog::fileSelected, this, &DashboardPage::exportTo);
    dialog->open();
}

// The shown charts, also those that are scrolled away, with the cluster's name and the date.
QPixmap DashboardPage::picture() const
{
    constexpr int margin = 16;
    constexpr int lineHeight = 28;
    const QPixmap charts = m_charts->picture();
    const QSize size = charts.deviceIndependentSize().toSize();
    const int width = size.width() + 2 * margin;
    const int height = m_overview->height() + lineHeight + size.height() + 2 * margin;
    QPixmap picture(QSize(width, height) * devicePixelRatioF());
    picture.setDevicePixelRatio(devicePixelRatioF());
    picture.fill(m_context.theme.palette().background);
    QPainter painter(&picture);
    painter.drawPixmap(margin, margin, m_overview->grab());
    painter.setFont(m_context.theme.font(FontRole::Secondary));
    painter.setPen(m_context.theme.palette().secondary);
    const QString date = QDateTime::fromMSecsSinceEpoch(m_span.toMs).toString(Qt::ISODate);
    painter.drawText(QRect(margin, margin + m_overview->height(), width - 2 * margin, lineHeight),
                     Qt::AlignLeft | Qt::AlignVCenter,
                     tr("%1 · %2 · until %3").arg(m_context.session.mark().name, m_subtitle->whole(), date));
    painter.drawPixmap(margin, margin + m_overview->height() + lineHeight, charts);
    return picture;
}

void DashboardPage::exportTo(const QString& path)
{
    QByteArray bytes;
    if (path.endsWith(QLatin1String(".png"), Qt::CaseInsensitive)) {
        QBuffer buffer(&bytes);
        buffer.open(QIODevice::WriteOnly);
        picture().save(&buffer, "PNG");
    } else {
        bytes = figureTable(shownFigures(), m_node, m_span);
    }
    const Result<void> written = writeDurably(path, bytes, Readers::OwnerOnly);
    m_context.say(written ? tr("Saved to %1.").arg(path) : written.error().message);
}

} // namespace ringmaster
