// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_deck.h"

#include "ui/shell/section_rail.h"
#include "ui/theme/tab_button.h"

#include <QBoxLayout>
#include <QEvent>
#include <QStackedWidget>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int leastDeckWidth = 440;

int urgencyOf(const PageBadge& badge)
{
    if (badge.text.isEmpty())
        return 0;
    if (badge.health == Health::Bad)
        return 3;
    return badge.health == Health::Warning ? 2 : 1;
}

} // namespace

PageDeck::PageDeck(SectionRail& rail, QWidget* parent)
    : QWidget(parent)
    , m_rail(rail)
    , m_tabs(new QHBoxLayout)
    , m_row(new QHBoxLayout)
    , m_stack(new QStackedWidget(this))
{
    m_row->setContentsMargins(16, 4, 16, 0);
    m_tabs->addStrut(TabButton::rowHeight - 4);
    m_tabs->setAlignment(Qt::AlignLeft);
    m_row->addLayout(m_tabs, 1);
    setMinimumWidth(leastDeckWidth);
    // Otherwise the largest page would set the minimum for all.
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_row);
    layout->addWidget(m_stack, 1);
    connect(&m_rail, &SectionRail::sectionAsked, this,
            [this](PageSection section) { open(m_lastPage.value(section)); });
}

void PageDeck::addPage(const PageSpec& spec, const PageContext& context)
{
    Page* page = spec.make(context, m_stack);
    m_stack->addWidget(page);
    auto* tab = new TabButton(spec.name, context.theme, this);
    tab->setObjectName(spec.id + QStringLiteral("PageButton"));
    m_tabs->addWidget(tab);
    m_entries.append({.spec = spec, .page = page, .tab = tab, .tools = holderFor(page->tools())});
    m_rail.addSection(spec.section);
    if (!m_lastPage.contains(spec.section))
        m_lastPage.insert(spec.section, spec.id);
    connect(tab, &QPushButton::clicked, this, [this, id = spec.id] { open(id); });
    connect(page, &Page::badgeChanged, this, [this, section = spec.section] { showBadges(section); });
    showBadges(spec.section);
}

// The deck shows and hides the holder, so that the page can hide its tools by itself.
QWidget* PageDeck::holderFor(QWidget* tools)
{
    if (tools == nullptr)
        return nullptr;
    auto* holder = new QWidget(this);
    auto* layout = new QHBoxLayout(holder);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(tools);
    tools->show();
    m_row->addWidget(holder, 0, Qt::AlignRight | Qt::AlignVCenter);
    return holder;
}

const PageDeck::Entry* PageDeck::entryOf(const QString& id) const
{
    const QString wanted = id == u"ring"    ? QStringLiteral("live")
                           : id == u"nodes" ? QStringLiteral("servers")
                                            : id;
    const auto found =
        std::ranges::find_if(m_entries, [&](const Entry& entry) { return entry.spec.id == wanted; });
    return found == m_entries.end() ? nullptr : &*found;
}

void PageDeck::open(const QString& id, const QString& subject)
{
    const Entry* wanted = entryOf(id);
    if (wanted == nullptr)
        return;
    if (!subject.isEmpty())
        wanted->page->showSubject(subject);
    m_current = wanted - m_entries.constData();
    m_lastPage.insert(wanted->spec.section, wanted->spec.id);
    m_stack->setCurrentWidget(wanted->page);
    for (const Entry& entry : std::as_const(m_entries)) {
        entry.tab->setChecked(&entry == wanted);
        entry.tab->setVisible(entry.spec.section == wanted->spec.section);
        if (entry.tools != nullptr)
            entry.tools->setVisible(&entry == wanted);
    }
    m_rail.setCurrent(wanted->spec.section);
    Q_EMIT opened();
}

bool PageDeck::event(QEvent* event)
{
    if (!m_entries.isEmpty() && (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest))
        fitRow();
    return QWidget::event(event);
}

void PageDeck::fitRow()
{
    const QWidget* tools = current().tools;
    const int room = width() - m_row->contentsMargins().left() - m_row->contentsMargins().right();
    const bool fits = tools == nullptr || m_tabs->sizeHint().width() + tools->sizeHint().width() <= room;
    m_row->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

// A section shows the most urgent badge of its pages.
void PageDeck::showBadges(PageSection section)
{
    PageBadge first;
    for (const Entry& entry : std::as_const(m_entries)) {
        if (entry.spec.section != section)
            continue;
        const PageBadge& badge = entry.page->badge();
        entry.tab->setBadge(badge.text, badge.health);
        const QString keys = entry.spec.shortcut.toString(QKeySequence::NativeText);
        entry.tab->setToolTip(badge.text.isEmpty() ? keys : tr("%1 (%2)").arg(badge.text, keys));
        if (urgencyOf(badge) > urgencyOf(first))
            first = badge;
    }
    m_rail.setBadge(section, first);
}

} // namespace ringmaster
