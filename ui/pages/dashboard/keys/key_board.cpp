// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/keys/key_board.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/inspection/replica_calls.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds hotInterval{1};
constexpr int figureWidth = 72;

template <class Entry>
QList<TextCell> rateCells(const Entry& entry)
{
    return {{.text = rateWords(entry.rate), .number = entry.rate},
            {.text = KeyBoard::tr("%1 %").arg(100 * entry.share, 0, 'f', 1),
             .font = FontRole::Secondary,
             .number = entry.share}};
}

QList<TextRow> sizeRows(const QList<ClientKeySize>& sizes)
{
    QList<TextRow> rows;
    for (const ClientKeySize& size : sizes)
        rows.append({size.key,
                     {{visibleBytes(size.key), FontRole::Mono},
                      {.text = grouped(size.siblings), .number = size.siblings},
                      {.text = sizeWords(size.bytes), .number = size.bytes}}});
    return rows;
}

} // namespace

KeyBoard::KeyBoard(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_hot(context.session, [this] { showHot(); })
    , m_hotNote(makeParagraph({}, QStringLiteral("secondary"), this))
    , m_searchNote(makeParagraph({}, QStringLiteral("secondary"), this))
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 4, 0, 4);
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(2);
    const TextColumn rate{tr("per s"), figureWidth, Qt::AlignRight};
    const TextColumn share{tr("share"), figureWidth, Qt::AlignRight};
    const QList<TextColumn> sizes{{tr("Key")},
                                  {tr("siblings"), figureWidth, Qt::AlignRight},
                                  {tr("size"), figureWidth, Qt::AlignRight}};
    m_hotKeys = addTable(grid, 0, 0, tr("HOT KEYS"), {{tr("Key")}, rate, share});
    m_hotSlots =
        addTable(grid, 0, 1, tr("HOT SLOTS"), {{tr("Slot"), figureWidth}, {tr("Replicas")}, rate, share});
    m_largest = addTable(grid, 4, 0, tr("LARGEST VALUES"), sizes);
    m_mostSiblings = addTable(grid, 4, 1, tr("MOST SIBLINGS"), sizes);
    m_hotKeys->setObjectName(QStringLiteral("hotKeys"));
    m_hotSlots->setObjectName(QStringLiteral("hotSlots"));
    m_largest->setObjectName(QStringLiteral("largestValues"));
    m_mostSiblings->setObjectName(QStringLiteral("mostSiblings"));
    QPushButton* again = makeLink(tr("Search again"), this);
    again->setShortcut(QKeySequence::Refresh);
    grid->addWidget(m_hotNote, 2, 0, 1, 2);
    grid->setRowMinimumHeight(3, 10);
    grid->addWidget(m_searchNote, 6, 0);
    grid->addWidget(again, 6, 1, Qt::AlignRight);
    forwardFocus(this, m_hotKeys);
    connect(again, &QPushButton::clicked, this, &KeyBoard::searchAgain);
    for (TextTable* table : {m_hotKeys, m_largest})
        connect(table, &TextTable::opened, this,
                [this](const QByteArray& key) { openKey(key, QStringLiteral("live")); });
    connect(m_mostSiblings, &TextTable::opened, this,
            [this](const QByteArray& key) { openKey(key, QStringLiteral("conflicts")); });
    connect(m_hotSlots, &TextTable::opened, this, [this](const QByteArray& slot) {
        const HashRing& ring = m_context.session.facts().ring.hashRing();
        if (ring.isEmpty())
            return;
        m_context.session.select(SelectedRange{ring.rangeOf(Slot{slot.toUShort()}).last});
        m_context.openPage(QStringLiteral("live"), {});
    });
}

TextTable* KeyBoard::addTable(QGridLayout* grid, int row, int column, const QString& title,
                              const QList<TextColumn>& columns)
{
    auto* table = new TextTable(m_context.theme, columns, this);
    table->allowSorting();
    table->setAccessibleName(title);
    grid->addWidget(makeLabel(title, QStringLiteral("section"), this), row, column);
    grid->addWidget(table, row + 1, column);
    grid->setRowStretch(row + 1, 1);
    grid->setColumnStretch(column, 1);
    return table;
}

void KeyBoard::openKey(const QByteArray& bytes, const QString& page)
{
    const Result<Key> key = Key::fromBytes(bytes);
    if (!key)
        return;
    m_context.session.select(*key);
    const bool takesKey = page == QLatin1String("conflicts") && isUtf8(bytes);
    m_context.openPage(page, takesKey ? textFromUtf8(bytes) : QString());
}

void KeyBoard::setNode(const QString& name)
{
    m_node = name;
    showHot();
    showLargest();
}

void KeyBoard::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_hot.start(hotInterval, askHotSpots);
    searchAgain();
}

void KeyBoard::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_hot.stop();
    m_searchCalls.reset();
}

void KeyBoard::searchAgain()
{
    m_searches.clear();
    m_searchCalls = std::make_unique<QObject>();
    for (const MemberSnapshot& member : m_context.session.facts().snapshot.members) {
        if (hasLeftRing(member))
            continue;
        m_searches[member.name].hasFailed = !member.reachable;
        if (member.reachable)
            search(member.name, {});
    }
    showLargest();
}

void KeyBoard::search(const QString& node, const QString& cursor)
{
    const auto take = [this, node](const ClientResult<ClientLargestPage>& page) {
        Search& found = m_searches[node];
        found.hasFailed = !page;
        if (page) {
            found.byBytes = largestOf(found.byBytes, page->byBytes, &ClientKeySize::bytes);
            found.bySiblings = largestOf(found.bySiblings, page->bySiblings, &ClientKeySize::siblings);
            found.slotsDone = page->next.slot;
            if (!page->next.cursor.isEmpty())
                search(node, page->next.cursor);
        }
        showLargest();
    };
    askLargest(m_context.session.source().clientOf(node), cursor, m_searchCalls.get(), take);
}

void KeyBoard::showHot()
{
    const ClusterFacts& facts = m_context.session.facts();
    const HotRankings hot = hotRankings(m_hot.answers(), m_node);
    QList<TextRow> keys;
    for (const auto& entry : hot.keys.entries)
        keys.append(
            {entry.item, QList<TextCell>{{visibleBytes(entry.item), FontRole::Mono}} + rateCells(entry)});
    QList<TextRow> slots;
    for (const auto& entry : hot.slots.entries) {
        QStringList replicas;
        for (const int member : facts.ring.primaries(entry.item))
            replicas.append(facts.snapshot.members.at(member).name);
        slots.append({QByteArray::number(entry.item.value),
                      QList<TextCell>{{.text = grouped(entry.item.value), .number = entry.item.value},
                                      {replicas.join(QLatin1Char(' ')), FontRole::Secondary}} +
                          rateCells(entry)});
    }
    m_hotKeys->setRows(keys);
    m_hotSlots->setRows(slots);
    const QString empty = m_hot.answers().empty() ? tr("No node has answered yet.")
                          : hot.keys.totalRate <= 0
                              ? tr("No client has asked for a key lately.")
                              : tr("The requests are spread evenly: nothing stands out.");
    m_hotKeys->setEmptyText(empty);
    m_hotSlots->setEmptyText(empty);
    m_hotNote->setText(tr("Of %1 requests a second in the last 15 to 30 s. The figures are lower bounds.")
                           .arg(rateWords(hot.keys.totalRate)));
}

void KeyBoard::showLargest()
{
    Search all;
    all.slotsDone = slotCount;
    QStringList failed;
    for (const auto& [node, found] : m_searches) {
        if (!m_node.isEmpty() && node != m_node)
            continue;
        all.byBytes = largestOf(all.byBytes, found.byBytes, &ClientKeySize::bytes);
        all.bySiblings = largestOf(all.bySiblings, found.bySiblings, &ClientKeySize::siblings);
        if (found.hasFailed)
            failed.append(node);
        else
            all.slotsDone = std::min(all.slotsDone, found.slotsDone);
    }
    const bool isDone = all.slotsDone == slotCount;
    m_largest->setRows(sizeRows(all.byBytes));
    m_mostSiblings->setRows(sizeRows(all.bySiblings));
    m_largest->setEmptyText(isDone ? tr("No value was found.") : QString());
    m_mostSiblings->setEmptyText(isDone ? tr("No key with siblings was found.") : QString());
    m_searchNote->setText(!isDone
                              ? tr("Searching the disks: %1 % so far").arg(100 * all.slotsDone / slotCount)
                          : failed.isEmpty() ? tr("From one search of the disks.")
                                             : tr("Not searched: %1.").arg(listed(failed, tr("and"))));
}

} // namespace ringmaster
