// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_deck.h"

#include "ui/shell/section_rail.h"
#include "ui/theme/layouts.h"
#include "ui/theme/tab_button.h"

#include <QEvent>
#include <QStackedWidget>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int leastDeckWidth = 440;
constexpr int sidePageWidth = 400;

int urgencyOf(const PageBadge& badge)
{
    if (badge.text.isEmpty())
        return 0;
    if (badge.health == Health::Bad)
        return 3;
    return badge.health == Health::Warning ? 2 : 1;
}

bool hasPart(const PageSpec& spec, const QString& id)
{
    return std::ranges::find(spec.parts, id, &PagePart::id) != spec.parts.end();
}

} // namespace

PageDeck::PageDeck(SectionRail& rail, QWidget* parent)
    : QWidget(parent)
    , m_rail(rail)
    , m_tabs(new QHBoxLayout)
    , m_row(new QHBoxLayout)
    , m_stack(new QStackedWidget(this))
    , m_side(new QStackedWidget(this))
{
    m_row->setContentsMargins(16, 4, 16, 0);
    m_tabs->addStrut(TabButton::rowHeight - 4);
    m_tabs->setAlignment(Qt::AlignLeft);
    m_row->addLayout(m_tabs, 1);
    setMinimumWidth(leastDeckWidth);
    // Otherwise the largest page would set the minimum for all.
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_side->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    m_side->setFixedWidth(sidePageWidth);
    auto* left = new QVBoxLayout;
    left->addLayout(m_row);
    left->addWidget(m_stack, 1);
    QHBoxLayout* layout = bareRow(this, 0);
    layout->addLayout(left, 1);
    layout->addWidget(m_side);
    connect(&m_rail, &SectionRail::sectionAsked, this,
            [this](PageSection section) { open(m_lastPage.value(section)); });
}

void PageDeck::addPage(const PageSpec& spec, const PageContext& context)
{
    QStackedWidget* stack = spec.beside.isEmpty() ? m_stack : m_side;
    Page* page = spec.make(context, stack);
    stack->addWidget(page);
    QPushButton* button = spec.beside.isEmpty() ? addTab(spec, context.theme) : addToggle(spec);
    button->setObjectName(spec.id + QStringLiteral("PageButton"));
    m_entries.append({.spec = spec, .page = page, .button = button, .tools = holderFor(page->tools())});
    m_rail.addSection(spec.section);
    if (!m_lastPage.contains(spec.section))
        m_lastPage.insert(spec.section, spec.id);
    connect(page, &Page::badgeChanged, this, [this, section = spec.section] { showBadges(section); });
    showBadges(spec.section);
}

QPushButton* PageDeck::addTab(const PageSpec& spec, const Theme& theme)
{
    auto* tab = new TabButton(spec.name, theme, this);
    m_tabs->addWidget(tab);
    connect(tab, &QPushButton::clicked, this, [this, id = spec.id] { open(id); });
    return tab;
}

QPushButton* PageDeck::addToggle(const PageSpec& spec)
{
    auto* toggle = new QPushButton(spec.name, this);
    toggle->setCheckable(true);
    toggle->setProperty("kind", QStringLiteral("choice"));
    entryOf(spec.beside)->tools->layout()->addWidget(toggle);
    connect(toggle, &QPushButton::clicked, this,
            [this, spec](bool isOn) { open(isOn ? spec.id : spec.beside); });
    return toggle;
}

// The deck shows and hides the holder, so that the page can hide its tools by itself.
QWidget* PageDeck::holderFor(QWidget* tools)
{
    auto* holder = new QWidget(this);
    QHBoxLayout* layout = bareRow(holder, 8);
    if (tools != nullptr) {
        layout->addWidget(tools);
        tools->show();
    }
    m_row->addWidget(holder, 0, Qt::AlignRight | Qt::AlignVCenter);
    return holder;
}

QList<PagePart> PageDeck::destinations() const
{
    QList<PagePart> all;
    for (const Entry& entry : m_entries)
        all << PagePart{entry.spec.id, entry.spec.name, entry.spec.shortcut} << entry.spec.parts;
    return all;
}

const PageDeck::Entry* PageDeck::entryOf(const QString& id) const
{
    const QString wanted = id == u"ring"    ? QStringLiteral("live")
                           : id == u"nodes" ? QStringLiteral("servers")
                                            : id;
    const auto found = std::ranges::find_if(m_entries, [&](const Entry& entry) {
        return entry.spec.id == wanted || hasPart(entry.spec, wanted);
    });
    return found == m_entries.end() ? nullptr : &*found;
}

void PageDeck::open(const QString& id, const QString& subject)
{
    const Entry* wanted = entryOf(id);
    if (wanted == nullptr)
        return;
    if (hasPart(wanted->spec, id))
        wanted->page->showPart(id);
    if (!subject.isEmpty())
        wanted->page->showSubject(subject);
    m_current = wanted - m_entries.constData();
    m_lastPage.insert(wanted->spec.section, wanted->spec.id);
    const Entry* left = wanted->spec.beside.isEmpty() ? wanted : entryOf(wanted->spec.beside);
    m_stack->setCurrentWidget(left->page);
    if (left != wanted)
        m_side->setCurrentWidget(wanted->page);
    m_side->setVisible(left != wanted);
    for (const Entry& entry : std::as_const(m_entries)) {
        entry.button->setChecked(&entry == wanted || &entry == left);
        entry.button->setVisible(entry.spec.section == wanted->spec.section);
        entry.tools->setVisible(&entry == left && entry.tools->layout()->count() > 0);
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
    const bool hasSide = !current().spec.beside.isEmpty();
    const QWidget* tools = hasSide ? entryOf(current().spec.beside)->tools : current().tools;
    const int room = width() - (hasSide ? sidePageWidth : 0) - 2 * m_row->contentsMargins().left();
    const bool fits = m_tabs->sizeHint().width() + tools->sizeHint().width() <= room;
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
        if (auto* tab = dynamic_cast<TabButton*>(entry.button))
            tab->setBadge(badge.text, badge.health);
        else
            entry.button->setText(badge.text.isEmpty() ? entry.spec.name
                                                       : tr("%1: %2").arg(entry.spec.name, badge.text));
        const QString keys = entry.spec.shortcut.toString(QKeySequence::NativeText);
        entry.button->setToolTip(badge.text.isEmpty() ? keys : tr("%1 (%2)").arg(badge.text, keys));
        if (urgencyOf(badge) > urgencyOf(first))
            first = badge;
    }
    m_rail.setBadge(section, first);
}

} // namespace ringmaster
