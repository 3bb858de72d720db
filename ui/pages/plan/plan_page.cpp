// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_page.h"

#include "ui/flows/changes/plan_job.h"
#include "ui/flows/changes/positions_field.h"
#include "ui/pages/plan/plan_panel.h"
#include "ui/pages/plan/plan_ring.h"
#include "ui/pages/plan/plan_words.h"
#include "ui/pages/plan/what_if_panel.h"
#include "ui/session/access/permissions.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/theme/details_link.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int widePanelWidth = 396;
constexpr int narrowPanelWidth = 330;
constexpr int leastWidthForWidePanel = 1150; // of the page
constexpr int leastWidthForSideBySide = 1050;

} // namespace

PageSpec planPage()
{
    return {
        .id = QStringLiteral("plan"),
        .name = PlanPage::tr("Plan"),
        .shortcut = QKeySequence(PlanPage::tr("Ctrl+8")),
        .width = PageWidth::Whole,
        .make = makePage<PlanPage>,
    };
}

PlanPage::PlanPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_editor(context.session)
{
    build();
    connectParts();
    addCommands();
    showDetails();
}

void PlanPage::connectParts()
{
    Session& session = m_context.session;
    connect(&m_editor, &PlanEditor::changed, this, &PlanPage::showNow);
    connect(&session.jobs(), &JobKeeper::started, this, [this, &session] {
        using enum JobKind;
        if (QList{Add, Replace, Retire}.contains(session.jobs().kind())) // the ring changes under the draft
            m_editor.throwAway();
    });
    followRights(session.source(), this, [this] { showNow(); });
    connect(&m_editor, &PlanEditor::refused, this, [this](const QString& why) { m_context.say(why); });
    connect(&session, &Session::selectionChanged, this, [this] {
        if (const QString node = m_context.session.selectedNode(); !node.isEmpty())
            m_ring->choose(node);
        showTools();
    });
    connect(m_ring, &PlanRing::nodeChosen, this, [this](const QString& node) {
        const bool exists = m_context.session.facts().node(node) != nullptr;
        m_context.session.select(exists ? Selection(SelectedNode{node}) : Selection());
        showTools();
    });
    connect(m_ring, &PlanRing::addAsked, &m_editor, &PlanEditor::addNode);
    connect(m_ring, &PlanRing::toggleAsked, &m_editor, &PlanEditor::toggle);
    connect(m_ring, &PlanRing::tokenMoveAsked, &m_editor, &PlanEditor::moveToken);
    connect(m_add, &QPushButton::clicked, &m_editor, &PlanEditor::addNode);
    connect(m_undo, &QPushButton::clicked, &m_editor, &PlanEditor::undo);
    connect(m_toggle, &QPushButton::clicked, this, [this] {
        if (const SceneNode* node = m_ring->chosen())
            m_editor.toggle(QString(node->name));
    });
    connect(m_place, &QPushButton::toggled, this, &PlanPage::showTools);
    connect(m_details, &QPushButton::toggled, this, &PlanPage::showDetails);
    connect(m_positions, &PositionsField::chosen, &m_editor, &PlanEditor::placeTokens);
    connect(m_whatIf, &WhatIfPanel::asked, this, &PlanPage::showNow);
    connect(m_panel, &PlanPanel::proceedAsked, this, &PlanPage::proceed);
    connect(m_panel, &PlanPanel::dismissAsked, this, &PlanPage::dismiss);
    connect(m_panel, &PlanPanel::dropAsked, this,
            [this](qsizetype step) { m_editor.drop(m_editor.draft().orders().value(step).node); });
}

void PlanPage::addCommands()
{
    m_proceed = addPageAct(tr("Commit the plan"), tr("Ctrl+Return"), [this] { proceed(); });
    m_throwAway = addPageAct(tr("Throw the plan away"), {}, [this] { dismiss(); });
    addPageAct(tr("Undo the last edit of the plan"), tr("Ctrl+Z"), [this] { m_editor.undo(); });
    QAction* whatIf = addPageAct(tr("What if nodes were lost?"), tr("Ctrl+I"), [this] { askWhatIf(); });
    whatIf->setShortcutContext(Qt::WindowShortcut);
    whatIf->setProperty("clusterMenu", true);
}

// On another page the question is about the selected node. Here a node is selected to edit the plan.
void PlanPage::askWhatIf()
{
    if (!isVisible()) {
        m_context.openPage(QStringLiteral("plan"), {});
        showNow();
        if (const QString node = m_context.session.selectedNode(); !node.isEmpty())
            m_whatIf->suppose({node});
    }
    m_whatIf->setFocus();
    m_middle->ensureWidgetVisible(m_whatIf);
}

void PlanPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_editor.setActive(true);
}

void PlanPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_editor.setActive(false);
}

void PlanPage::showSubject(const QString& subject)
{
    if (m_run && !m_run->isOver())
        return m_context.say(tr("A plan is under way. Wait for its end, or stop it."));
    m_run.reset();
    m_editor.setActive(true);
    focusRing();
    QStringList lost;
    for (const QString& part : subject.split(QLatin1Char(','))) {
        const QStringList words = part.simplified().split(QLatin1Char(' '));
        if (words.first() == QLatin1String("lose"))
            lost.append(words.value(1));
        else
            addChange(words.first(), words.value(1));
    }
    if (!lost.isEmpty())
        m_whatIf->suppose(lost);
}

void PlanPage::addChange(const QString& kind, const QString& node)
{
    using Kind = ChangeWish::Kind;
    const std::optional<Kind> wished = valueOf<Kind>(kind);
    if (wished == Kind::Join && node.isEmpty())
        return m_editor.addNode();
    if (wished == Kind::Settings) {
        const Result<RingOrder> order = settingsOrderOf(node);
        return order ? m_editor.put(*order) : m_context.say(order.error().message);
    }
    if (!wished || wished == Kind::Rebalance)
        return m_context.say(tr("\"%1\" is no change that this page can plan.").arg(visibleText(kind)));
    if (m_context.session.facts().node(node) == nullptr)
        return m_context.say(tr("There is no node \"%1\".").arg(visibleText(node)));
    m_ring->choose(node);
    if (wished == Kind::Replace) {
        m_editor.put({.kind = Kind::Replace, .node = {}, .replaces = node, .startsNode = true});
    } else if (wished == Kind::Move) {
        m_place->setChecked(true);
        showTools();
        m_positions->setFocus();
    } else {
        m_editor.put({*wished, node});
    }
}

bool PlanPage::mayClose(const std::function<void()>& closeAgain)
{
    if (!m_run || !m_run->hasStepsToBegin())
        return true;
    const Danger danger{
        tr("Close before the plan is complete?"),
        tr("A step that is under way continues. The other steps will not be made, because this "
           "window begins them."),
        tr("Close anyway")};
    DangerPrompt::ask(danger, {}, this, [this, closeAgain] {
        m_run.reset();
        showNow();
        closeAgain();
    });
    return false;
}

// A scroll area follows the focus only when Tab moves it.
void PlanPage::focusRing()
{
    m_ring->setFocus();
    m_middle->verticalScrollBar()->setValue(0);
}

// Only the question about a step is a child of the panel.
void PlanPage::closeQuestion()
{
    for (DangerPrompt* question : m_panel->findChildren<DangerPrompt*>())
        question->reject();
}

void PlanPage::showNow()
{
    const ClusterFacts& facts = m_context.session.facts();
    PlanReport report = m_run ? runReport(*m_run, facts.snapshot) : draftReport(m_editor);
    if (!m_run && !whyNot(m_context.session.source(), UserRole::Admin).isEmpty()) {
        report.canProceed = false;
        report.note = tr("You can draft a plan, but not commit it: that takes an admin.");
    }
    const PlanForecast& forecast = m_run ? m_run->forecast() : m_editor.forecast();
    setBadge(report.badge);
    m_lead->setText(report.lead);
    m_ring->setEditable(!m_run);
    m_loads->setChart(report.loads);
    m_panel->setReport(report);
    const bool isAhead = m_run ? !m_run->isOver() : !forecast.orders.isEmpty();
    m_whatIf->setFacts(facts, isAhead ? &forecast.after : nullptr);
    showRing(planScene(forecast, facts, m_run ? QString() : m_editor.nextJoiner()), report.summary);
    m_proceed->setEnabled(report.canProceed);
    m_throwAway->setEnabled(!m_run && isAhead);
    showTools();
}

void PlanPage::showRing(PlanScene scene, PlanSummary words)
{
    const bool showsProgress = m_run && !m_run->isOver();
    if (const std::optional<SupposedRing>& supposed = m_whatIf->supposedRing(); supposed && !showsProgress) {
        // A loss is drawn only on the ring for which it was computed. Without a plan, both are that ring.
        for (RingPicture* shown : {&scene.now, &scene.after}) {
            if (shown->ring == supposed->picture.ring)
                *shown = supposed->picture;
        }
        const QString condition = supposed->isAfterPlan ? tr("After the plan, without %1") : tr("Without %1");
        words = {.above = condition.arg(listed(supposed->lost, tr("and"))),
                 .headline = supposed->picture.headline};
    }
    m_ring->setScene(scene);
    m_ring->setWords(words);
}

void PlanPage::showTools()
{
    using Role = SceneNode::Role;
    const SceneNode* node = m_ring->chosen();
    const bool hasTokens = node != nullptr && !node->tokens.isEmpty();
    m_tools->setVisible(!m_run);
    m_toggle->setEnabled(node != nullptr);
    m_toggle->setText(node != nullptr && node->role == Role::Departs ? tr("Keep") : tr("Take out"));
    m_place->setEnabled(hasTokens);
    m_undo->setEnabled(m_editor.canUndo());
    const bool showsPositions = !m_run && hasTokens && m_place->isChecked();
    m_positions->setVisible(showsPositions);
    if (showsPositions) {
        const QString& partitioner = m_context.session.facts().snapshot.partitioner;
        m_positions->setTokens(node->name, node->tokens,
                               partitionerNamed(partitioner).value_or(Partitioner::Md5));
    }
}

void PlanPage::showDetails()
{
    m_loads->setVisible(m_details->isChecked());
    m_whatIf->showDetails(m_details->isChecked());
    m_panel->showDetails(m_details->isChecked());
}

void PlanPage::proceed()
{
    if (!m_run)
        return commit();
    if (m_run->phase() != PlanRun::Phase::Asking || !m_run->needsConsent())
        return m_run->proceed();
    DangerPrompt::ask(
        {tr("%1?").arg(titleOf(m_run->change().order())), m_run->question(), tr("Accept and continue")},
        m_context.session.mark(), m_panel, [this] {
            if (m_run)
                m_run->proceed();
        });
}

void PlanPage::commit()
{
    m_positions->finishTyping(); // may make the forecast outdated
    if (!m_editor.isPlanned() || !m_editor.obstacle().isEmpty())
        return;
    const PlanForecast& forecast = m_editor.forecast();
    if (const auto job = jobOfPlan(forecast.orders);
        job && *job && m_context.session.source().isOnServers()) {
        return m_context.askJob(**job);
    }
    // A copy of the forecast: what runs is what the user was asked about.
    const auto begin = [this, forecast] {
        focusRing();
        m_run = std::make_unique<PlanRun>(forecast, m_context.session);
        connect(m_run.get(), &PlanRun::changed, this, &PlanPage::showNow);
        connect(m_run.get(), &PlanRun::questionChanged, this, &PlanPage::closeQuestion);
        m_run->begin();
        m_place->setChecked(false);
        m_details->setChecked(true); // they compare the prediction with what happens
        m_editor.reset();
    };
    const bool removes = std::ranges::any_of(forecast.orders, [](const RingOrder& order) {
        return order.kind == ChangeWish::Kind::Remove || order.kind == ChangeWish::Kind::Replace;
    });
    if (!removes && forecast.plan.consequence.isEmpty() && !m_context.session.mark().production)
        return begin();
    DangerPrompt::ask(
        {tr("Commit the plan: %1?").arg(summaryOf(forecast.orders)), riskWords(forecast.plan), tr("Commit")},
        m_context.session.mark(), this, begin);
}

void PlanPage::dismiss()
{
    focusRing();
    if (!m_run)
        return m_editor.throwAway();
    if (!m_run->isOver())
        return m_run->stop();
    m_run.reset();
    m_details->setChecked(false);
    showNow();
}

void PlanPage::build()
{
    QHBoxLayout* columns = bareRow(this, 0);
    m_middle = new ScrollBody(buildMiddle(), this);
    m_middle->setFocusPolicy(Qt::NoFocus); // it scrolls to the part that has the focus
    columns->addWidget(m_middle, 1);
    columns->addWidget(makeRule("down", this));
    m_panel = new PlanPanel(m_context.theme, this);
    columns->addWidget(m_panel);
    forwardFocus(this, m_ring);
}

QWidget* PlanPage::buildMiddle()
{
    auto* middle = new QWidget(this);
    m_lead = makeParagraph({}, QStringLiteral("headline"), middle);
    m_tools = buildTools(middle);
    m_head = new QHBoxLayout;
    m_head->addWidget(m_lead, 1);
    m_head->addWidget(m_tools, 0, Qt::AlignTop);
    m_positions = new PositionsField(middle);
    m_ring = new PlanRing(m_context.theme, middle);
    m_ring->setObjectName(QStringLiteral("planRing"));
    QLabel* legend = makeParagraph(
        tr("The inner ring is before the plan, and the outer ring after it. The keys between them move."),
        QStringLiteral("secondary"), middle);
    m_details = new DetailsLink(tr("The tables of the plan"), middle);
    m_details->setObjectName(QStringLiteral("planDetails"));
    m_details->setProperty("kind", QStringLiteral("link"));
    auto* below = new QHBoxLayout;
    below->addWidget(legend, 1);
    below->addWidget(m_details);
    m_loads = new LoadBars(m_context.theme, middle);
    m_ringAndLoads = new QHBoxLayout;
    m_ringAndLoads->setSpacing(20);
    m_ringAndLoads->addWidget(m_ring, 3);
    m_ringAndLoads->addWidget(m_loads, 2);
    m_whatIf = new WhatIfPanel(m_context.theme, middle);
    auto* parts = new QVBoxLayout(middle);
    parts->setContentsMargins(24, 14, 24, 10);
    parts->setSpacing(8);
    parts->addLayout(m_head);
    parts->addWidget(m_positions);
    parts->addLayout(m_ringAndLoads, 1);
    parts->addLayout(below);
    parts->addWidget(makeRule("across", middle));
    parts->addWidget(m_whatIf);
    return middle;
}

QWidget* PlanPage::buildTools(QWidget* parent)
{
    auto* tools = new QWidget(parent);
    QHBoxLayout* row = bareRow(tools, 6);
    const auto addTool = [&](const char* name, const QString& text, const QString& tip) {
        auto* button = new QPushButton(text, tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", QStringLiteral("choice"));
        button->setToolTip(tip);
        row->addWidget(button);
        return button;
    };
    m_add = addTool("planAdd", tr("Add a node"), tr("Adds a node to the plan (Insert)"));
    m_toggle = addTool("planToggle", {}, tr("Takes the chosen node off the ring, or puts it back (Delete)"));
    m_place = addTool("planPlace", tr("Tokens"),
                      tr("Shows the positions of the chosen node's tokens, to type others"));
    m_place->setCheckable(true);
    m_undo = addTool("planUndo", tr("Undo"), tr("Takes back the last edit of the plan (Ctrl+Z)"));
    row->addStretch(1);
    return tools;
}

void PlanPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    m_panel->setFixedWidth(width() < leastWidthForWidePanel ? narrowPanelWidth : widePanelWidth);
    const auto direction =
        width() < leastWidthForSideBySide ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight;
    m_head->setDirection(direction);
    m_head->setStretch(0, direction == QBoxLayout::LeftToRight ? 1 : 0);
    m_ringAndLoads->setDirection(direction);
}

} // namespace ringmaster
