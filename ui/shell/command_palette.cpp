// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/command_palette.h"

#include "nodecore/client/listing/page_request.h"
#include "nodecore/client/listing/range_calls.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QRegularExpression>
#include <QStyledItemDelegate>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int paletteRow = 28;
constexpr int palettePadding = 5; // with the border
constexpr int mostPaletteRows = 14;
constexpr int typingPauseMs = 150;
constexpr int mostKeyRequests = 4; // a request may end before it has found a key

class PaletteDelegate final : public QStyledItemDelegate {
public:
    PaletteDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {0, paletteRow}; }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Palette& colours = m_theme.palette();
        const bool isChosen = option.state.testFlag(QStyle::State_Selected);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(isChosen ? colours.selection : colours.background);
        if (isChosen || option.state.testFlag(QStyle::State_MouseOver))
            painter->drawRoundedRect(option.rect, 4, 4);
        QRect box = option.rect.adjusted(8, 0, -8, 0);
        const QString about = index.data(Qt::AccessibleDescriptionRole).toString();
        painter->setFont(m_theme.font(FontRole::Secondary));
        painter->setPen(colours.secondary);
        paintCut(*painter, box, Qt::AlignRight, about);
        box.setWidth(box.width() - painter->fontMetrics().horizontalAdvance(about) - 12);
        painter->setFont(m_theme.font(isChosen ? FontRole::Strong : FontRole::Body));
        painter->setPen(colours.text);
        paintCut(*painter, box, Qt::AlignLeft, index.data().toString());
        painter->restore();
    }

private:
    const Theme& m_theme;
};

// "start all" names "Start all nodes". Only whole words count, so "kill n1" does not name "Kill n12".
bool namesCommand(const QString& typed, const PaletteEntry& entry)
{
    static const QRegularExpression gap(QStringLiteral("[ ,…]"));
    const QStringList words = typed.toLower().split(gap, Qt::SkipEmptyParts);
    const QStringList command = entry.text.toLower().split(gap, Qt::SkipEmptyParts);
    if (words.size() < 2 || !typed.contains(u' ') || words.first() != command.value(0))
        return false;
    qsizetype at = -1;
    return std::ranges::all_of(words, [&](const QString& word) {
        at = command.indexOf(word, at + 1);
        return at >= 0;
    });
}

} // namespace

QList<PaletteEntry> matchingEntries(const QList<PaletteEntry>& entries, const QString& typed)
{
    const QStringList words = typed.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    QList<PaletteEntry> found;
    std::copy_if(entries.begin(), entries.end(), std::back_inserter(found), [&](const PaletteEntry& entry) {
        return std::all_of(words.begin(), words.end(), [&](const QString& word) {
            return entry.text.contains(word, Qt::CaseInsensitive) ||
                   entry.about.contains(word, Qt::CaseInsensitive);
        });
    });
    std::stable_partition(found.begin(), found.end(), [&](const PaletteEntry& entry) {
        return entry.text.startsWith(typed, Qt::CaseInsensitive);
    });
    std::stable_partition(found.begin(), found.end(), std::mem_fn(&PaletteEntry::isPossible));
    std::stable_partition(found.begin(), found.end(), std::bind_front(namesCommand, typed));
    return found;
}

CommandPalette::CommandPalette(QLineEdit* field, std::function<QList<PaletteEntry>()> commands,
                               ClusterSource& source, const Theme& theme)
    : QListWidget(field->window())
    , m_field(field)
    , m_commands(std::move(commands))
    , m_source(source)
{
    setObjectName(QStringLiteral("paletteList"));
    setAccessibleName(tr("Commands and keys"));
    setProperty("list", QStringLiteral("floating"));
    setItemDelegate(new PaletteDelegate(theme, this));
    setFocusPolicy(Qt::NoFocus);
    setMouseTracking(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAttribute(Qt::WA_NoMousePropagation);
    hide();
    m_pause.setSingleShot(true);
    m_pause.setInterval(typingPauseMs);
    field->installEventFilter(this);
    field->window()->installEventFilter(this);
    connect(field, &QLineEdit::textEdited, this, &CommandPalette::offer);
    connect(this, &QListWidget::clicked, this, [this](const QModelIndex& index) { take(index.row()); });
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (startsWithAny(m_field->text().toUtf8(), m_source.snapshot().indexed))
            askIndex({}, mostKeyRequests);
        else
            askForKeys({}, mostKeyRequests);
    });
}

void CommandPalette::open()
{
    if (!m_field->isEnabled())
        return;
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
    offer();
}

// Return takes the first entry. That is the typed key, so that a key such as "kill" harms no node, unless the
// text names a command with several words.
void CommandPalette::offer()
{
    const QString typed = m_field->text();
    QList<PaletteEntry> entries = matchingEntries(m_commands(), typed).mid(0, mostCommands);
    m_asked = std::make_unique<QObject>();
    m_keysFound = 0;
    m_pause.stop();
    if (const Result<Key> key = Key::fromBytes(typed.toUtf8())) {
        const bool isCommand = !entries.isEmpty() && namesCommand(typed, entries.first());
        entries.insert(isCommand ? 1 : 0, entryFor(*key, tr("look up this key")));
        if (std::ranges::all_of(typed, [](QChar letter) { return letter.isLetter() || letter.isSpace(); }))
            entries.append({tr("Search the manual for %1").arg(visibleText(typed)), {}, [this, typed] {
                                Q_EMIT manualAsked(typed);
                            }});
        entries.append({tr("Keys that begin with %1").arg(visibleText(typed)), {}, [this, typed] {
                            Q_EMIT prefixAsked(typed);
                        }});
        m_pause.start();
    }
    clear();
    m_shown.clear();
    for (const PaletteEntry& entry : std::as_const(entries))
        append(entry);
    setCurrentRow(0);
    place();
    setVisible(count() > 0);
    raise();
}

void CommandPalette::append(const PaletteEntry& entry)
{
    m_shown.append(entry);
    auto* item = new QListWidgetItem(entry.text, this);
    item->setData(Qt::AccessibleDescriptionRole,
                  entry.isPossible ? entry.about : tr("%1 (not possible now)").arg(entry.about).trimmed());
}

PaletteEntry CommandPalette::entryFor(const Key& key, const QString& about)
{
    return {visibleBytes(key.bytes()), about, [this, key] { Q_EMIT keyAsked(key); }};
}

// The keys go to the end, so that no entry moves while the user chooses.
void CommandPalette::appendKey(const Key& key)
{
    if (++m_keysFound <= mostKeys && key.bytes() != m_field->text().toUtf8())
        append(entryFor(key, tr("key")));
}

void CommandPalette::askIndex(const QString& cursor, int requestsLeft)
{
    const auto show = [this, requestsLeft](const ClientResult<ClientRangePage>& page) {
        if (!page) {
            if (m_keysFound == 0) // a listing needs neither a complete index nor a quorum
                askForKeys({}, mostKeyRequests);
            return;
        }
        for (const ClientRangePage::Item& item : page->items)
            appendKey(item.key);
        place();
        if (m_keysFound < mostKeys && requestsLeft > 1 && !page->nextCursor.isEmpty())
            askIndex(page->nextCursor, requestsLeft - 1);
    };
    readRange(m_source.client(),
              {.prefix = m_field->text().toUtf8(),
               .detail = RangeRequest::Detail::Names,
               .limit = mostKeys - m_keysFound,
               .cursor = cursor},
              m_asked.get(), show);
}

void CommandPalette::askForKeys(const QString& cursor, int requestsLeft)
{
    const QByteArray prefix = m_field->text().toUtf8();
    const auto show = [this, requestsLeft](const ClientResult<ListedPage>& listed) {
        if (!listed)
            return; // the page Keys says why
        const ClientKeysPage& page = listed->page;
        for (const QByteArray& bytes : page.keys) {
            if (const Result<Key> key = Key::fromBytes(bytes))
                appendKey(*key);
        }
        place();
        if (m_keysFound < mostKeys && requestsLeft > 1 && !page.nextCursor.isEmpty())
            askForKeys(page.nextCursor, requestsLeft - 1);
    };
    listPage(m_source.client(),
             {.prefix = prefix, .cursor = cursor, .limit = mostKeys - m_keysFound, .atGap = AtGap::GoOn},
             m_asked.get(), show);
}

void CommandPalette::place()
{
    const QWidget* window = parentWidget();
    const QPoint below = m_field->mapTo(window, QPoint(m_field->width() / 2, m_field->height() + 4));
    const int rows = std::min({count(), mostPaletteRows, (window->height() - below.y()) / paletteRow - 1});
    const int wide = std::max(m_field->width(), 440);
    setGeometry(below.x() - wide / 2, below.y(), wide, rows * paletteRow + 2 * palettePadding);
}

void CommandPalette::hideEvent(QHideEvent* event)
{
    QListWidget::hideEvent(event);
    m_pause.stop();
    m_asked.reset();
}

bool CommandPalette::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (watched == parent() && (type == QEvent::Resize || type == QEvent::MouseButtonPress))
        hide();
    if (watched != m_field)
        return QListWidget::eventFilter(watched, event);
    if (type == QEvent::FocusOut)
        hide();
    else if (type == QEvent::MouseButtonPress && isHidden() && m_field->isEnabled())
        offer();
    return type == QEvent::KeyPress && takeKey(static_cast<QKeyEvent*>(event)->key());
}

bool CommandPalette::takeKey(int key)
{
    if (key == Qt::Key_Escape) {
        hide();
        m_field->clear();
        Q_EMIT left();
    } else if (key == Qt::Key_Down && isHidden()) {
        offer();
    } else if (!isHidden() && (key == Qt::Key_Down || key == Qt::Key_Up)) {
        setCurrentRow((currentRow() + (key == Qt::Key_Down ? 1 : count() - 1)) % count());
    } else if (!isHidden() && (key == Qt::Key_Return || key == Qt::Key_Enter)) {
        take(currentRow());
    } else {
        return false;
    }
    return true;
}

void CommandPalette::take(int row)
{
    const std::function<void()> run = m_shown.value(row).run;
    hide();
    m_field->clear();
    Q_EMIT left();
    if (run)
        run();
}

} // namespace ringmaster
