// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/faults_page.h"

#include "nodecore/admin/servers/job_request.h"
#include "ui/pages/faults/fault_list.h"
#include "ui/pages/faults/final_healing.h"
#include "ui/pages/faults/link_card.h"
#include "ui/pages/faults/link_delegate.h"
#include "ui/pages/faults/node_fault_buttons.h"
#include "ui/pages/faults/scenario_box.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/cards/titled_card.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QDateTime>
#include <QHeaderView>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QTableView>

namespace ringmaster {

namespace {

constexpr int mostMatrixRows = 7; // more scroll
constexpr int shownFaultRows = 2; // at least

} // namespace

PageSpec faultsPage()
{
    return {
        .id = QStringLiteral("faults"),
        .name = FaultsPage::tr("Faults"),
        .shortcut = QKeySequence(FaultsPage::tr("Ctrl+7")),
        .width = PageWidth::Whole,
        .make = makePage<FaultsPage>,
        .beside = QStringLiteral("live"),
    };
}

FaultsPage::FaultsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_watch(context.session.faults())
    , m_links(new LinkMatrix(this))
    , m_faults(new FaultList(this))
{
    build();
    auto* heal = new QAction(tr("Heal everything that is broken on purpose"), this);
    heal->setObjectName(QStringLiteral("healAllAction"));
    heal->setShortcut(QKeySequence(tr("Ctrl+H")));
    addAction(heal);
    connect(heal, &QAction::triggered, this, &FaultsPage::healAll);
    connect(&m_watch, &FaultWatch::changed, this, &FaultsPage::showNow);
    connect(&m_watch, &FaultWatch::failed, this, m_context.say);
    showNow();
}

void FaultsPage::build()
{
    auto* content = new QWidget(this);
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(8, 8, 16, 8);
    column->setSpacing(8);
    column->addWidget(buildWhyNot());
    column->addWidget(buildLinks());
    column->addWidget(buildBreakers());
    column->addWidget(buildBroken(), 1);
    column->addStretch(0);
    fillWithScrolling(this, content);
}

QWidget* FaultsPage::buildWhyNot()
{
    m_whyPart = new QWidget(this);
    m_why = makeParagraph({}, QStringLiteral("body"), m_whyPart, "whyNoFaults");
    QVBoxLayout* lines = bareColumn(m_whyPart, 8);
    lines->addWidget(m_why);
    if (m_context.session.source().isOnServers()) {
        QPushButton* allow = makeButton(tr("Allow fault injection…"), m_whyPart, "allowFaults");
        connect(allow, &QPushButton::clicked, this, [this] {
            m_context.askJob(
                {.kind = JobKind::Configure,
                 .settings = {{QStringLiteral("enable-fault-injection"), QStringLiteral("true")}}});
        });
        lines->addWidget(allow, 0, Qt::AlignLeft);
    }
    return m_whyPart;
}

QWidget* FaultsPage::buildLinks()
{
    auto* part = new QWidget(this);
    m_matrix = new QTableView(part);
    m_matrix->setObjectName(QStringLiteral("linkMatrix"));
    m_matrix->setAccessibleName(tr("Links between the nodes"));
    m_matrix->setModel(m_links);
    m_matrix->setItemDelegate(new LinkDelegate(m_context.theme, m_matrix));
    m_matrix->setSelectionMode(QAbstractItemView::SingleSelection);
    m_matrix->setShowGrid(false);
    m_matrix->setTabKeyNavigation(false);
    m_matrix->setCornerButtonEnabled(false);
    for (QHeaderView* header : {m_matrix->horizontalHeader(), m_matrix->verticalHeader()}) {
        header->setSectionsClickable(false);
        header->setHighlightSections(false);
    }
    m_matrix->horizontalHeader()->setMinimumSectionSize(LinkDelegate::leastCell.width());
    m_matrix->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_matrix->verticalHeader()->setDefaultSectionSize(LinkDelegate::leastCell.height());
    m_card = new LinkCard(part);
    connect(m_matrix->selectionModel(), &QItemSelectionModel::currentChanged, this, &FaultsPage::showLink);
    connect(m_matrix, &QTableView::activated, m_card, [this] { m_card->setFocus(); });
    connect(m_card, &LinkCard::changeAsked, this, &FaultsPage::changeLink);
    QVBoxLayout* layout = bareColumn(part, 8);
    QLabel* legend = makeParagraph(tr("Round trips in milliseconds. Rows send, columns receive."),
                                   QStringLiteral("secondary"), part);
    layout->addWidget(legend);
    layout->addWidget(m_matrix);
    layout->addWidget(m_card);
    forwardFocus(this, m_matrix);
    return part;
}

QWidget* FaultsPage::buildBroken()
{
    auto* part = new QWidget(this);
    m_brokenPart = part;
    m_healAll = makeButton(tr("Heal all"), part, "healAll");
    m_healAll->setProperty("kind", QStringLiteral("primary"));
    m_healAll->setToolTip(tr("Heals everything in this list (Ctrl+H)"));
    connect(m_healAll, &QPushButton::clicked, this, &FaultsPage::healAll);
    m_count = makeParagraph({}, QStringLiteral("secondary"), part, "brokenCount");
    auto* delegate = new FaultDelegate(m_context.theme, part);
    m_broken = new QListView(part);
    m_broken->setObjectName(QStringLiteral("brokenList"));
    m_broken->setAccessibleName(tr("What is broken now; Return heals it"));
    m_broken->setModel(m_faults);
    m_broken->setItemDelegate(delegate);
    m_broken->setUniformItemSizes(true);
    m_broken->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_broken->setMinimumHeight(shownFaultRows * delegate->sizeHint({}, {}).height());
    connect(delegate, &FaultDelegate::healAsked, this, &FaultsPage::healRow);
    // Not activated(): on some desktops a single click activates a row.
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Delete})
        new QShortcut(
            key, m_broken, this, [this] { healRow(m_broken->currentIndex().row()); }, Qt::WidgetShortcut);
    auto* first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(makeLabel(tr("Broken on purpose"), QStringLiteral("strong"), part));
    first->addWidget(m_count, 1);
    first->addWidget(m_healAll);
    QVBoxLayout* layout = bareColumn(part, 4);
    layout->addLayout(first);
    layout->addWidget(m_broken, 1);
    return part;
}

QWidget* FaultsPage::buildBreakers()
{
    m_breakers = new QWidget(this);
    const auto askFirst = std::bind_front(&FaultsPage::breakAfterAsking, this);
    m_scenarios = new ScenarioBox(m_context, m_watch, askFirst, m_breakers);
    new FinalHealing(m_context, m_scenarios);
    connect(m_scenarios, &ScenarioBox::finished, this, &FaultsPage::showNow);
    QVBoxLayout* layout = bareColumn(m_breakers, 4);
    layout->addWidget(new NodeFaultButtons(m_context.session, askFirst, m_breakers));
    layout->addWidget(m_scenarios);
    return m_breakers;
}

void FaultsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_watch.setOn(true);
    showNow();
}

void FaultsPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_watch.setOn(false);
}

void FaultsPage::showNow()
{
    const QList<Fault> faults = m_watch.board().summary() + m_watch.kills();
    setBadge(faults.isEmpty() ? PageBadge{} : PageBadge{tr("%1 on").arg(faults.size()), Health::Warning});
    m_faults->setFaults(faults, QDateTime::currentMSecsSinceEpoch());
    if (!isVisible())
        return;
    m_why->setText(
        m_watch.anyMemberHas(Injection::Forbidden)
            ? tr("Only an admin may see and inject faults.\n\nSign in as an admin of this cluster, "
                 "or create a local cluster to try faults.")
        : m_watch.anyMemberHas(Injection::Disabled) && m_context.session.source().isOnServers()
            ? tr("These nodes run without fault injection, so their links, disks and clocks cannot be broken "
                 "on "
                 "purpose. You can still kill, stop and pause them.")
        : m_watch.anyMemberHas(Injection::Disabled)
            ? tr("The nodes of this cluster cannot be broken on purpose, because they run without "
                 "fault injection.\n\nTo try faults, create a local cluster: its nodes have it. "
                 "Nodes on servers have it if they are started with\n"
                 "ringnode --enable-fault-injection")
            : tr("No node has answered yet."));
    const bool canBreak = m_watch.anyMemberHas(Injection::Enabled);
    m_whyPart->setHidden(canBreak);
    for (QWidget* part : std::initializer_list<QWidget*>{m_card, m_breakers, m_brokenPart})
        part->setVisible(canBreak);
    m_healAll->setEnabled(!faults.isEmpty());
    m_count->setText(faults.isEmpty() ? tr("Nothing") : counted(faults.size(), tr("fault"), tr("faults")));
    m_links->follow(m_watch, m_context.session.facts().hues);
    // Only as high as its rows, so that the selected link is explained directly below them.
    const int rows = std::min(m_links->rowCount(), mostMatrixRows);
    const QScrollBar* bar = m_matrix->horizontalScrollBar();
    m_matrix->setFixedHeight(m_matrix->horizontalHeader()->sizeHint().height() +
                             rows * LinkDelegate::leastCell.height() +
                             (bar->maximum() > 0 ? bar->sizeHint().height() : 0) + 2);
    showLink();
}

void FaultsPage::showLink()
{
    const QModelIndex chosen = m_matrix->currentIndex();
    const LinkCell* cell = m_links->cell(chosen);
    if (cell == nullptr)
        return m_card->setLink({});
    const QString from = m_links->member(chosen.row());
    const QString to = m_links->member(chosen.column());
    m_card->setLink(
        {from, to, m_watch.board().link(from, to), m_watch.board().link(to, from), cell->errorWords()});
}

void FaultsPage::changeLink(const ChosenLink& wanted)
{
    const FaultBoard& board = m_watch.board();
    const auto change = [this, wanted] {
        m_watch.send(m_watch.board().toSet(wanted.from, wanted.to, wanted.there, wanted.back));
    };
    if (!wanted.there.isWorseThan(board.link(wanted.from, wanted.to)) &&
        !wanted.back.isWorseThan(board.link(wanted.to, wanted.from)))
        return change();
    breakAfterAsking(tr("Break the link between %1 and %2?").arg(wanted.from, wanted.to), change);
}

void FaultsPage::breakAfterAsking(const QString& what, const std::function<void()>& act)
{
    const ClusterMark mark = m_context.session.mark();
    if (!mark.production)
        return act();
    DangerPrompt::ask({what,
                       tr("%1 is marked as production. Clients may notice slow or failed requests until you "
                          "heal it. No acknowledged write is lost.")
                           .arg(mark.name),
                       tr("Break it")},
                      mark, this, act);
}

void FaultsPage::healRow(int row)
{
    if (row < 0 || row >= m_faults->rowCount())
        return;
    m_watch.heal(m_faults->fault(row));
}

void FaultsPage::healAll()
{
    if (!m_scenarios->isPlaying()) { // a scenario starts the nodes that it has killed
        for (const Fault& kill : QList(m_watch.kills()))
            m_watch.heal(kill);
    }
    m_scenarios->stop();
    m_watch.healAll();
}

} // namespace ringmaster
