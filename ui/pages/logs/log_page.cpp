// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/logs/log_page.h"

#include "ui/flows/logs/log_delegate.h"
#include "ui/flows/logs/log_feed.h"
#include "ui/pages/logs/log_fields.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds readEvery{500};
constexpr int wholeLineHeight = 64;
constexpr qsizetype mostLogProblems = 3;

} // namespace

PageSpec logPage()
{
    return {
        .id = QStringLiteral("logs"),
        .name = LogPage::tr("Logs"),
        .shortcut = QKeySequence(LogPage::tr("Ctrl+9")),
        .width = PageWidth::Whole,
        .make = [](const PageContext& context, QWidget* parent) { return new LogPage(context, parent); },
    };
}

LogPage::LogPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_feed(new LogFeed(context.session.source(), this))
    , m_model(new LogModel(this))
    , m_delegate(new LogDelegate(context.session, context.theme, this))
    , m_subtitle(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_toEnd(new QPushButton(tr("Go to the end"), this))
    , m_fields(new LogFields(this))
    , m_problem(makeLabel({}, QStringLiteral("bad"), this))
    , m_list(new QListView(this))
    , m_line(new QPlainTextEdit(this))
{
    build();
    buildList();
    keepEndInSight();
    addActions(m_fields->searchActions());
    connect(m_fields, &LogFields::changed, this, &LogPage::applyFields);
    connect(m_fields, &LogFields::nextAsked, this, &LogPage::findNext);
    connect(m_feed, &LogFeed::received, this, [this](const QList<LogRecord>& records) {
        m_model->add(records);
        showCount();
    });
    m_timer.setInterval(readEvery);
    connect(&m_timer, &QTimer::timeout, this, &LogPage::readNewLines);
}

void LogPage::build()
{
    m_line->setObjectName(QStringLiteral("logLine"));
    m_line->setAccessibleName(tr("The selected line"));
    m_line->setReadOnly(true);
    m_line->setTabChangesFocus(true);
    m_line->setFixedHeight(wholeLineHeight);
    m_line->hide();
    m_problem->setObjectName(QStringLiteral("logProblem"));
    m_problem->setWordWrap(true);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 12);
    layout->setSpacing(8);
    layout->addLayout(buildTitle());
    layout->addWidget(m_fields);
    layout->addWidget(m_problem);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_line);
    forwardFocus(this, m_list);
}

QLayout* LogPage::buildTitle()
{
    m_toEnd->setProperty("kind", QStringLiteral("link"));
    m_toEnd->hide();
    connect(m_toEnd, &QPushButton::clicked, m_list, &QListView::scrollToBottom);
    auto* title = new QHBoxLayout;
    title->setSpacing(12);
    title->addWidget(m_subtitle, 1);
    title->addWidget(m_toEnd);
    return title;
}

void LogPage::buildList()
{
    m_list->setObjectName(QStringLiteral("logList"));
    m_list->setAccessibleName(tr("Log"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(m_delegate);
    m_list->setUniformItemSizes(true);
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this, &LogPage::showLine);
    auto* copy = new QAction(tr("Copy the selected lines"), this);
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    connect(copy, &QAction::triggered, this, &LogPage::copyLines);
    m_list->addAction(copy);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
}

void LogPage::keepEndInSight()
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

void LogPage::followNodes()
{
    const QList<NodeRow>& nodes = m_context.session.facts().nodes;
    for (const NodeRow& node : nodes) {
        if (!m_fields->hasNode(node.name))
            m_fields->addNode(node.name);
    }
    m_feed->ask(nodes);
}

QStringList LogPage::problems() const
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

void LogPage::showProblems()
{
    QStringList lines = problems();
    if (const qsizetype more = lines.size() - mostLogProblems; more > 1) {
        lines.resize(mostLogProblems);
        lines.append(tr("%1 more nodes have a problem. Choose a node to see which.").arg(grouped(more)));
    }
    m_problem->setText(lines.join(QLatin1Char('\n')));
    m_problem->setVisible(!lines.isEmpty());
}

void LogPage::showSubject(const QString& node)
{
    m_fields->setNode(node);
}

void LogPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    readNewLines();
    m_timer.start();
}

void LogPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_timer.stop();
}

void LogPage::readNewLines()
{
    followNodes();
    showCount();
    showProblems();
}

// Keeps the selected line in sight: a filter finds a line, and without the filter its surroundings are seen.
void LogPage::applyFields()
{
    m_delegate->setMarked(m_fields->searched());
    m_list->viewport()->update();
    if (m_fields->filter() == m_model->filter())
        return;
    const QModelIndex current = m_list->currentIndex();
    const int before = current.isValid() ? current.row() : -1;
    const auto record = current.data(LogModel::RecordRole).value<LogRecord>();
    m_model->setFilter(m_fields->filter());
    if (const int row = before < 0 ? -1 : m_model->rowOf(record); row >= 0) {
        m_list->setCurrentIndex(m_model->index(row));
        m_list->scrollTo(m_model->index(row), QAbstractItemView::PositionAtCenter);
    }
    showLine();
    showCount();
    showProblems();
}

void LogPage::findNext(LogModel::Direction direction)
{
    const QString text = m_fields->searched();
    const QModelIndex current = m_list->currentIndex();
    const int row = m_model->find(text, current.isValid() ? current.row() : m_model->rowCount(), direction);
    if (row >= 0)
        m_list->setCurrentIndex(m_model->index(row));
    else
        m_context.say(text.isEmpty() ? tr("Type what to find first.") : tr("No line contains this text."));
}

void LogPage::showCount()
{
    const qsizetype all = m_model->lineCount();
    const QString lines = counted(all, tr("line"), tr("lines"));
    if (!m_feed->refusal().isEmpty())
        m_subtitle->setWhole(tr("You may not read the logs."));
    else if (all == 0)
        m_subtitle->setWhole(tr("No node has written anything yet."));
    else if (m_model->rowCount() == all)
        m_subtitle->setWhole(tr("The last %1").arg(lines));
    else
        m_subtitle->setWhole(tr("%1 of the last %2").arg(grouped(m_model->rowCount()), lines));
}

void LogPage::showLine()
{
    const QModelIndex current = m_list->currentIndex();
    m_line->setVisible(current.isValid());
    const QString text = current.data().toString();
    if (text != m_line->toPlainText())
        m_line->setPlainText(text);
}

void LogPage::copyLines()
{
    QModelIndexList selected = m_list->selectionModel()->selectedIndexes();
    std::sort(selected.begin(), selected.end());
    QString lines;
    for (const QModelIndex& index : std::as_const(selected))
        lines += m_model->lineAt(index.row()) + QLatin1Char('\n');
    QGuiApplication::clipboard()->setText(lines);
}

} // namespace ringmaster
