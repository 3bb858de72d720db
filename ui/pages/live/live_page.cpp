// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_page.h"

#include "nodecore/admin/servers/job_request.h"
#include "ui/flows/present/picture_files.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/pages/live/client_buttons.h"
#include "ui/pages/live/live_presentation.h"
#include "ui/pages/live/scene_buttons.h"
#include "ui/pages/live/score_card.h"
#include "ui/pages/live/time_bar.h"
#include "ui/pages/live/zoom_buttons.h"
#include "ui/session/local_source.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/leftover_prompt.h"

#include <QAction>
#include <QPushButton>

namespace ringmaster {
namespace {

// text: empty for the action's own.
QPushButton* addButtonFor(QAction* action, const QString& text, QWidget* parent)
{
    auto* button = new QPushButton(parent);
    button->setObjectName(action->objectName() + QStringLiteral("Button"));
    const auto follow = [button, action, text] {
        button->setText(text.isEmpty() ? action->text() : text);
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    };
    follow();
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    parent->layout()->addWidget(button);
    return button;
}

} // namespace

PageSpec livePage()
{
    return {
        .id = QStringLiteral("live"),
        .name = LivePage::tr("Live"),
        .shortcut = QKeySequence(LivePage::tr("Ctrl+1")),
        .make = makePage<LivePage>,
    };
}

LivePage::LivePage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_session(context.session)
    , m_view(new SceneView(context.theme, this))
    , m_time(new TimeBar(m_view->player(), context.theme, this))
    , m_tools(new QWidget(this))
    , m_firstMinute(new QWidget(m_view))
    , m_zoom(new ZoomButtons(*m_view, m_view))
    , m_feed(context.session, m_view->player())
    , m_acts(m_context, *this)
    , m_addition(context.session)
    , m_density(context.session)
    , m_score(new ScoreCard(m_context, m_acts.traffic(), this))
{
    m_view->setObjectName(QStringLiteral("livePicture"));
    m_view->setMinimumHeight(200); // in a low window it gives way to a long sentence
    auto* below = new QVBoxLayout;
    below->setContentsMargins(16, 0, 16, 8);
    below->setSpacing(4);
    below->addWidget(m_score);
    below->addWidget(m_time);
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addWidget(m_view, 1);
    layout->addLayout(below);
    forwardFocus(this, m_view);
    addActions(m_time->actions() + m_zoom->actions() + m_score->actions());
    buildFirstMinute();
    buildTools();
    connectPicture();
    connect(&m_acts, &LiveActs::changed, this, &LivePage::showActs);
    connect(&m_acts, &LiveActs::tourEnded, this,
            [this](const QString& sentence) { m_view->player().mark({}, {sentence}); });
    connect(m_time, &TimeBar::offerTaken, &m_acts, &LiveActs::takeOffer);
    // Queued, because the page Stories takes the place of this one.
    connect(
        m_time, &TimeBar::storyAsked, this,
        [this] { m_context.openPage(QStringLiteral("stories"), QStringLiteral(":recent")); },
        Qt::QueuedConnection);
    connect(m_time, &TimeBar::nextAsked, &m_acts.tour(), &FailoverTour::goOn);
    if (const auto* local = qobject_cast<const LocalSource*>(&m_session.source()))
        connect(local, &LocalSource::crashTold, this, [this](const QString& message) {
            m_context.say(message);
            m_view->player().mark(tr("crash"), {message, Health::Warning});
        });
    showActs();
}

// The picture's buttons and signals use the members, which ~QWidget would outlive.
LivePage::~LivePage()
{
    m_view->disconnect(this);
    delete m_presentation;
    delete m_score;
    delete m_time;
    delete m_view;
}

void LivePage::connectPicture()
{
    new SceneButtons(*m_view, m_context);
    new ClientButtons(*m_view, m_context);
    connect(m_view, &SceneView::nodeAsked, this,
            [this](const QString& name) { m_session.select(SelectedNode{name}); });
    connect(m_view, &SceneView::rangeAsked, this,
            [this](Slot last) { m_session.select(SelectedRange{last}); });
    connect(m_view, &SceneView::clearAsked, this, [this] { m_session.select({}); });
    connect(m_view, &SceneView::nodeMenuAsked, this, m_context.showNodeMenu);
    connect(m_view, &SceneView::cutAsked, &m_acts, &LiveActs::cut);
    connect(m_view, &SceneView::arranged, this, &LivePage::placeOverlays);
    connect(m_view, &SceneView::viewChanged, this, [this] { m_density.setOn(!m_view->view().isWhole()); });
    connect(&m_density, &KeyDensity::counted, &m_feed, &LiveFeed::setDensity);
    connect(&m_session, &Session::selectionChanged, this, &LivePage::showSelection);
    connect(&m_session, &Session::keyTyped, this, &LivePage::showSelection);
    connect(&m_session, &Session::factsChanged, this, &LivePage::showSelection);
}

void LivePage::buildTools()
{
    QHBoxLayout* row = bareRow(m_tools, 8);
    m_traffic = makeButton({}, m_tools, "traffic");
    m_traffic->setMenu(m_acts.makeTrafficMenu(m_traffic));
    row->addWidget(m_traffic);
    addButtonFor(m_acts.splitAction(), tr("Split…"), m_tools);
    buildAddNode();
    QAction* present =
        addAction(tr("Present the cluster"), QKeySequence(tr("F11")), this, &LivePage::present);
    present->setObjectName(QStringLiteral("presentCluster"));
    present->setToolTip(tr("Shows the cluster on the full screen, message by message (F11)"));
    addButtonFor(present, tr("Present"), m_tools);
    addAction(tr("Save the cluster's picture as SVG or PNG…"), this, &LivePage::savePicture)
        ->setProperty("clusterMenu", true);
}

void LivePage::buildAddNode()
{
    m_addNow = addAction(tr("Add a node"), this,
                         [this] { m_context.openPage(livePage().id, QStringLiteral(":add")); });
    m_addNow->setObjectName(QStringLiteral("addNodeNow"));
    m_add = makeButton({}, m_tools, "addNode");
    m_tools->layout()->addWidget(m_add);
    connect(m_add, &QPushButton::clicked, this, [this] {
        if (m_session.source().isOnServers())
            m_context.askJob({.kind = JobKind::Add});
        else
            m_addition.start();
    });
    connect(&m_addition, &NodeAddition::changed, this, &LivePage::showActs);
    connect(&m_addition, &NodeAddition::said, this, m_context.say);
    // Queued, because the window shows this page after showSubject() has returned.
    connect(
        &m_addition, &NodeAddition::planNeeded, this,
        [this] { m_context.openPage(QStringLiteral("plan"), QStringLiteral("join")); }, Qt::QueuedConnection);
}

void LivePage::present()
{
    delete m_presentation;
    auto* window = new LivePresentation(m_context, m_acts, this);
    m_presentation = window;
    window->present();
}

// The file gets the moment at which the user has asked.
void LivePage::savePicture()
{
    m_context.openPage(livePage().id, {});
    const qint64 askedMs = m_view->player().shownMs();
    choosePictureFile(
        this, PictureFormats::SvgOrPng, m_session.mark().name, [this, askedMs](const QString& path) {
            ScenePlayer& player = m_view->player();
            const bool wasLive = player.isLive();
            player.goTo(askedMs);
            m_context.say(saveAndTell(
                {{}, m_view->size(), {[this](QPainter& painter) { m_view->paintTo(painter); }}}, path));
            if (wasLive)
                player.goLive();
        });
}

void LivePage::buildFirstMinute()
{
    bareColumn(m_firstMinute, 8);
    addButtonFor(m_acts.tourAction(), {}, m_firstMinute)->setProperty("kind", QStringLiteral("primary"));
    addButtonFor(m_acts.sampleAction(), {}, m_firstMinute);
    addButtonFor(m_acts.trafficAction(), {}, m_firstMinute);
    m_firstMinute->setCursor(Qt::ArrowCursor);
    for (QPushButton* button : m_firstMinute->findChildren<QPushButton*>())
        button->setFocusPolicy(Qt::TabFocus);
}

void LivePage::showSubject(const QString& subject)
{
    if (subject == u":failover")
        m_acts.tour().start(FailoverTour::Pace::Film);
    else if (subject == u":present")
        present();
    else if (subject == u":add")
        m_addition.start();
}

bool LivePage::mayClose(const std::function<void()>& proceed)
{
    if (m_acts.isIdle())
        return true;
    m_context.say(tr("The window closes when it has removed its own keys."));
    m_acts.end([this, proceed](const QString& leftovers) {
        if (leftovers.isEmpty())
            return proceed();
        askAboutLeftovers(leftovers + u'\n' + keyRemovalWords(QLatin1String(storyKeyPrefix)), this, proceed);
    });
    return false;
}

void LivePage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_feed.setWatched(true);
    m_density.setOn(!m_view->view().isWhole());
}

void LivePage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_feed.setWatched(false);
    m_density.setOn(false);
}

void LivePage::showSelection()
{
    RingMarks marks;
    if (const std::optional<Key>& key = m_session.typedKey() ? m_session.typedKey() : m_session.selectedKey())
        marks.key = MarkedKey{visibleBytes(key->bytes()), positionIn(m_session.facts(), *key),
                              isStrict(m_session.facts(), *key)};
    if (const auto* node = std::get_if<SelectedNode>(&m_session.selection()))
        marks.node = node->name;
    else if (const auto* range = std::get_if<SelectedRange>(&m_session.selection()))
        marks.span = m_view->picture().spanAt(range->last);
    m_view->setMarks(marks);
}

void LivePage::showActs()
{
    const int rate = m_acts.trafficRate();
    m_traffic->setText(rate > 0 ? tr("Traffic: %1/s").arg(grouped(rate)) : tr("Traffic: off"));
    m_traffic->setHidden(m_session.mark().production && rate == 0);
    const bool isOneClick = m_addition.isOneClick();
    m_add->setHidden(!m_session.facts().managesProcesses);
    m_add->setText(m_session.source().isOnServers() ? tr("Add server…")
                   : isOneClick                     ? tr("Add node")
                                                    : tr("Add node…"));
    m_add->setToolTip(isOneClick ? tr("Starts another node, which joins the ring (Ctrl+N)")
                                 : tr("Plans another node for the cluster (Ctrl+N)"));
    m_addNow->setVisible(isOneClick);
    m_addNow->setEnabled(isOneClick && !m_addition.isRunning());
    m_time->setOffer(m_acts.offer());
    const FailoverTour& tour = m_acts.tour();
    m_time->setNext(tour.isWaiting()   ? TimeBar::Next::Enabled
                    : tour.isStepped() ? TimeBar::Next::Disabled
                                       : TimeBar::Next::Hidden);
    m_time->setNarration(m_acts.narration());
    const bool mayKill = m_session.facts().managesProcesses && !m_session.mark().production;
    m_time->setInvitation(
        mayKill && m_session.source().isOnServers()
            ? tr("Write a key and watch it travel. Point at a node to kill it.")
        : mayKill
            ? tr("Write a key and watch it travel. Point at a node to kill it, or drag a line across the "
                 "ring to split the network.")
            : tr("Read or write a key, and watch it travel. Other clients' requests are the faint dots."));
    placeOverlays();
}

void LivePage::placeOverlays()
{
    const SceneGeometry& places = m_view->places();
    const bool isOffered = m_acts.isFirstMinute();
    if (!isOffered && m_firstMinute->isAncestorOf(focusWidget()))
        m_view->setFocus();
    m_firstMinute->setVisible(isOffered);
    QRect box({}, m_firstMinute->sizeHint());
    box.moveCenter(places.layout.ring.centre.toPoint());
    const auto isCovered = [&](const ShownNode& node) { return places.boxOf(node.name, 8).intersects(box); };
    if (std::ranges::any_of(m_view->scene().nodes, isCovered))
        box.moveBottomRight(m_view->rect().bottomRight() - QPoint(16, 8));
    m_firstMinute->setGeometry(box);
    m_zoom->setVisible(!m_view->view().isWhole());
    m_zoom->setGeometry({QPoint(m_view->width() - m_zoom->sizeHint().width() - 16, 8), m_zoom->sizeHint()});
}

} // namespace ringmaster
