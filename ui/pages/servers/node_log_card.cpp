// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/node_log_card.h"

#include "ui/flows/logs/log_delegate.h"
#include "ui/flows/logs/log_feed.h"
#include "ui/flows/logs/log_model.h"
#include "ui/flows/servers/long_text.h"
#include "ui/session/access/permissions.h"
#include "ui/session/remedy.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QScrollBar>

namespace ringmaster {

using namespace Qt::StringLiterals;

NodeLogCard::NodeLogCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Log"), parent)
    , m_context(context)
    , m_feed(new LogFeed(context.session.source(), this))
    , m_lines(new LogModel(this))
    , m_advice(new LongText("serverAdvice", 68, this))
    , m_remedy(makeButton({}, this, "serverRemedy"))
    , m_list(new QListView(this))
{
    m_list->setObjectName(u"serverLog"_s);
    m_list->setAccessibleName(tr("Log of the selected node"));
    m_list->setModel(m_lines);
    m_list->setItemDelegate(new LogDelegate(context.session, context.theme, m_list));
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setMinimumHeight(40);
    m_list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_remedy->setProperty("kind", u"primary"_s);
    QPushButton* all = makeButton(tr("Search…"), this, "searchServerLog");
    all->setProperty("kind", u"link"_s);
    addToHead(m_remedy);
    addToHead(all);
    body()->addWidget(m_advice);
    body()->addWidget(m_list, 1);
    QScrollBar* bar = m_list->verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_showsEnd = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int last) {
        if (m_showsEnd)
            bar->setValue(last);
    });
    connect(all, &QPushButton::clicked, this,
            [this] { m_context.openPage(u"logs"_s, m_lines->filter().node); });
    connect(m_remedy, &QPushButton::clicked, this, [this] { m_context.applyRemedy(m_lines->filter().node); });
    connect(m_feed, &LogFeed::received, m_lines, &LogModel::add);
    connect(&context.session, &Session::selectionChanged, this, &NodeLogCard::follow);
    connect(&m_timer, &QTimer::timeout, this, &NodeLogCard::follow);
}

void NodeLogCard::showEvent(QShowEvent* event)
{
    TitledCard::showEvent(event);
    m_timer.start(std::chrono::milliseconds(500));
    follow();
}

void NodeLogCard::hideEvent(QHideEvent* event)
{
    TitledCard::hideEvent(event);
    m_timer.stop();
}

const NodeRow* NodeLogCard::node() const
{
    const ClusterFacts& facts = m_context.session.facts();
    const NodeRow* selected = facts.node(m_context.session.selectedNode());
    return selected != nullptr || facts.nodes.isEmpty() ? selected : &facts.nodes.first();
}

void NodeLogCard::follow()
{
    const NodeRow* row = m_timer.isActive() ? node() : nullptr;
    m_remedy->setVisible(row != nullptr && remedyFor(*row) != NodeRemedy::None);
    if (row == nullptr)
        return;
    if (m_lines->filter().node != row->name) {
        m_lines->setFilter({.node = row->name});
        m_showsEnd = true;
        m_list->scrollToBottom();
    }
    setTitle(tr("Log of %1").arg(visibleText(row->name)));
    ClusterSource& source = m_context.session.source();
    const bool mayRead = source.managesProcesses() || whyNot(source, UserRole::Operator).isEmpty();
    if (mayRead)
        m_feed->ask({*row});
    const bool isExplained = !row->problem.isEmpty() && !row->hasProcess; // then the log says no more
    QStringList sentences{mayRead ? m_feed->refusal() : tr("Only an operator or an admin may read the log."),
                          isExplained ? row->problem : m_feed->problemOf(*row), adviceWords(*row)};
    sentences.removeAll(QString());
    m_advice->setText(sentences.join(u'\n'), row->state == NodeState::Down ? u"bad"_s : u"secondary"_s);
    m_remedy->setText(remedyWords(remedyFor(*row)));
}

} // namespace ringmaster
