// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/key_pane.h"

#include "ui/session/words.h"
#include "ui/theme/details_link.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/inspector/scroll_body.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/value_view.h"

#include <QDateTime>
#include <QPushButton>

namespace ringmaster {
namespace {

constexpr int mostCards = 50;
constexpr int mostWholeValues = 4;
// Siblings share the room, and indented JSON would show only its first bracket.
constexpr qint64 mostUnindented = 200;

// For example 0x2320 a71c 09f4 118e.
QString positionWords(Position position)
{
    QString hex = position.toString();
    for (qsizetype at = 12; at > 0; at -= 4)
        hex.insert(at, QChar(0x2009));
    return QStringLiteral("0x") + hex;
}

// A read finds no value, although replicas hold versions.
bool isDeleted(const KeyInspection& inspection)
{
    return inspection.versions && inspection.versions->isEmpty() &&
           std::any_of(inspection.rows.begin(), inspection.rows.end(),
                       [](const PlacementRow& row) { return !row.versions.isEmpty(); });
}

// During a split, one side may hold a tombstone while another holds the value.
bool hasTombstone(const KeyInspection& inspection)
{
    return isDeleted(inspection) ||
           (inspection.versions && std::ranges::any_of(*inspection.versions, &VersionCard::deleted));
}

QString siblingWords(const KeyInspection& inspection)
{
    if (!inspection.versions)
        return {};
    if (inspection.versions->isEmpty())
        return inspection.isStrict ? KeyPane::tr("strict · absent") : KeyPane::tr("absent");
    if (inspection.differs)
        return KeyPane::tr("differs between the sides");
    if (inspection.kind)
        return (inspection.isStrict ? KeyPane::tr("strict · %1") : KeyPane::tr("%1 · merges by itself"))
            .arg(UpdateWords::kind(*inspection.kind));
    const qsizetype count = inspection.versions->size();
    return count == 1 ? (inspection.isStrict ? KeyPane::tr("strict · %1") : KeyPane::tr("1 version · %1"))
                            .arg(counted(inspection.versions->first().bytes, KeyPane::tr("byte"),
                                         KeyPane::tr("bytes")))
                      : counted(count, KeyPane::tr("sibling"), KeyPane::tr("siblings"));
}

QString exactTime(qint64 msSinceEpoch)
{
    return QDateTime::fromMSecsSinceEpoch(msSinceEpoch).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

// "at 18:32:05", "tomorrow at 09:00:00" or "on 2027-01-10".
QString whenWords(qint64 msSinceEpoch)
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(msSinceEpoch);
    const qint64 days = QDate::currentDate().daysTo(time.date());
    if (days < 0 || days > 1)
        return KeyPane::tr("on %1").arg(time.toString(QStringLiteral("yyyy-MM-dd")));
    return (days == 0 ? KeyPane::tr("at %1") : KeyPane::tr("tomorrow at %1"))
        .arg(time.toString(QStringLiteral("HH:mm:ss")));
}

QString cardFacts(const VersionCard& card)
{
    QStringList facts{KeyPane::tr("clock %1").arg(card.clock.isEmpty() ? QStringLiteral("–") : card.clock)};
    if (!card.deleted)
        facts.append(counted(card.bytes, KeyPane::tr("byte"), KeyPane::tr("bytes")));
    if (!card.contentType.isEmpty())
        facts.append(card.contentType);
    if (!card.utf8)
        facts.append(KeyPane::tr("not text"));
    if (card.writtenMs > 0)
        facts.append(KeyPane::tr("written %1").arg(exactTime(card.writtenMs)));
    if (card.expiresMs > 0)
        facts.append(KeyPane::tr("expires %1").arg(exactTime(card.expiresMs)));
    return facts.join(QStringLiteral(" · "));
}

// For example "A · written at 18:32:05, counted by n2".
QString cardCaption(const VersionCard& card, bool namesDot)
{
    QStringList words{card.deleted ? KeyPane::tr("deleted") : KeyPane::tr("written")};
    if (card.writtenMs > 0)
        words.append(whenWords(card.writtenMs));
    if (!card.writer.isEmpty())
        words.last() += KeyPane::tr(", counted by %1").arg(card.writer);
    QStringList parts{card.letter, namesDot ? card.name : QString()};
    parts.removeAll(QString());
    if (!card.oldCopyOn.isEmpty())
        parts.append(KeyPane::tr("old copy on %1").arg(listed(card.oldCopyOn, KeyPane::tr("and"))));
    if (!card.contentType.isEmpty())
        parts.append(card.contentType);
    // A card stays until the key changes, so it cannot show the time that is left.
    if (card.expiresMs > 0)
        parts.append(KeyPane::tr("expires %1").arg(whenWords(card.expiresMs)));
    if (words.size() > 1 || card.deleted)
        parts.append(words.join(u' '));
    return parts.join(QStringLiteral(" · "));
}

// Shows the clocks, or else the dots. Without clocks, a dot says something only if it is the version of a
// strict key.
QList<PlacementRow> rowsToShow(const KeyInspection& inspection, bool showsDots)
{
    QList<PlacementRow> rows = inspection.rows;
    for (PlacementRow& row : rows) {
        if (showsDots)
            row.clocks.clear();
        else if (!inspection.isStrict)
            row.versions.clear();
    }
    return rows;
}

QString noteOn(const KeyInspection& inspection)
{
    if (!inspection.strictSides.isEmpty())
        return inspection.strictSides;
    if (!inspection.versions)
        return inspection.problem.isEmpty() ? KeyPane::tr("Reading…") : QString();
    if (isDeleted(inspection))
        return KeyPane::tr("This key is deleted or has expired. Its replicas keep a tombstone for a while.");
    return inspection.versions->isEmpty() ? KeyPane::tr("Nothing is stored under this key.") : QString();
}

} // namespace

KeyPane::KeyPane(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_title(new ElidedLabel(QStringLiteral("headline"), this))
    , m_siblings(makeLabel({}, QStringLiteral("secondary"), this, "inspectedState"))
    , m_position(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_problem(makeParagraph({}, QStringLiteral("bad"), this))
    , m_table(new PlacementTable(theme, this))
    , m_note(makeParagraph({}, QStringLiteral("secondary"), this, "inspectedNote"))
    , m_conflict(new QPushButton(tr("Merge…"), this))
    , m_heal(new QPushButton(this))
    , m_history(new QPushButton(tr("History…"), this))
    , m_radar(new QPushButton(tr("When does the tombstone go?"), this))
    , m_details(new DetailsLink(tr("Details of the key"), this))
{
    m_title->setObjectName(QStringLiteral("inspectedKey"));
    m_position->setObjectName(QStringLiteral("inspectedPosition"));
    m_position->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_position->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* head = new QHBoxLayout;
    head->addWidget(m_title, 1);
    head->addWidget(m_siblings);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 12, 20, 8);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(new ScrollBody(buildBody(), this), 1);
    layout->addLayout(buildActs());
    connect(m_table, &PlacementTable::nodeAsked, this, &KeyPane::nodeAsked);
}

QWidget* KeyPane::buildBody()
{
    auto* body = new QWidget(this);
    QVBoxLayout* layout = bareColumn(body, 4);
    auto* copies = new QHBoxLayout;
    copies->addWidget(makeLabel(tr("COPIES"), QStringLiteral("section"), body));
    copies->addWidget(m_position, 1);
    layout->addLayout(copies);
    layout->addWidget(m_table);
    layout->addWidget(m_problem);
    layout->addWidget(m_note);
    layout->addWidget(m_radar, 0, Qt::AlignLeft);
    m_cards = new QVBoxLayout;
    m_cards->setSpacing(0);
    layout->addLayout(m_cards, 1);
    layout->addStretch();
    return body;
}

QLayout* KeyPane::buildActs()
{
    const auto offer = [this](QPushButton* button, const char* name, const char* kind, auto asked) {
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", QString::fromLatin1(kind));
        connect(button, &QPushButton::clicked, this, asked);
    };
    offer(m_conflict, "openConflict", "primary", &KeyPane::conflictAsked);
    offer(m_heal, "healThenMerge", "primary", &KeyPane::healAsked);
    offer(m_history, "openHistory", "plain", &KeyPane::historyAsked);
    offer(m_radar, "openRadar", "link", &KeyPane::radarAsked);
    m_history->setToolTip(tr("Shows earlier versions, and can undo a write or a delete."));
    m_details->setObjectName(QStringLiteral("keyDetails"));
    connect(m_details, &DetailsLink::toggled, this, [this] {
        if (const std::optional<KeyInspection> shown = std::exchange(m_shown, std::nullopt))
            show(*shown);
    });
    auto* acts = new QHBoxLayout;
    acts->addStrut(32); // the values keep their size when a button appears
    acts->addWidget(m_conflict);
    acts->addWidget(m_heal);
    acts->addWidget(m_history);
    acts->addStretch(1);
    acts->addWidget(m_details);
    return acts;
}

void KeyPane::show(const KeyInspection& inspection)
{
    if (m_shown == inspection)
        return;
    m_title->setWhole(inspection.key);
    m_siblings->setText(siblingWords(inspection));
    const bool conflict =
        !inspection.differs && !inspection.kind && inspection.versions && inspection.versions->size() > 1;
    m_conflict->setVisible(conflict);
    m_heal->setText(inspection.kind ? tr("Heal and join") : tr("Heal, then merge…"));
    m_heal->setVisible(inspection.canHeal && (inspection.kind || inspection.siblingsAfterHeal > 1));
    setLook(m_siblings, "role",
            conflict || inspection.differs ? QStringLiteral("warning") : QStringLiteral("secondary"));
    m_position->setWhole(
        tr("slot %1 · %2").arg(grouped(inspection.slot.value), positionWords(inspection.position)),
        Qt::ElideRight);
    m_problem->setText(inspection.problem);
    m_problem->setVisible(!inspection.problem.isEmpty());
    m_position->setVisible(m_details->isChecked());
    m_table->setRows(rowsToShow(inspection, m_details->isChecked()));
    if (!m_shown || m_shown->versions != inspection.versions || m_shown->oldCopies != inspection.oldCopies)
        showVersions(inspection.versions.value_or(QList<VersionCard>()) + inspection.oldCopies);
    m_radar->setVisible(hasTombstone(inspection));
    m_note->setText(noteOn(inspection));
    m_note->setVisible(!m_note->text().isEmpty());
    m_shown = inspection;
}

void KeyPane::showVersions(const QList<VersionCard>& cards)
{
    while (QLayoutItem* item = m_cards->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    QWidget* before = m_radar;
    for (const VersionCard& card : cards.mid(0, mostCards)) {
        QWidget* shown = makeCard(card);
        auto* view = qobject_cast<ValueView*>(shown);
        m_cards->addWidget(shown, view != nullptr ? 1 : 0);
        if (view == nullptr)
            continue;
        if (cards.size() > 1 && view->shownAs() == ValueKind::Json && card.bytes <= mostUnindented)
            view->showAs(ValueKind::Text);
        before = view->takeTabAfter(before);
    }
    if (cards.size() > mostCards)
        m_cards->addWidget(
            makeLabel(tr("and %1 more").arg(cards.size() - mostCards), QStringLiteral("secondary")));
}

// Many siblings are shown by their beginnings only.
QWidget* KeyPane::makeCard(const VersionCard& card)
{
    const QString details = plainToolTip(cardFacts(card) + QStringLiteral("\n\n") + actorLegend());
    if (!card.deleted && m_cards->count() < mostWholeValues) {
        auto* view = new ValueView(m_theme);
        view->setValue(card.bytesOfValue);
        view->setCaption(cardCaption(card, m_details->isChecked()));
        view->setToolTip(details);
        connect(view, &ValueView::said, this, &KeyPane::said);
        return view;
    }
    auto* brief = new QWidget;
    brief->setToolTip(details);
    auto* layout = new QVBoxLayout(brief);
    layout->setContentsMargins(0, 8, 0, 0);
    layout->setSpacing(4);
    auto* caption = new ElidedLabel(QStringLiteral("secondary"), brief);
    caption->setWhole(cardCaption(card, m_details->isChecked()), Qt::ElideRight);
    layout->addWidget(caption);
    if (card.deleted)
        return brief;
    QLabel* value = makeParagraph(card.value, QStringLiteral("mono"), brief);
    value->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    // A word without a break would otherwise widen the whole inspector.
    value->setMinimumWidth(1);
    value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(value);
    return brief;
}

} // namespace ringmaster
