// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/keys_page.h"

#include "ui/flows/bulk/bulk_acts.h"
#include "ui/pages/keys/key_acts.h"
#include "ui/pages/keys/key_table.h"
#include "ui/pages/keys/listing_foot.h"
#include "ui/pages/keys/prefix_tree.h"
#include "ui/pages/keys/row_feed.h"
#include "ui/pages/keys/search_bar.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/editor/key_editor.h"
#include "ui/widgets/updates/update_words.h"

#include <QAction>
#include <QLineEdit>
#include <QMenu>
#include <QShortcut>
#include <QSplitter>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds treeChangesEvery{330};
constexpr std::chrono::milliseconds statusChangesEvery{100};
constexpr int pageWidthWithTree = 1000;
constexpr int keyTreeWidth = 188;
constexpr int keyEditorWidth = 400;

QWidget* cardAround(QWidget* view, int margin)
{
    auto* card = new QFrame;
    card->setProperty("card", QStringLiteral("panel"));
    auto* layout = new QVBoxLayout(card);
    layout->setContentsMargins(margin, 4, margin, 4);
    layout->addWidget(view);
    return card;
}

void startUnlessActive(QTimer& timer)
{
    if (!timer.isActive())
        timer.start();
}

} // namespace

PageSpec keysPage()
{
    return {
        .id = QStringLiteral("keys"),
        .name = KeysPage::tr("Keys"),
        .shortcut = QKeySequence(KeysPage::tr("Ctrl+2")),
        .width = PageWidth::Whole,
        .make = makePage<KeysPage>,
    };
}

KeysPage::KeysPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_catalog(context.session.source().client())
    , m_details(context.session.source().client())
    , m_model(new KeyTableModel(m_details, this))
    , m_bulk(new BulkActs(context.session, context.say, this))
    , m_search(new SearchBar(this))
    , m_tree(new PrefixTree(m_catalog, context.theme, this))
    , m_table(new KeyTable(*m_model, context.theme, this))
    , m_rows(new RowFeed(m_catalog, m_details, *m_table))
    , m_foot(new ListingFoot(makeCommandLink(), this))
    , m_editor(new KeyEditor(context.session, context.theme, this))
    , m_acts(new KeyActs({m_context, m_catalog, *m_table, *m_tree, *m_bulk}, this))
{
    build();
    buildTools();
    for (const auto& [timer, interval] :
         {std::pair{&m_treeDue, treeChangesEvery}, {&m_statusDue, statusChangesEvery}}) {
        timer->setSingleShot(true);
        timer->setInterval(interval);
    }
    connectListing();
    connectControls();
    connectEditor();
    followCluster();
    followSelection();
    showStatus();
}

// The children use the members, and may emit signals while they are destroyed.
KeysPage::~KeysPage()
{
    for (QObject* child : findChildren<QObject*>())
        child->disconnect(this);
    delete m_splitter;
}

QWidget* KeysPage::makeCommandLink()
{
    auto* link =
        new CommandLink(m_context.session.source(), [this] { return listingArguments(m_search->query()); });
    link->gatherFrom(this, tr("List the keys"));
    return link;
}

void KeysPage::build()
{
    m_treeCard = cardAround(m_tree, 4);
    m_treeCard->setFixedWidth(keyTreeWidth);
    auto* rows = new QVBoxLayout;
    rows->setSpacing(0);
    rows->addWidget(m_search);
    rows->addSpacing(8);
    rows->addWidget(cardAround(m_table, 0), 1);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(12);
    columns->addWidget(m_treeCard);
    columns->addLayout(rows, 1);
    auto* list = new QWidget;
    auto* listLayout = new QVBoxLayout(list);
    listLayout->setContentsMargins(16, 8, 16, 4);
    listLayout->setSpacing(4);
    listLayout->addLayout(columns, 1);
    listLayout->addWidget(m_bulk->bar());
    listLayout->addWidget(m_foot);
    m_splitter = new QSplitter(this);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setHandleWidth(1);
    m_splitter->addWidget(list);
    m_splitter->addWidget(m_editor);
    m_splitter->setStretchFactor(0, 1);
    m_splitter->setSizes({keyEditorWidth, keyEditorWidth});
    QVBoxLayout* layout = bareColumn(this);
    layout->addWidget(m_splitter);
    forwardFocus(this, m_search->field());
}

void KeysPage::buildTools()
{
    m_tools = new QWidget(this);
    QHBoxLayout* layout = bareRow(m_tools, 8);
    const auto add = [&](const QString& text, const char* name, QAction* action) {
        auto* button = new QPushButton(text, m_tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setToolTip(
            tr("%1 (%2)").arg(action->text(), action->shortcut().toString(QKeySequence::NativeText)));
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        layout->addWidget(button);
        return std::pair{button, action};
    };
    const auto createKey = [this] { m_editor->createKey(m_catalog.shown().query().prefix); };
    m_writingTools = {
        add(tr("New key"), "newKey", addAct(tr("Create a key"), tr("Ctrl+Alt+N"), createKey)),
        add(tr("Import"), "importKeys",
            addAct(tr("Import keys from a file…"), tr("Ctrl+Alt+I"), [this] { m_bulk->askImport(); }))};
    const auto [importButton, importFile] = m_writingTools.back();
    QAction* const importRedis =
        addAct(tr("Import keys from Redis…"), {}, [this] { m_bulk->askRedisImport(); });
    m_creatingActs += importRedis;
    importButton->setMenu(new QMenu(importButton));
    importButton->menu()->addActions({importFile, importRedis});
    add(tr("Export…"), "exportKeys",
        addAct(tr("Export the listed keys…"), tr("Ctrl+E"), [this] { m_acts->exportListed(); }));
    for (const crdt::Type kind : {crdt::Type::Counter, crdt::Type::Set, crdt::Type::Map})
        m_creatingActs += addAct(tr("Create a %1").arg(UpdateWords::kind(kind)), {}, [this, kind] {
            m_editor->createKey(m_catalog.shown().query().prefix, kind);
        });
    addAct(tr("List the keys again"), tr("F5"), [this] { refresh(); });
    addAct(tr("Search the keys"), QKeySequence::Find, [this] {
        m_search->field()->setFocus();
        m_search->field()->selectAll();
    });
    addActions(m_search->modeActions());
}

QAction* KeysPage::addAct(const QString& text, const QKeySequence& keys, const std::function<void()>& act)
{
    QAction* action = addPageAct(text, keys, act);
    m_tools->addAction(action); // the tools are not among the page's children
    return action;
}

void KeysPage::connectListing()
{
    connect(m_rows, &RowFeed::changed, this, &KeysPage::showStatus);
    connect(&m_catalog, &KeyCatalog::allKeysChanged, this, [this] { startUnlessActive(m_treeDue); });
    connect(&m_catalog, &KeyCatalog::stateChanged, this, [this] { startUnlessActive(m_statusDue); });
    connect(&m_statusDue, &QTimer::timeout, this, &KeysPage::showStatus);
    connect(&m_treeDue, &QTimer::timeout, this, [this] {
        m_tree->follow();
        m_acts->enableActions();
    });
    connect(&m_details, &KeyDetails::arrived, this, &KeysPage::followDetail);
    connect(m_bulk, &BulkActs::keysChanged, this, [this] {
        m_table->chooseOnlyCurrent();
        refresh();
        m_catalog.noteChange(); // a slow replica may still list deleted keys
    });
    connect(&m_context.session, &Session::factsChanged, this, &KeysPage::followCluster);
    connect(&m_context.session, &Session::selectionChanged, this, &KeysPage::followSelection);
    connect(&m_context.session.source(), &ClusterSource::eventReceived, &m_catalog, &KeyCatalog::followEvent);
}

void KeysPage::connectControls()
{
    connect(m_search, &SearchBar::queryChanged, this, &KeysPage::takeQuery);
    connect(m_search, &SearchBar::rowsAsked, this, [this] {
        m_table->setFocus();
        if (!m_table->currentIndex().isValid())
            m_table->selectRow(0);
    });
    connect(m_tree, &PrefixTree::prefixChosen, this,
            [this](const QByteArray& prefix) { m_search->setPrefix(prefix); });
    connect(m_table, &KeyTable::orderRefused, this, m_context.say);
    connect(m_table, &KeyTable::keyChosen, this, &KeysPage::choose);
    connect(m_table, &KeyTable::chosenChanged, this, &KeysPage::showChosen);
    connect(m_table, &KeyTable::mergeAsked, m_acts, &KeyActs::merge);
    connect(m_table, &KeyTable::textTyped, this, [this](const QString& text) {
        m_search->field()->setFocus();
        m_search->field()->end(false);
        m_search->field()->insert(text);
    });
    connect(m_foot, &ListingFoot::deleteAsked, m_acts, &KeyActs::deleteChosen);
    connect(m_foot, &ListingFoot::selectAllAsked, this, [this] {
        m_table->setFocus();
        m_table->selectAll();
    });
    connect(m_foot, &ListingFoot::offerTaken, this, [this](ListingStatus::Offer offer) {
        if (offer == ListingStatus::Offer::Stop)
            m_catalog.stop();
        else if (offer == ListingStatus::Offer::GoOn)
            m_catalog.resume();
        else
            refresh();
        showStatus();
    });
}

void KeysPage::connectEditor()
{
    connect(m_table, &KeyTable::editAsked, this, [this] {
        m_table->chooseOnlyCurrent();
        const std::optional<Key>& selected = m_context.session.selectedKey();
        if (selected && selected->bytes() == m_table->currentKey())
            m_editor->edit();
    });
    const auto checkRow = [this](const Key& key) {
        m_written.insert(key.bytes());
        m_details.check(key);
    };
    connect(m_editor, &KeyEditor::keyWritten, this, checkRow);
    connect(&m_context.session.writer(), &KeyWriter::keyRestored, this, checkRow);
    connect(m_editor, &KeyEditor::deleteAsked, this,
            [this](const Key& key) { m_bulk->askDelete(KeyChoice::named(QList{key.bytes()})); });
    connect(m_editor, &KeyEditor::mergeAsked, this, [this](const Key& key) { m_acts->merge(key.bytes()); });
    connect(m_editor, &KeyEditor::ringAsked, this, [this](const Key& key) {
        m_context.session.select(key);
        m_context.openPage(QStringLiteral("live"), {});
    });
    connect(m_editor, &KeyEditor::formsAsked, this, m_context.writeKey);
    new QShortcut(
        Qt::Key_Escape, m_editor, this, [this] { m_table->setFocus(); }, Qt::WidgetWithChildrenShortcut);
    connect(m_editor, &KeyEditor::said, this, m_context.say);
}

void KeysPage::showSubject(const QString& subject)
{
    if (m_search->mode() != SearchBar::Mode::Prefix) {
        m_search->field()->clear();
        m_search->setMode(SearchBar::Mode::Prefix);
    }
    m_search->setPrefix(subject.toUtf8());
}

bool KeysPage::mayClose(const std::function<void()>& proceed)
{
    return m_bulk->mayClose(proceed);
}

void KeysPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_rows->setActive(true);
    followCluster();
}

void KeysPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_rows->setActive(false);
    m_catalog.setActive(false);
}

void KeysPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    m_treeCard->setVisible(width() >= pageWidthWithTree);
}

void KeysPage::takeQuery()
{
    const KeyQuery query = m_search->query();
    if (query == m_catalog.shown().query())
        return;
    m_catalog.setQuery(query);
    m_tree->followQuery();
    m_rows->reset();
}

void KeysPage::refresh()
{
    m_rows->refresh();
    m_catalog.refresh();
}

void KeysPage::followCluster()
{
    m_tree->setStrict(m_context.session.facts().snapshot.strict);
    const ClusterFacts& facts = m_context.session.facts();
    m_model->setFacts(facts);
    m_table->setReplicas(facts.snapshot.replicas);
    m_catalog.followCluster(facts.snapshot);
    m_catalog.setActive(isVisible() && facts.snapshot.connected);
    const QString whyNotCreate = whyNotWriteAny(m_context.session.source());
    for (const auto& [button, action] : std::as_const(m_writingTools)) {
        setAllowed(button, whyNotCreate);
        setAllowed(action, whyNotCreate);
    }
    for (QAction* action : std::as_const(m_creatingActs))
        setAllowed(action, whyNotCreate);
    setBadge({estimatedKeyCount(facts.snapshot)});
    showChosen();
}

void KeysPage::followDetail(const QByteArray& key)
{
    const KeyDetail detail = *m_details.of(key);
    const bool isWritten = m_written.remove(key);
    if (detail.isAbsent)
        m_catalog.noteAbsent(key);
    else if (isWritten && detail.siblings > 0)
        m_catalog.notePresent(key);
    if (key == m_table->currentKey())
        m_acts->enableActions();
}

void KeysPage::followSelection()
{
    const std::optional<Key>& key = m_context.session.selectedKey();
    m_table->setCurrentKey(key ? key->bytes() : QByteArray());
}

void KeysPage::choose(const QByteArray& bytes)
{
    const Result<Key> key = Key::fromBytes(bytes);
    if (!key)
        return;
    const auto select = [this, key = *key] {
        m_context.session.select(key);
        followSelection();
    };
    if (m_editor->mayLeave(select))
        select();
    else // the view has not finished its own change of the selection yet
        QMetaObject::invokeMethod(this, &KeysPage::followSelection, Qt::QueuedConnection);
}

void KeysPage::showStatus()
{
    ListingStatus status = statusOf(m_catalog);
    if (m_table->sortsByDetails())
        describeOrder(status, m_catalog, m_details.surveyLeft());
    if (m_rows->isHeldBack())
        status.note = tr("The rows wait for the end of this selection.");
    m_search->setCount(status.count);
    m_table->setTextWhenEmpty(status.whenEmpty);
    m_foot->setStatus(status);
}

void KeysPage::showChosen()
{
    m_editor->setChosenCount(m_table->chosenCount());
    m_foot->setChosen(m_table->chosenCount(), m_acts->whyNotDelete());
    m_acts->enableActions();
}

} // namespace ringmaster
