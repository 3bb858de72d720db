// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/timeline/timeline_page.h"

#include "ui/flows/logs/log_delegate.h"
#include "ui/flows/logs/log_feed.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds readEvery{500};
constexpr int wholeLineHeight = 64;
constexpr qsizetype mostLogProblems = 3;

} // namespace

PageSpec timelinePage()
{
    return {
        .id = u"events"_s,
        .name = TimelinePage::tr("Timeline"),
        .shortcut = QKeySequence(TimelinePage::tr("Ctrl+5")),
        .width = PageWidth::Whole,
        .make = makePage<TimelinePage>,
        .parts = {{u"logs"_s, TimelinePage::tr("Timeline with all logs"),
                   QKeySequence(TimelinePage::tr("Ctrl+9"))}},
    };
}

TimelinePage::TimelinePage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_feed(new LogFeed(context.session.source(), this))
    , m_model(new LogModel(this))
    , m_events(*m_model)
    , m_delegate(new LogDelegate(context.session, context.theme, this))
    , m_find(new QLineEdit(this))
    , m_levels(new QButtonGroup(this))
    , m_node(makeButton(tr("All nodes"), this, "logNode"))
    , m_toEnd(makeLink(tr("Go to the end"), this))
    , m_problem(makeParagraph({}, u"warning"_s, this, "logProblem"))
    , m_list(new QListView(this))
    , m_line(new QPlainTextEdit(this))
{
    build();
    buildList();
    addCommands();
    keepEndInSight();
    applyFields();
    const auto takeFacts = [this] {
        m_events.takeFacts(m_context.session.facts(), QDateTime::currentMSecsSinceEpoch());
    };
    connect(&context.session, &Session::factsChanged, this, takeFacts);
    takeFacts();
    connect(&context.session.source(), &ClusterSource::eventReceived, this,
            [this](const QJsonObject& message) {
                m_events.takeMessage(message, QDateTime::currentMSecsSinceEpoch());
            });
    connect(m_feed, &LogFeed::received, m_model, &LogModel::add);
    m_timer.setInterval(readEvery);
    connect(&m_timer, &QTimer::timeout, this, &TimelinePage::readNewLines);
}

void TimelinePage::build()
{
    m_line->setObjectName(u"logLine"_s);
    m_line->setAccessibleName(tr("The selected line"));
    m_line->setReadOnly(true);
    m_line->setTabChangesFocus(true);
    m_line->setFixedHeight(wholeLineHeight);
    m_line->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 16, 12);
    layout->setSpacing(8);
    layout->addLayout(buildFields());
    layout->addWidget(m_problem);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_toEnd, 0, Qt::AlignRight);
    layout->addWidget(m_line);
    forwardFocus(this, m_list);
}

QLayout* TimelinePage::buildFields()
{
    auto* fields = new QHBoxLayout;
    fields->setSpacing(4);
    m_find->setObjectName(u"logFind"_s);
    m_find->setPlaceholderText(tr("Find…"));
    m_find->setAccessibleName(tr("Find in the timeline"));
    m_find->setClearButtonEnabled(true);
    connect(m_find, &QLineEdit::textChanged, this, &TimelinePage::applyFields);
    fields->addWidget(m_find, 1);
    for (const auto& [name, least] :
         {std::pair(tr("Events"), Severity::Error), std::pair(tr("With warnings"), Severity::Warning),
          std::pair(tr("With all logs"), Severity::Debug)}) {
        auto* button = new QPushButton(name, this);
        button->setObjectName(u"logLevel%1"_s.arg(static_cast<int>(least)));
        button->setCheckable(true);
        button->setChecked(least == Severity::Error);
        button->setProperty("kind", u"choice"_s);
        m_levels->addButton(button, static_cast<int>(least));
        fields->addWidget(button);
    }
    connect(m_levels, &QButtonGroup::idClicked, this, &TimelinePage::applyFields);
    m_node->setAccessibleName(tr("Show the lines of one node"));
    m_node->setProperty("kind", u"small"_s);
    auto* nodes = new QMenu(m_node);
    m_node->setMenu(nodes);
    connect(nodes, &QMenu::aboutToShow, this, [this, nodes] {
        nodes->clear();
        nodes->addAction(tr("All nodes"), this, [this] { showSubject({}); });
        for (const NodeRow& node : m_context.session.facts().nodes)
            nodes->addAction(node.name, this, [this, name = node.name] { showSubject(name); });
    });
    fields->addWidget(m_node);
    return fields;
}

void TimelinePage::buildList()
{
    m_list->setObjectName(u"logList"_s);
    m_list->setAccessibleName(tr("Timeline"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(m_delegate);
    m_list->setUniformItemSizes(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &TimelinePage::showLine);
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TimelinePage::showLine);
    connect(m_list, &QListView::activated, this, &TimelinePage::goToSubject);
    m_toEnd->hide();
    connect(m_toEnd, &QPushButton::clicked, m_list, &QListView::scrollToBottom);
}

void TimelinePage::addCommands()
{
    addAction(tr("Find in the timeline"), QKeySequence(tr("Ctrl+F")), this, [this] {
        m_find->setFocus(Qt::ShortcutFocusReason);
    })->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_list->addAction(tr("Copy the selected lines"), QKeySequence::Copy, this, &TimelinePage::copyLines);
    const auto showKey = [this] {
        if (const Result<Key> key = Key::fromBytes(currentRecord().event.value_or(LogEvent()).key.toUtf8()))
            showOnLive(*key);
        else
            m_context.say(tr("Choose an event that names a key."));
    };
    m_list->addAction(tr("Show the event's key"), QKeySequence(tr("Shift+Return")), this, showKey)
        ->setObjectName(u"showEventKey"_s);
    for (QAction* action : m_list->actions())
        action->setShortcutContext(Qt::WidgetShortcut);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
}

void TimelinePage::keepEndInSight()
{
    QScrollBar* bar = m_list->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this, [this, bar](int value) {
        m_follows = value == bar->maximum();
        m_toEnd->setVisible(!m_follows);
    });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int last) {
        if (m_follows)
            bar->setValue(last);
    });
}

QStringList TimelinePage::problems() const
{
    if (const QString refusal = m_feed->refusal(); !refusal.isEmpty())
        return {refusal};
    const QString& chosen = m_model->filter().node;
    QStringList found;
    for (const NodeRow& node : m_context.session.facts().nodes) {
        if (!chosen.isEmpty() && chosen != node.name)
            continue;
        if (const QString problem = m_feed->problemOf(node); !problem.isEmpty())
            found.append(problem);
    }
    return found;
}

void TimelinePage::showProblems()
{
    QStringList lines = m_model->filter().least == Severity::Error ? QStringList() : problems();
    if (m_model->rowCount() == 0 && lines.isEmpty())
        lines.append(tr("No line matches."));
    if (const qsizetype more = lines.size() - mostLogProblems; more > 1) {
        lines.resize(mostLogProblems);
        lines.append(tr("%1 more nodes have a problem. Choose a node to see which.").arg(grouped(more)));
    }
    m_problem->setText(lines.join(QLatin1Char('\n')));
    m_problem->setVisible(!lines.isEmpty());
}

void TimelinePage::showPart(const QString& /*id*/)
{
    m_levels->button(static_cast<int>(Severity::Debug))->click();
}

void TimelinePage::showSubject(const QString& node)
{
    // --screenshot events selects a key, which must not hide all lines.
    m_chosenNode = m_context.session.facts().node(node) != nullptr ? node : QString();
    m_node->setText(m_chosenNode.isEmpty() ? tr("All nodes") : node);
    applyFields();
}

void TimelinePage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    readNewLines();
    m_timer.start();
}

void TimelinePage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_timer.stop();
}

LogRecord TimelinePage::currentRecord() const
{
    return m_list->currentIndex().data(LogModel::RecordRole).value<LogRecord>();
}

void TimelinePage::readNewLines()
{
    m_feed->ask(m_context.session.facts().nodes);
    showProblems();
}

// Keeps the selected line in sight: a filter finds a line, and without the filter its surroundings are seen.
void TimelinePage::applyFields()
{
    const LogRecord record = m_list->selectionModel()->hasSelection() ? currentRecord() : LogRecord();
    m_delegate->setMarked(m_find->text());
    m_model->setFilter({.least = static_cast<Severity>(m_levels->checkedId()),
                        .node = m_chosenNode,
                        .text = m_find->text()});
    if (const int row = m_model->rowOf(record); row >= 0) {
        m_list->setCurrentIndex(m_model->index(row));
        m_list->scrollTo(m_model->index(row), QAbstractItemView::PositionAtCenter);
    }
    showLine();
    showProblems();
}

void TimelinePage::goToSubject()
{
    const LogRecord record = currentRecord();
    if (record.event && !record.event->trace.isEmpty())
        m_context.openPage(u"requests"_s, record.event->trace);
    else if (!record.node.isEmpty())
        showOnLive(SelectedNode{record.node});
}

void TimelinePage::showOnLive(const Selection& selection)
{
    m_context.openPage(u"live"_s, {});
    m_context.session.select(selection);
}

void TimelinePage::showLine()
{
    const QModelIndex current = m_list->currentIndex();
    m_line->setVisible(m_list->selectionModel()->hasSelection());
    const QString text = current.data().toString();
    if (text != m_line->toPlainText())
        m_line->setPlainText(text);
}

void TimelinePage::copyLines()
{
    QModelIndexList selected = m_list->selectionModel()->selectedIndexes();
    std::sort(selected.begin(), selected.end());
    QString lines;
    for (const QModelIndex& index : std::as_const(selected))
        lines += m_model->lineAt(index.row()) + QLatin1Char('\n');
    QGuiApplication::clipboard()->setText(lines);
}

} // namespace ringmaster
