// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_acts.h"

#include "nodecore/base/utf8.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/pages/keys/key_catalog.h"
#include "ui/pages/keys/key_table.h"
#include "ui/pages/keys/prefix_tree.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>

namespace ringmaster {

namespace {

constexpr int mostCopied = 100'000;
constexpr int mostRepaired = 256; // keys; beyond that a repair of everything is quicker
// If more keys are selected, and they are all keys with a prefix, an act takes the prefix.
constexpr int mostNamedOfPrefix = 10'000;

} // namespace

KeyActs::KeyActs(Parts parts, QWidget* page)
    : QObject(page)
    , m_parts(parts)
    , m_page(page)
{
    KeyTable& table = parts.table;
    m_needKey.append(addAct(table, tr("Edit the value"), tr("F4"), [&table] { Q_EMIT table.editAsked(); }));
    m_merge = addAct(table, tr("Merge the siblings…"), {}, [this] { merge(m_parts.table.currentKey()); });
    m_needKey.append(
        addAct(table, tr("Copy the selected keys"), QKeySequence::Copy, [this] { copyChosen(); }));
    m_needKey.append(addAct(table, tr("Export the selected keys…"), {},
                            [this] { m_parts.bulk.askExport(choiceInTable()); }));
    m_repair = addAct(table, tr("Repair the selected keys"), {}, [this] { repairChosen(); });
    m_delete =
        addAct(table, tr("Delete the selected keys…"), QKeySequence::Delete, [this] { deleteChosen(); });
    m_undo = addAct(table, tr("Undo the last delete of keys"), QKeySequence::Undo,
                    [this] { m_parts.bulk.undo(); });
    m_exportPrefix = addAct(parts.tree, tr("Export the keys with this prefix…"), {}, [this] {
        if (const std::optional<QByteArray> prefix = m_parts.tree.selectedPrefix())
            m_parts.bulk.askExport(KeyChoice::withPrefix(*prefix));
    });
    m_deletePrefix =
        addAct(parts.tree, tr("Delete the keys with this prefix…"), QKeySequence::Delete, [this] {
            if (const std::optional<QByteArray> prefix = m_parts.tree.selectedPrefix())
                m_parts.bulk.askDelete(KeyChoice::withPrefix(*prefix));
        });
    parts.tree.addAction(m_undo);
}

// The shortcut works only in the view, so that Delete in the editor deletes no key.
QAction* KeyActs::addAct(QWidget& view, const QString& text, const QKeySequence& keys,
                         const std::function<void()>& act)
{
    auto* action = new QAction(text, m_page);
    action->setShortcut(keys);
    action->setShortcutContext(Qt::WidgetShortcut);
    connect(action, &QAction::triggered, this, act);
    view.addAction(action);
    m_page->addAction(action);
    return action;
}

QString KeyActs::whyNotDelete() const
{
    ClusterSource& source = m_parts.context.session.source();
    const bool isOne = m_parts.table.chosenCount() == 1;
    if (isOne)
        return whyNotWrite(source, m_parts.table.currentKey());
    return whyNotWriteAny(source); // the question checks each key
}

void KeyActs::enableActions()
{
    ClusterSource& source = m_parts.context.session.source();
    const KeyTable& table = m_parts.table;
    const int count = table.chosenCount();
    for (QAction* action : std::as_const(m_needKey))
        action->setEnabled(count > 0);
    setAllowed(m_merge, whyNotWrite(source, table.currentKey()),
               count == 1 && table.keyModel().isConflictAt(table.currentIndex().row()));
    setAllowed(m_repair, whyNot(source, UserRole::Operator), count > 0);
    setAllowed(m_undo, whyNotWriteAny(source));
    setAllowed(m_delete, whyNotDelete(), count > 0);
    const std::optional<QByteArray> prefix = m_parts.tree.selectedPrefix();
    m_exportPrefix->setEnabled(prefix.has_value());
    setAllowed(m_deletePrefix, whyNotWrite(source, prefix.value_or(QByteArray())), prefix.has_value());
}

KeyChoice KeyActs::choiceInTable() const
{
    const KeyListing& shown = m_parts.catalog.shown();
    const int count = m_parts.table.chosenCount();
    if (count > mostNamedOfPrefix && count == shown.keys().size() &&
        count == m_parts.table.keyModel().rowCount() && shown.hasAll() && shown.query().isOnlyPrefix())
        return KeyChoice::withPrefix(shown.query().prefix);
    return KeyChoice::named(m_parts.table.chosen());
}

void KeyActs::deleteChosen()
{
    if (m_parts.table.chosenCount() > 0)
        m_parts.bulk.askDelete(choiceInTable());
}

void KeyActs::exportListed()
{
    const KeyListing& shown = m_parts.catalog.shown();
    if (m_parts.table.chosenCount() > 1)
        return m_parts.bulk.askExport(choiceInTable());
    if (shown.query().isOnlyPrefix())
        return m_parts.bulk.askExport(KeyChoice::withPrefix(shown.query().prefix));
    if (!shown.hasAll())
        return m_parts.context.say(
            tr("The search is not complete. Let it end, or select the keys to export."));
    if (shown.keys().size() == 0)
        return m_parts.context.say(tr("The search has found no key to export."));
    m_parts.bulk.askExport(KeyChoice::named(ChosenKeys(shown.keys())));
}

void KeyActs::merge(const QByteArray& key)
{
    m_parts.context.openPage(QStringLiteral("conflicts"), isUtf8(key) ? textFromUtf8(key) : QString());
}

void KeyActs::copyChosen()
{
    QStringList lines;
    for (ChosenKeys keys = m_parts.table.chosen(mostCopied); !keys.atEnd();)
        lines.append(visibleBytes(keys.next()));
    QGuiApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
    const QString copied = counted(lines.size(), tr("key"), tr("keys"));
    m_parts.context.say(
        (lines.size() < m_parts.table.chosenCount() ? tr("Copied the first %1.") : tr("Copied %1."))
            .arg(copied));
}

// One owner of each slot compares that slot with the others.
void KeyActs::repairChosen()
{
    const ClusterFacts& facts = m_parts.context.session.facts();
    QMap<quint16, QString> owners;
    for (ChosenKeys keys = m_parts.table.chosen(mostRepaired); !keys.atEnd();) {
        const Result<Key> key = Key::fromBytes(keys.next());
        for (const int member : key ? primariesOf(facts, *key) : QList<int>()) {
            const MemberSnapshot& each = facts.snapshot.members.at(member);
            if (each.reachable)
                owners.insert(slotOf(positionIn(facts, *key)).value, each.name);
        }
    }
    const auto say = m_parts.context.say;
    if (owners.isEmpty())
        return say(tr("No replica of these keys can be reached."));
    ClusterSource& source = m_parts.context.session.source();
    const auto failed = [say](const ClientResult<int>& begun) {
        if (!begun)
            say(tr("The repair did not begin: %1").arg(begun.error().message));
    };
    if (m_parts.table.chosenCount() > mostRepaired) {
        for (const MemberSnapshot& member : reachableMembers(facts.snapshot.members))
            source.clientOf(member.name).repair({}, this, failed); // each compares only its own data
    } else {
        for (auto owner = owners.cbegin(); owner != owners.cend(); ++owner)
            source.clientOf(owner.value()).repair(Slot{owner.key()}, this, failed);
    }
    say(tr("The replicas of these keys are being compared."));
}

} // namespace ringmaster
