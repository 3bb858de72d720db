// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/events/events_page.h"

#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QButtonGroup>
#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds gatherFor{100};
constexpr double eventSignSize = 10;

} // namespace

PageSpec eventsPage()
{
    return {
        .id = QStringLiteral("events"),
        .name = EventsPage::tr("Events"),
        .shortcut = QKeySequence(EventsPage::tr("Ctrl+5")),
        .make = [](const PageContext& context, QWidget* parent) { return new EventsPage(context, parent); },
    };
}

void EventModel::setEvents(const QList<ClusterEvent>& events, std::optional<ClusterEvent::Kind> which,
                           const QString& find)
{
    QList<ClusterEvent> now;
    std::copy_if(events.begin(), events.end(), std::back_inserter(now), [&](const ClusterEvent& event) {
        return (!which || event.kind == *which) && event.words.contains(find, Qt::CaseInsensitive);
    });
    if (now == m_events)
        return;
    beginResetModel();
    m_events = now;
    endResetModel();
}

int EventModel::rowOf(const ClusterEvent& event) const
{
    return static_cast<int>(m_events.indexOf(event));
}

int EventModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_events.size());
}

QVariant EventModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    const ClusterEvent& event = m_events.at(index.row());
    if (role == EventRole)
        return QVariant::fromValue(event);
    if (role != Qt::DisplayRole && role != Qt::AccessibleTextRole)
        return {};
    return event.count > 1 ? tr("%1 (%2 times)").arg(event.words).arg(event.count) : event.words;
}

void EventDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const
{
    const auto event = index.data(EventModel::EventRole).value<ClusterEvent>();
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    const QRect box = option.rect.adjusted(8, 0, -8, 0);
    painter->setFont(m_theme.font(FontRole::Secondary));
    painter->setPen(palette.secondary);
    paintCut(*painter, QRect(box.left(), box.top(), 64, box.height()), Qt::AlignLeft,
             QDateTime::fromMSecsSinceEpoch(event.atMs).toString(QStringLiteral("HH:mm:ss")));
    drawHealth(
        *painter,
        QRectF(box.left() + 70, box.center().y() - eventSignSize / 2 + 0.5, eventSignSize, eventSignSize),
        event.health, palette);
    painter->setFont(m_theme.font(FontRole::Body));
    painter->setPen(palette.text);
    paintCut(*painter, box.adjusted(90, 0, 0, 0), Qt::AlignLeft, index.data().toString());
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

EventsPage::EventsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_model(new EventModel(this))
{
    build();
    addKeyAction();
    m_soon.setSingleShot(true);
    m_soon.setInterval(gatherFor);
    connect(&m_soon, &QTimer::timeout, this, &EventsPage::showEvents);
    connect(&context.session, &Session::factsChanged, this, [this] {
        take(m_log.takeFacts(m_context.session.facts(), QDateTime::currentMSecsSinceEpoch()));
    });
    connect(&context.session.source(), &ClusterSource::eventReceived, this,
            [this](const QJsonObject& message) {
                take(m_log.takeMessage(message, QDateTime::currentMSecsSinceEpoch()));
            });
    showEvents();
}

void EventsPage::build()
{
    m_subtitle = makeLabel({}, QStringLiteral("secondary"), this);
    m_find = new QLineEdit(this);
    m_find->setPlaceholderText(tr("Find…"));
    m_find->setAccessibleName(tr("Find in the events"));
    m_find->setClearButtonEnabled(true);
    connect(m_find, &QLineEdit::textChanged, this, &EventsPage::showEvents);
    auto* fields = new QHBoxLayout;
    fields->setSpacing(6);
    fields->addWidget(m_find, 1);
    auto* kinds = new QButtonGroup(this);
    const QStringList names{tr("All"), tr("Nodes"), tr("Ring"), tr("Data"), tr("Requests")};
    for (int kind = 0; kind < names.size(); ++kind) {
        auto* button = new QPushButton(names.at(kind), this);
        button->setCheckable(true);
        button->setChecked(kind == 0);
        button->setProperty("kind", QStringLiteral("choice"));
        kinds->addButton(button, kind);
        fields->addWidget(button);
    }
    connect(kinds, &QButtonGroup::idClicked, this, [this](int kind) {
        m_which = kind == 0 ? std::nullopt : std::optional(ClusterEvent::Kind(kind - 1));
        showEvents();
    });
    m_list = new QListView(this);
    m_list->setObjectName(QStringLiteral("eventList"));
    m_list->setAccessibleName(tr("Events"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new EventDelegate(m_context.theme, m_list));
    m_list->setUniformItemSizes(true);
    connect(m_list, &QListView::activated, this, [this](const QModelIndex& index) {
        goTo(index.data(EventModel::EventRole).value<ClusterEvent>());
    });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 8);
    layout->setSpacing(8);
    layout->addWidget(m_subtitle);
    layout->addLayout(fields);
    layout->addWidget(m_list, 1);
    forwardFocus(this, m_list);
}

void EventsPage::addKeyAction()
{
    auto* action = new QAction(tr("Show the event's key"), this);
    action->setObjectName(QStringLiteral("showEventKey"));
    action->setShortcut(QKeySequence(tr("Shift+Return")));
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(action, &QAction::triggered, this, [this] {
        const auto chosen = m_list->currentIndex().data(EventModel::EventRole).value<ClusterEvent>();
        if (const Result<Key> key = Key::fromBytes(chosen.key.toUtf8()))
            m_context.session.select(*key);
        else
            m_context.say(tr("Choose an event that names a key."));
    });
    addAction(action);
    m_list->addAction(action);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
}

void EventsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    showEvents();
}

void EventsPage::take(bool isNew)
{
    if (isNew && isVisible() && !m_soon.isActive())
        m_soon.start();
}

void EventsPage::showEvents()
{
    const QVariant chosen = m_list->currentIndex().data(EventModel::EventRole);
    m_model->setEvents(m_log.events(), m_which, m_find->text());
    if (!m_list->currentIndex().isValid() && chosen.isValid()) // the model began anew
        m_list->setCurrentIndex(m_model->index(m_model->rowOf(chosen.value<ClusterEvent>())));
    m_subtitle->setText(m_log.events().isEmpty()
                            ? tr("Nothing has happened since this window was opened.")
                            : tr("%1 since this window was opened")
                                  .arg(counted(m_log.events().size(), tr("event"), tr("events"))));
}

void EventsPage::goTo(const ClusterEvent& event)
{
    if (event.subject.isEmpty())
        return;
    if (event.kind == ClusterEvent::Kind::Request)
        return m_context.openPage(QStringLiteral("requests"), event.subject);
    m_context.session.select(SelectedNode{event.subject});
}

} // namespace ringmaster
