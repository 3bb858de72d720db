// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/conflicts_page.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/key_edit.h"
#include "ui/pages/conflicts/conflict_list.h"
#include "ui/pages/conflicts/conflict_view.h"
#include "ui/pages/conflicts/rule_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/merge/merge_draft.h"

#include <QAction>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int listWidth = 210;

} // namespace

PageSpec conflictsPage()
{
    return {
        .id = QStringLiteral("conflicts"),
        .name = ConflictsPage::tr("Conflicts"),
        .shortcut = QKeySequence(ConflictsPage::tr("Ctrl+3")),
        .width = PageWidth::Whole,
        .make = makePage<ConflictsPage>,
    };
}

ConflictsPage::ConflictsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_scan(context.session)
    , m_model(new ConflictModel(this))
    , m_guard(new DraftGuard({.unsaved = [this] { return draftName(); }}, this))
{
    build();
    connectParts();
    showConflicts();
}

void ConflictsPage::build()
{
    m_right = new QStackedWidget(this);
    m_empty = makeParagraph({}, QStringLiteral("secondary"), this, "noConflict");
    m_empty->setAlignment(Qt::AlignCenter);
    m_right->addWidget(m_empty);
    m_right->addWidget(buildConflict());
    QFrame* rule = makeRule("down", this);
    QHBoxLayout* layout = bareRow(this, 0);
    layout->addWidget(buildList());
    layout->addWidget(rule);
    layout->addWidget(m_right, 1);
    forwardFocus(this, m_list);
}

QWidget* ConflictsPage::buildList()
{
    auto* left = new QWidget(this);
    left->setFixedWidth(listWidth);
    m_subtitle = makeParagraph({}, QStringLiteral("secondary"), left, "conflictsSubtitle");
    m_list = new QListView(left);
    m_list->setObjectName(QStringLiteral("conflictList"));
    m_list->setAccessibleName(tr("Keys with siblings"));
    m_list->setModel(m_model);
    // A view whose current index was never set goes to its first row when it gets the focus. That would
    // replace an open key that the scan has not listed yet.
    m_list->setCurrentIndex({});
    m_list->setItemDelegate(new ConflictDelegate(m_context.theme, m_list));
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_byRule = new QPushButton(left);
    m_byRule->setObjectName(QStringLiteral("resolveByRule"));
    m_byRule->setToolTip(tr("Preview one rule on the selected keys, or on all"));
    auto* layout = new QVBoxLayout(left);
    layout->setContentsMargins(12, 14, 12, 12);
    layout->setSpacing(4);
    m_subtitle->setIndent(8);
    layout->addWidget(m_subtitle);
    layout->addSpacing(8);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_byRule);
    return left;
}

QWidget* ConflictsPage::buildConflict()
{
    auto* body = new QWidget(this);
    m_title = new ElidedLabel(QStringLiteral("title"), body);
    m_title->setObjectName(QStringLiteral("conflictKey"));
    m_state = makeLabel({}, QStringLiteral("warning"), body);
    m_view = new ConflictView(m_context.theme, body);
    auto* ring = new QPushButton(tr("Show on the ring"), body);
    ring->setProperty("kind", QStringLiteral("small"));
    connect(ring, &QPushButton::clicked, this, [this] {
        m_context.session.select(*m_key);
        m_context.openPage(QStringLiteral("live"), {});
    });
    auto* head = new QHBoxLayout;
    head->setSpacing(16);
    head->addWidget(m_title);
    head->addWidget(m_state);
    head->addStretch(1);
    head->addWidget(new CommandLink(
        m_context.session.source(), [this] { return mergeArguments(); }, body));
    head->addWidget(ring);
    auto* layout = new QVBoxLayout(body);
    layout->setContentsMargins(24, 14, 24, 12);
    layout->setSpacing(4);
    layout->addLayout(head);
    layout->addWidget(m_view, 1);
    return body;
}

void ConflictsPage::connectParts()
{
    connect(&m_scan, &ConflictScan::changed, this, &ConflictsPage::showConflicts);
    connect(&m_scan, &ConflictScan::changed, this, &ConflictsPage::readIfOutdated);
    connect(m_list, &QListView::clicked, this, &ConflictsPage::readIfOutdated);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& index) {
                if (m_isListing || !index.isValid())
                    return;
                const Result<Key> key = Key::fromBytes(m_model->rows().at(index.row()).key);
                if (key && m_key != *key)
                    askToOpen(*key);
            });
    auto* byRule = new QAction(tr("Resolve many conflicts by one rule…"), this);
    addAction(byRule);
    connect(byRule, &QAction::triggered, m_byRule, &QPushButton::click);
    connect(m_byRule, &QPushButton::clicked, this, &ConflictsPage::askForRule);
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ConflictsPage::showActs);
    connect(&m_context.session, &Session::factsChanged, this, &ConflictsPage::showActs);
    connect(m_view, &ConflictView::writeAsked, this, &ConflictsPage::write);
    connect(m_view, &ConflictView::said, this, [this](const QString& message) { m_context.say(message); });
}

void ConflictsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_scan.setWatched(true);
    if (m_key && !m_view->isEdited())
        readAgain();
    else
        showConflicts();
}

void ConflictsPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_scan.setWatched(false);
}

void ConflictsPage::showSubject(const QString& subject)
{
    const Result<Key> key = Key::fromBytes(subject.toUtf8());
    const bool isBeingMerged = key && m_key == *key && (m_view->isEdited() || m_writing);
    if (key && !isBeingMerged)
        askToOpen(*key);
}

// A person may be editing a merge, so the chosen key stays whatever happens to its row.
void ConflictsPage::listConflicts()
{
    m_isListing = true;
    m_model->setConflicts(m_scan.conflicts());
    showCurrentRow();
    m_isListing = false;
    showActs();
}

void ConflictsPage::showConflicts()
{
    listConflicts();
    const qsizetype count = m_scan.conflicts().size();
    const QString number = m_scan.isCut() ? tr("%1 and more").arg(grouped(count)) : grouped(count);
    setBadge({count > 0 ? number : QString(), count > 0 ? Health::Warning : Health::Good});
    QString words = count > 0             ? tr("%1 with siblings.").arg(counted(count, tr("key"), tr("keys")))
                    : m_scan.hasScanned() ? tr("No key has siblings.")
                                          : tr("Looking at all keys…");
    if (!m_scan.silent().isEmpty())
        words += tr(" Not asked: %1.").arg(m_scan.silent().join(QStringLiteral(", ")));
    m_subtitle->setText(words);
    m_empty->setText(count > 0
                         ? tr("Choose a key to see why it has siblings.")
                         : tr("Two clients that write the same key without reading each other's value leave "
                              "two siblings. Such keys are listed here."));
    if (!m_key && count > 0 && isVisible())
        m_list->setCurrentIndex(m_model->index(0));
}

QString ConflictsPage::draftName() const
{
    return m_view->isEdited() ? tr("your merge of %1").arg(briefBytes(m_key->bytes())) : QString();
}

void ConflictsPage::askToOpen(const Key& key)
{
    if (m_guard->mayDrop([this, key] { open(key); }))
        return open(key);
    // The list shows the open key again, after the click that has chosen the other one.
    QMetaObject::invokeMethod(this, &ConflictsPage::listConflicts, Qt::QueuedConnection);
}

void ConflictsPage::open(const Key& key)
{
    m_view->clear();
    m_key = key;
    m_asking.reset(); // answers about the previous key
    m_value.reset();
    m_histories.clear();
    m_isInDoubt = m_isInDoubt || m_writing;
    m_writing.reset();
    m_title->setWhole(visibleBytes(key.bytes()));
    showCurrentRow();
    showActs();
    m_state->setText(tr("reading…"));
    readAgain();
}

void ConflictsPage::readAgain()
{
    const auto show = [this](const ClientResult<ClientValue>& value) {
        finish(m_reading);
        m_right->setCurrentIndex(1);
        if (!value)
            return showUnread(value.error());
        if (m_view->isEdited() && !haveSameVersions(*value, *m_value))
            return; // the user has begun to merge during the read
        take(*value);
        showConflict();
        askHistories();
    };
    m_reading = m_context.session.source().port().read({.key = *m_key}, show);
}

// Another client may have resolved the open conflict, or made a new one. An edited merge stays.
void ConflictsPage::readIfOutdated()
{
    if (!m_key || m_reading || m_writing || !isVisible())
        return;
    const bool showsConflict = m_value && m_value->siblings.size() > 1;
    const int listed = m_scan.conflicts().value(m_key->bytes());
    const bool hasChanged =
        showsConflict ? listed != m_value->siblings.size() + m_value->siblingsLeft : listed > 0;
    if (hasChanged && !(showsConflict && m_view->isEdited()))
        readAgain();
}

void ConflictsPage::showUnread(const ClientError& error)
{
    m_state->setText(tr("cannot be read"));
    setLook(m_state, "role", QStringLiteral("warning"));
    m_view->showUnread(error.message);
}

void ConflictsPage::take(const ClientValue& value)
{
    m_value = value;
    m_sinceValue.start();
    if (std::all_of(value.siblings.begin(), value.siblings.end(), std::mem_fn(&ClientSibling::deleted)))
        m_value->siblings.clear(); // the answer to a delete lists tombstones; a read does not
    std::stable_sort(
        m_value->siblings.begin(), m_value->siblings.end(),
        [](const ClientSibling& a, const ClientSibling& b) { return a.writtenMs < b.writtenMs; });
}

void ConflictsPage::askHistories()
{
    m_histories.clear();
    m_asking = std::make_unique<QObject>();
    const ClusterFacts& facts = m_context.session.facts();
    for (const int member : primariesOf(facts, *m_key)) {
        const QString& name = facts.snapshot.members.at(member).name;
        m_context.session.source().clientOf(name).history(
            *m_key, m_asking.get(), [this](const ClientResult<ClientKeyHistory>& history) {
                if (!history)
                    return;
                m_histories.append(*history);
                showConflict();
            });
    }
}

void ConflictsPage::showConflict()
{
    const QList<ClientSibling>& siblings = m_value->siblings;
    const bool isConflict = siblings.size() > 1;
    m_state->setText(isConflict           ? tr("▲ %1 siblings").arg(siblings.size() + m_value->siblingsLeft)
                     : siblings.isEmpty() ? tr("deleted")
                                          : tr("✓ one value"));
    setLook(m_state, "role", isConflict ? QStringLiteral("warning") : QStringLiteral("good"));
    m_view->showValue(*m_key, *m_value, mergedHistory(m_histories), m_context.session.facts());
}

// A selection of several rows stays.
void ConflictsPage::showCurrentRow()
{
    QItemSelectionModel* selection = m_list->selectionModel();
    const QModelIndex row = m_key ? m_model->index(m_model->rowOf(m_key->bytes())) : QModelIndex();
    if (row != selection->currentIndex())
        selection->setCurrentIndex(row, selection->selectedRows().size() > 1
                                            ? QItemSelectionModel::NoUpdate
                                            : QItemSelectionModel::ClearAndSelect);
}

void ConflictsPage::showActs()
{
    ClusterSource& source = m_context.session.source();
    const qsizetype selected = m_list->selectionModel()->selectedRows().size();
    m_byRule->setText(selected > 1     ? tr("Resolve %1 keys…").arg(grouped(selected))
                      : m_scan.isCut() ? tr("Resolve these…")
                                       : tr("Resolve all…"));
    setAllowed(m_byRule, whyNotWriteAny(source), m_model->rowCount() > 0);
    if (m_key)
        m_view->setRefusal(whyNotWrite(source, m_key->bytes()));
}

QList<Key> ConflictsPage::keysForRule() const
{
    const QItemSelectionModel* selection = m_list->selectionModel();
    const bool takesAll = selection->selectedRows().size() < 2;
    QList<Key> keys;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const Result<Key> key = Key::fromBytes(m_model->rows().at(row).key);
        if (key && (takesAll || selection->isSelected(m_model->index(row))))
            keys.append(*key);
    }
    return keys;
}

void ConflictsPage::askForRule()
{
    auto* dialog = new RuleDialog(m_context.session, keysForRule(), this);
    connect(dialog, &QDialog::finished, &m_scan, &ConflictScan::scanNow);
    dialog->open();
}

QStringList ConflictsPage::mergeArguments() const
{
    return m_key ? QStringList{QStringLiteral("resolve")} + keyArguments(m_key->bytes()) : QStringList();
}

void ConflictsPage::write(const MergeDraft& draft)
{
    if (m_writing || !m_value)
        return;
    WriteOrder order{.key = *m_key,
                     .value = draft.deletesKey() ? WholeValue() : draft.value(),
                     .context = m_value->context,
                     .idempotencyId = m_order ? m_order->idempotencyId : QByteArray()};
    m_isInDoubt = m_isInDoubt && m_order == order;
    if (!m_isInDoubt) {
        order.idempotencyId = newWriteName();
        m_sentTtl = ttlAfter(order.value.ttl, std::chrono::milliseconds(m_sinceValue.elapsed()));
    }
    m_order = order;
    order.value.ttl = m_sentTtl;
    m_view->setBusy(true);
    order.replaced = wholeValuesOf(m_value->siblings, std::chrono::milliseconds(m_sinceValue.elapsed()));
    const auto take = [this](const ClientResult<ClientValue>& answer) { wrote(answer); };
    Session& session = m_context.session;
    if (draft.deletesKey()) {
        order.idempotencyId +=
            "-delete"; // so that it does not pass as a retry of the write of an empty value
        m_writing = session.writer().remove(order, take);
    } else {
        m_writing = session.writer().write(session.source().port(), order, take);
    }
}

void ConflictsPage::wrote(const ClientResult<ClientValue>& answer)
{
    finish(m_writing);
    m_view->setBusy(false);
    m_isInDoubt = !answer && (m_isInDoubt || answer.error().mayExist);
    if (!answer)
        return m_view->setFailure(
            (answer.error().mayExist
                 ? tr("It may have been written: %1 Your merge is still here; you can try again.")
                 : tr("It was not written: %1 Your merge is still here; try again."))
                .arg(answer.error().message));
    m_order.reset();
    take(*answer);

    m_context.session.selectRead(*m_key, *m_value);
    showConflict();
    askHistories();
    m_scan.scanNow();
}

} // namespace ringmaster
