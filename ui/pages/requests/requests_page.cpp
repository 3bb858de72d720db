// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/requests/requests_page.h"

#include "nodecore/client/timeline/shiviz_log.h"
#include "nodecore/io/files/durable_file.h"
#include "ui/pages/requests/redecide_card.h"
#include "ui/session/failed_traces.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/sort_header.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QAction>
#include <QButtonGroup>
#include <QFileDialog>
#include <QHeaderView>
#include <QJsonDocument>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QTableView>

namespace ringmaster {

namespace {

constexpr int requestRowHeight = 25;
constexpr std::chrono::milliseconds lookAgainAfter{500};

} // namespace

PageSpec requestsPage()
{
    return {
        .id = QStringLiteral("requests"),
        .name = RequestsPage::tr("Requests"),
        .shortcut = QKeySequence(RequestsPage::tr("Ctrl+4")),
        .width = PageWidth::Whole,
        .make = makePage<RequestsPage>,
    };
}

RequestsPage::RequestsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_log(context.session)
    , m_model(new RequestTableModel(this))
{
    m_again.setSingleShot(true);
    m_again.setInterval(lookAgainAfter);
    build();
    connectParts();
    showFacts();
    showRows();
    showTimeline();
}

void RequestsPage::build()
{
    auto* parts = new QSplitter(Qt::Vertical, this);
    parts->addWidget(buildTable());
    parts->addWidget(buildDetail());
    parts->setStretchFactor(0, 2);
    parts->setStretchFactor(1, 3);
    parts->setHandleWidth(1);
    parts->setChildrenCollapsible(false);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 0);
    layout->setSpacing(8);
    layout->addWidget(buildHead());
    layout->addWidget(parts, 1);
    forwardFocus(this, m_table);
}

QWidget* RequestsPage::buildHead()
{
    auto* head = new QWidget(this);
    m_subtitle = makeLabel({}, QStringLiteral("secondary"), head, "requestsSubtitle");
    m_key = new QLineEdit(head);
    m_key->setObjectName(QStringLiteral("requestKey"));
    m_key->setPlaceholderText(tr("Part of a key…"));
    m_key->setAccessibleName(tr("Part of the key"));
    m_key->setClearButtonEnabled(true);
    m_node = new QPushButton(tr("Any node"), head);
    m_node->setAccessibleName(tr("Node"));
    m_node->setProperty("kind", QStringLiteral("small"));
    m_node->setMenu(new QMenu(m_node));
    m_node->menu()->addAction(tr("Any node"), this, [this] { showNode({}); });
    m_pause = makeButton(tr("Pause"), head, "pauseRequests");
    m_pause->setCheckable(true);
    m_pause->setProperty("kind", QStringLiteral("small"));
    auto* fields = new QHBoxLayout;
    fields->setSpacing(6);
    fields->addWidget(m_key, 1);
    auto* kinds = new QButtonGroup(this);
    const QStringList names{tr("All"), tr("Slow"), tr("Failed")};
    for (int which = 0; which < names.size(); ++which) {
        auto* button = new QPushButton(names.at(which), head);
        button->setCheckable(true);
        button->setChecked(which == 0);
        button->setProperty("kind", QStringLiteral("choice"));
        kinds->addButton(button, which);
        fields->addWidget(button);
    }
    connect(kinds, &QButtonGroup::idClicked, this, [this](int which) {
        m_filter.which = RequestFilter::Which(which);
        showRows();
    });
    fields->addWidget(buildKindChoice(head));
    fields->addWidget(m_node);
    fields->addWidget(m_pause);
    for (int at = 1; at < fields->count(); ++at)
        setTabOrder(fields->itemAt(at - 1)->widget(), fields->itemAt(at)->widget());
    QVBoxLayout* layout = bareColumn(head);
    layout->addWidget(m_subtitle);
    layout->addLayout(fields);
    return head;
}

QWidget* RequestsPage::buildKindChoice(QWidget* head)
{
    QPushButton* button = makeButton(tr("Any kind"), head, "requestKind");
    button->setProperty("kind", QStringLiteral("small"));
    button->setMenu(new QMenu(button));
    const auto offer = [&](const QString& text, std::optional<RequestTrace::Kind> kind) {
        button->menu()->addAction(text, this, [this, button, text, kind] {
            button->setText(text);
            m_filter.kind = kind;
            showRows();
        });
    };
    offer(button->text(), std::nullopt);
    offer(tr("Reads"), RequestTrace::Kind::Get);
    offer(tr("Writes"), RequestTrace::Kind::Put);
    offer(tr("Deletes"), RequestTrace::Kind::Delete);
    return button;
}

QWidget* RequestsPage::buildTable()
{
    m_table = new QTableView(this);
    m_header = new SortHeader(m_context.theme, m_table);
    m_table->setObjectName(QStringLiteral("requestTable"));
    m_table->setAccessibleName(tr("Requests"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new RequestDelegate(*m_model, m_context.session, m_context.theme, m_table));
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setShowGrid(false);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->setMinimumHeight(4 * requestRowHeight);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->verticalHeader()->setDefaultSectionSize(requestRowHeight);
    m_table->horizontalHeader()->setStretchLastSection(true);
    const QList<int> widths{104, 64, 180, 84, 64, 76, 100};
    for (int column = 0; column < widths.size(); ++column)
        m_table->setColumnWidth(column, widths.at(column));
    m_noRows = makeParagraph({}, QStringLiteral("secondary"), m_table->viewport());
    m_noRows->setAlignment(Qt::AlignCenter);
    (new QVBoxLayout(m_table->viewport()))->addWidget(m_noRows);
    return m_table;
}

QWidget* RequestsPage::buildDetail()
{
    m_detail = new QWidget(this);
    m_title = makeParagraph({}, QStringLiteral("strong"), m_detail, "requestTitle");
    m_moment = makeParagraph({}, QStringLiteral("body"), m_detail, "requestMoment");
    m_view = new TimelineView(m_context.theme, m_detail);
    m_redecide = new RedecideCard(m_detail);
    auto* exporting = new QPushButton(tr("Export…"), m_detail);
    exporting->setProperty("kind", QStringLiteral("small"));
    auto* act = new QAction(tr("Export the request's trace…"), this);
    addAction(act);
    connect(act, &QAction::triggered, this, &RequestsPage::askExport);
    connect(exporting, &QPushButton::clicked, act, &QAction::trigger);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(exporting);
    auto* layout = new QVBoxLayout(m_detail);
    layout->setContentsMargins(0, 10, 0, 12);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(m_view);
    layout->addWidget(m_moment);
    layout->addWidget(m_redecide);
    layout->addStretch(1);
    auto* scroll = new QScrollArea(this);
    m_lower = scroll;
    scroll->setAccessibleName(tr("The chosen request"));
    scroll->setWidget(m_detail);
    scroll->setWidgetResizable(true);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    return scroll;
}

void RequestsPage::connectParts()
{
    connect(&m_log, &RequestLog::changed, this, &RequestsPage::showRows);
    connect(m_header, &QHeaderView::sortIndicatorChanged, this, [this] {
        showRows();
        m_table->scrollToTop();
    });
    connect(m_key, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_filter.key = text.toUtf8();
        showRows();
    });
    connect(m_pause, &QPushButton::toggled, this, [this](bool isPaused) {
        m_isPaused = isPaused;
        m_pause->setText(isPaused ? tr("Go on") : tr("Pause"));
        m_log.setLive(!isPaused && isVisible());
        showRows();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                if (current.isValid() && m_model->rows().at(current.row()).id != m_id)
                    lookUp(m_model->rows().at(current.row()).id);
            });
    connect(m_view, &TimelineView::momentChanged, this, &RequestsPage::showMoment);
    connect(&m_again, &QTimer::timeout, this, [this] { lookUp(m_id); });
    connect(&m_context.session, &Session::factsChanged, this, &RequestsPage::showFacts);
}

void RequestsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_log.setLive(!m_isPaused);
}

void RequestsPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_log.setLive(false);
    m_again.stop();
}

void RequestsPage::showSubject(const QString& subject)
{
    lookUp(subject);
}

void RequestsPage::showFacts()
{
    const ClusterSnapshot& snapshot = m_context.session.facts().snapshot;
    double perSecond = 0;
    for (const MemberSnapshot& member : snapshot.members) {
        perSecond += member.requestsPerSecond;
        if (hasLeftRing(member) || m_nodes.contains(member.name))
            continue;
        m_nodes.insert(member.name);
        m_node->menu()->addAction(member.name, this, [this, name = member.name] { showNode(name); });
    }
    setBadge({perSecond > 0 ? tr("%1/s").arg(rateWords(perSecond)) : QString()});
}

void RequestsPage::showNode(const QString& name)
{
    m_filter.node = name;
    m_node->setText(name.isEmpty() ? tr("Any node") : name);
    showRows();
}

void RequestsPage::showRows()
{
    const int column = std::max(0, m_table->currentIndex().column());
    m_model->setRows(m_log.rows(), m_filter, m_header->order());
    if (!m_table->currentIndex().isValid()) {                 // the model began anew
        m_table->setAutoScroll(m_header->order().column < 0); // a sorted model begins anew in each round
        m_table->setCurrentIndex(m_model->index(m_model->rowOf(m_id), column));
        m_table->setAutoScroll(true);
    }
    const qsizetype shown = m_model->rows().size();
    const qsizetype all = m_log.rows().size();
    m_noRows->setVisible(shown == 0);
    m_noRows->setText(all == 0 ? tr("Each read and write appears here, with the replicas that answered it. "
                                    "Write a key on the page Live to see one.")
                               : tr("No recent request passes these filters."));
    const QString live = m_isPaused ? tr("paused") : tr("live");
    m_subtitle->setText(all == 0 ? tr("%1 · no client has asked for anything lately").arg(live)
                                 : tr("%1 · %2 of the last %3").arg(live, grouped(shown), grouped(all)));
}

void RequestsPage::lookUp(const QString& id)
{
    if (id.isEmpty())
        return;
    const bool isOther = id != m_id;
    m_id = id;
    m_asking = std::make_unique<QObject>();
    m_awaited = 0;
    auto copies = std::make_shared<QList<ClientTrace>>();
    for (const MemberSnapshot& member : m_context.session.facts().snapshot.members) {
        if (!member.reachable)
            continue;
        ++m_awaited;
        m_context.session.source()
            .clientOf(member.name)
            .trace(id, m_asking.get(), [this, copies](const ClientResult<ClientTrace>& trace) {
                --m_awaited;
                if (trace) {
                    copies->removeIf([&](const ClientTrace& kept) { return kept.node == trace->node; });
                    copies->append(*trace);
                    take(*copies);
                } else if (!m_timeline) {
                    showTimeline();
                }
            });
    }
    const QList<ClientTrace>& failed = FailedTraces::of(m_context.session).all();
    if (const auto kept = std::ranges::find(failed, id, &ClientTrace::id); kept != failed.end())
        copies->append(*kept);
    if (!isOther)
        return;
    m_timeline = copies->isEmpty() ? std::nullopt : std::optional(timelineOf(*copies));
    showTimeline();
}

void RequestsPage::take(const QList<ClientTrace>& copies)
{
    m_timeline = timelineOf(copies);
    showTimeline();
    if (!isComplete(*m_timeline) && isVisible())
        m_again.start();
}

void RequestsPage::showTimeline()
{
    const ClusterFacts& facts = m_context.session.facts();
    m_view->setTimeline(m_timeline, facts);
    m_lower->setVisible(!m_id.isEmpty());
    m_view->setVisible(m_timeline.has_value());
    m_redecide->setVisible(m_timeline.has_value());
    m_redecide->setTimeline(m_timeline, {facts.availability.membersTotal, facts.snapshot.replicas});
    if (!m_timeline) {
        m_title->setText(m_id.isEmpty() ? tr("Choose a request to see how it reached its quorum.")
                         : m_awaited > 0
                             ? tr("Looking for the request's trace…")
                             : tr("No node that can be reached has this request's trace any more."));
        m_moment->clear();
        return;
    }
    const ClientTrace& request = m_timeline->request;
    const QString through =
        m_timeline->coordinator == request.node
            ? tr("through %1").arg(request.node)
            : tr("through %1, which forwarded it to %2").arg(request.node, m_timeline->coordinator);
    m_title->setText(
        tr("%1 %2, %3%4")
            .arg(request.op.text().toUpper(), visibleBytes(request.key), through,
                 request.error.isEmpty() ? QString() : tr(". The client was told: %1").arg(request.error)));
    showMoment();
}

void RequestsPage::showMoment()
{
    if (m_timeline)
        m_moment->setText(tr("At %1: %2  ← and → step through it.")
                              .arg(latencyWords(m_view->moment()), m_view->stateAt(m_view->moment())));
}

void RequestsPage::askExport()
{
    if (!m_timeline)
        return m_context.say(tr("Choose a request first."));
    auto* dialog = new QFileDialog(window(), tr("Export the request's trace"), {},
                                   tr("JSON (*.json);;Log for ShiViz (*.log)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("json"));
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.contains(QLatin1String("*.log")) ? QStringLiteral("log")
                                                                         : QStringLiteral("json"));
    });
    connect(dialog, &QFileDialog::fileSelected, this, &RequestsPage::exportTo);
    dialog->open();
}

void RequestsPage::exportTo(const QString& path)
{
    const QByteArray bytes = path.endsWith(QLatin1String(".json"), Qt::CaseInsensitive)
                                 ? QJsonDocument(timelineJson(*m_timeline)).toJson()
                                 : shivizLog(*m_timeline);
    const Result<void> written = writeDurably(path, bytes, Readers::OwnerOnly);
    m_context.say(written ? tr("Saved to %1.").arg(path) : written.error().message);
}

} // namespace ringmaster
