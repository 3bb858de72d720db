// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/keys_page.h"

#include "nodecore/engine/ring/key_estimate.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/pages/keys/key_delegate.h"
#include "ui/pages/keys/key_table_model.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QVBoxLayout>

#include <cmath>

namespace ringmaster {

namespace {

constexpr int keyRowHeight = 27;
constexpr int rowsAhead = 200; // that are listed before a person comes to them
constexpr std::chrono::milliseconds typingPause{120};
constexpr std::chrono::milliseconds scrollingPause{60};
constexpr std::chrono::seconds refreshEvery{5};
// A deleted key is listed until its last replica knows of the delete.
constexpr std::chrono::seconds slowReplicasNeed{1};
// A cluster with more keys is listed again only on demand.
constexpr int mostKeysFollowed = 2000;
// Below these widths of the table a column is left out; the inspector shows the same.
constexpr int widthWithSlot = 660;
constexpr int widthWithOwners = 560;
constexpr int widthWithSize = 420;

QString percentWords(double share)
{
    return KeysPage::tr("%1 %").arg(std::lround(share * 100));
}

} // namespace

PageSpec keysPage()
{
    return {
        .id = QStringLiteral("keys"),
        .name = KeysPage::tr("Keys"),
        .shortcut = QKeySequence(KeysPage::tr("Ctrl+2")),
        .make = [](const PageContext& context, QWidget* parent) { return new KeysPage(context, parent); },
    };
}

KeysPage::KeysPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_listing(context.session.source().client())
    , m_details(context.session.source().port())
    , m_model(new KeyTableModel(m_listing, m_details, this))
{
    build();
    m_typing.setSingleShot(true);
    m_typing.setInterval(typingPause);
    m_settled.setSingleShot(true);
    m_settled.setInterval(scrollingPause);
    m_refresh.setInterval(refreshEvery);
    m_listAgain.setSingleShot(true);
    m_listAgain.setInterval(slowReplicasNeed);
    connectParts();
    m_model->setFacts(context.session.facts());
    showBadge();
    showSelection();
}

void KeysPage::build()
{
    buildTable();
    m_bulk = new BulkActs(m_context.session, m_context.say, this);
    m_foot = makeLabel({}, QStringLiteral("secondary"), this);
    m_foot->setObjectName(QStringLiteral("keysFoot"));
    m_all = new QPushButton(tr("Select all"), this);
    m_all->setObjectName(QStringLiteral("selectAllKeys"));
    m_all->setProperty("kind", QStringLiteral("link"));
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_foot, 1);
    foot->addWidget(m_all);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 8);
    layout->setSpacing(8);
    layout->addWidget(buildHead());
    layout->addWidget(buildActs());
    layout->addWidget(m_bulk->bar());
    layout->addWidget(m_table, 1);
    layout->addLayout(foot);
    forwardFocus(this, m_prefix);
}

QWidget* KeysPage::buildHead()
{
    auto* head = new QWidget(this);
    m_subtitle = makeLabel({}, QStringLiteral("secondary"), head);
    m_subtitle->setObjectName(QStringLiteral("keysSubtitle"));
    m_stop = new QPushButton(tr("Stop"), head);
    m_stop->setProperty("kind", QStringLiteral("link"));
    m_prefix = new QLineEdit(head);
    m_prefix->setObjectName(QStringLiteral("keyPrefix"));
    m_prefix->setProperty("data", QStringLiteral("true"));
    m_prefix->setPlaceholderText(tr("Keys that begin with…"));
    m_prefix->setAccessibleName(tr("Prefix"));
    m_prefix->setClearButtonEnabled(true);
    m_import = new QPushButton(tr("Import…"), head);
    m_import->setObjectName(QStringLiteral("importKeys"));
    auto* words = new QHBoxLayout;
    words->addWidget(m_subtitle);
    words->addWidget(m_stop);
    words->addStretch(1);
    auto* fields = new QHBoxLayout;
    fields->setSpacing(6);
    fields->addWidget(m_prefix, 1);
    auto* refresh = new QPushButton(tr("Refresh"), head);
    connect(refresh, &QPushButton::clicked, addAct(tr("List the keys again"), tr("F5"), [this] { list(); }),
            &QAction::trigger);
    fields->addWidget(m_import);
    fields->addWidget(refresh);
    auto* layout = new QVBoxLayout(head);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(words);
    layout->addSpacing(4);
    layout->addLayout(fields);
    return head;
}

QAction* KeysPage::addAct(const QString& text, const QKeySequence& keys, const std::function<void()>& act)
{
    auto* action = new QAction(text, this);
    action->setShortcut(keys);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(action, &QAction::triggered, this, act);
    addAction(action);
    return action;
}

QWidget* KeysPage::buildActs()
{
    m_acts = new QFrame(this);
    m_acts->setProperty("card", QStringLiteral("true"));
    m_chosen = makeLabel({}, QStringLiteral("strong"), m_acts);
    m_chosen->setObjectName(QStringLiteral("keysChosen"));
    auto* layout = new QHBoxLayout(m_acts);
    layout->setContentsMargins(12, 4, 4, 4);
    layout->setSpacing(6);
    layout->addWidget(m_chosen, 1);
    const auto add = [&](const QString& text, const char* name, QAction* action) {
        auto* button = new QPushButton(text, m_acts);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", QStringLiteral("small"));
        button->setToolTip(action->shortcut().toString(QKeySequence::NativeText));
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        layout->addWidget(button);
        m_table->addAction(action);
    };
    add(tr("Export…"), "exportKeys", addAct(tr("Export the selected keys…"), tr("Ctrl+E"), [this] {
            m_bulk->askExport(KeyChoice::named(chosen()));
        }));
    add(tr("Delete…"), "deleteKeys", addAct(tr("Delete the selected keys…"), QKeySequence::Delete, [this] {
            m_bulk->askDelete(KeyChoice::named(chosen()));
        }));
    add(tr("Repair"), "repairKeys", addAct(tr("Repair the selected keys"), {}, [this] { repairChosen(); }));
    add(tr("Copy"), "copyKeys",
        addAct(tr("Copy the selected keys"), QKeySequence::Copy, [this] { copyChosen(); }));
    add(tr("Clear"), "clearChosenKeys",
        addAct(tr("Clear the selection of keys"), tr("Esc"), [this] { m_table->clearSelection(); }));
    return m_acts;
}

void KeysPage::buildTable()
{
    m_table = new QTableView(this);
    m_table->setObjectName(QStringLiteral("keyTable"));
    m_table->setAccessibleName(tr("Keys"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new KeyDelegate(*m_model, m_context.theme, m_table));
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->setShowGrid(false);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_table->verticalHeader()->setDefaultSectionSize(keyRowHeight);
    QHeaderView* header = m_table->horizontalHeader();
    header->setHighlightSections(false);
    header->setSectionResizeMode(QHeaderView::Interactive);
    header->setSectionResizeMode(KeyTableModel::KeyColumn, QHeaderView::Stretch);
    const QList<int> widths{200, 70, 150, 76, 76, 170};
    for (int column = 0; column < widths.size(); ++column)
        m_table->setColumnWidth(column, widths.at(column));
}

void KeysPage::connectParts()
{
    connect(m_prefix, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(m_prefix, &QLineEdit::returnPressed, this, &KeysPage::list);
    connect(&m_typing, &QTimer::timeout, this, &KeysPage::list);
    connect(m_stop, &QPushButton::clicked, this, [this] {
        m_selectsAll = false;
        if (m_listing.state() == KeyListing::State::Reading)
            m_listing.pause();
        else
            m_listing.more();
    });
    connect(m_import, &QPushButton::clicked,
            addAct(tr("Import keys from a file…"), {}, [this] { m_bulk->askImport(); }), &QAction::trigger);
    connect(m_all, &QPushButton::clicked, this, &KeysPage::selectAll);
    connect(&m_listing, &KeyListing::stateChanged, this, &KeysPage::showListing);
    connect(&m_listing, &KeyListing::arrived, this, [this] {
        if (!m_settled.isActive()) // a long listing must not postpone the details
            m_settled.start();
    });
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] {
        readOn();
        m_settled.start();
    });
    connect(&m_settled, &QTimer::timeout, this, &KeysPage::askDetails);
    connect(&m_listAgain, &QTimer::timeout, this, [this] {
        if (m_table->verticalScrollBar()->value() == 0 && chosenCount() == 0)
            list();
    });
    connect(&m_refresh, &QTimer::timeout, &m_details, &KeyDetails::refresh);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &KeysPage::showSelection);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                if (!current.isValid())
                    return;
                if (const Result<Key> key = Key::fromBytes(m_model->keyAt(current.row())))
                    m_context.session.select(*key);
            });
    connect(m_bulk, &BulkActs::keysChanged, this, [this] {
        m_table->clearSelection(); // the rows will be others
        list();
        m_listAgain.start();
    });
    connect(&m_context.session, &Session::factsChanged, this, &KeysPage::followCluster);
    connect(m_model, &QAbstractItemModel::modelReset, this, &KeysPage::showSelection);
}

void KeysPage::followCluster()
{
    m_model->setFacts(m_context.session.facts());
    showBadge();
    const bool isOutdated = m_clusterKeys != m_clusterKeysAtListing && m_clusterKeys <= mostKeysFollowed;
    const bool isInUse = m_table->verticalScrollBar()->value() > 0 || chosenCount() > 0 ||
                         m_bulk->bar()->isBusy() || m_listing.state() == KeyListing::State::Reading;
    if (isVisible() && (!m_hasListed || (isOutdated && !isInUse)))
        list();
}

void KeysPage::showSubject(const QString& subject)
{
    m_prefix->setText(subject);
    list();
}

void KeysPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_refresh.start();
    m_settled.start();
    if (!m_hasListed)
        list();
    else
        readOn();
}

void KeysPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_refresh.stop();
    m_details.want({});
    if (!m_selectsAll)
        m_listing.pause();
}

void KeysPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    m_table->setColumnHidden(KeyTableModel::SlotColumn, m_table->width() < widthWithSlot);
    m_table->setColumnHidden(KeyTableModel::OwnersColumn, m_table->width() < widthWithOwners);
    m_table->setColumnHidden(KeyTableModel::SizeColumn, m_table->width() < widthWithSize);
    m_settled.start();
}

void KeysPage::list()
{
    m_typing.stop();
    m_hasListed = m_context.session.facts().snapshot.connected;
    if (!m_hasListed)
        return; // factsChanged() calls again
    m_selectsAll = false;
    m_clusterKeysAtListing = m_clusterKeys;
    m_details.refresh();
    m_listing.begin(m_prefix->text().toUtf8());
}

void KeysPage::readOn()
{
    const int last = m_table->rowAt(m_table->viewport()->height() - 1);
    if (last < 0 || last + rowsAhead > m_model->rowCount())
        m_listing.more();
}

void KeysPage::askDetails()
{
    if (!isVisible())
        return;
    const int first = m_table->rowAt(0);
    const int last = m_table->rowAt(m_table->viewport()->height() - 1);
    QList<QByteArray> keys;
    for (int row = qMax(first, 0); row <= (last < 0 ? m_model->rowCount() - 1 : last); ++row)
        keys.append(m_model->keyAt(row));
    m_details.want(keys);
}

void KeysPage::showListing()
{
    using State = KeyListing::State;
    const State state = m_listing.state();
    const QString keys = counted(m_listing.keys().size(), tr("key"), tr("keys"));
    const QString prefix = visibleBytes(m_listing.prefix().left(40));
    const bool isFiltered = !prefix.isEmpty();
    switch (state) {
    case State::Reading:
        m_subtitle->setText(
            tr("%1 so far · %2 of the ring searched").arg(keys, percentWords(m_listing.share())));
        break;
    case State::Ended:
        m_subtitle->setText(isFiltered ? tr("%1 with the prefix %2").arg(keys, prefix) : keys);
        break;
    case State::Failed:
        m_subtitle->setText(tr("%1 so far. %2").arg(keys, m_listing.problem()));
        break;
    case State::Full:
        m_subtitle->setText(tr("The first %1. Type a prefix to see others.").arg(keys));
        break;
    case State::Paused:
        m_subtitle->setText(isFiltered ? tr("The first %1 with the prefix %2").arg(keys, prefix)
                                       : tr("The first %1").arg(keys));
        break;
    }
    const bool isStopped =
        state == State::Failed || (state == State::Paused && m_table->verticalScrollBar()->maximum() == 0);
    const bool isLong = state == State::Reading && (m_selectsAll || m_listing.keys().size() == 0);
    m_stop->setText(isStopped ? tr("Go on") : tr("Stop"));
    m_stop->setVisible(isStopped || isLong);
    const bool isEmpty = state == State::Ended && m_listing.keys().size() == 0;
    m_foot->setText(isEmpty && isFiltered   ? tr("No key begins with this.")
                    : isEmpty               ? tr("There are no keys yet. Write one, or import a file.")
                    : state == State::Ended ? tr("In the order of the ring.")
                                            : tr("In the order of the ring. More rows load as you scroll."));
    m_all->setVisible(!isEmpty);
    if (m_selectsAll && state == State::Paused)
        m_listing.more();
    else if (m_selectsAll && state != State::Reading)
        finishSelectAll();
}

void KeysPage::showBadge()
{
    KeyEstimate estimate;
    bool isCounted = false; // by a member that holds all keys
    for (const MemberSnapshot& member : m_context.session.facts().snapshot.members) {
        if (!member.reachable || member.isBeingFilled)
            continue;
        estimate.add(static_cast<quint64>(member.keys), member.replicaSlots);
        isCounted |= member.replicaSlots == slotCount;
    }
    m_clusterKeys = static_cast<qint64>(estimate.keys());
    const QString number = isCounted ? grouped(m_clusterKeys) : u'≈' + grouped(m_clusterKeys);
    setBadge({m_clusterKeys > 0 ? number : QString()});
}

int KeysPage::chosenCount() const
{
    int count = 0;
    for (const QItemSelectionRange& range : m_table->selectionModel()->selection())
        count += range.height();
    return count;
}

void KeysPage::showSelection()
{
    const int count = chosenCount();
    m_acts->setVisible(count > 1);
    m_chosen->setText(tr("%1 selected").arg(grouped(count)));
}

void KeysPage::selectAll()
{
    m_selectsAll = true;
    showListing();
}

void KeysPage::finishSelectAll()
{
    m_selectsAll = false;
    m_table->selectAll();
    m_table->setFocus();
}

} // namespace ringmaster
