// SPDX-License-Identifier: GPL-3.0-or-later
// KeysPage: what can be done to the selected keys.
#include "ui/flows/bulk/chosen_keys.h"
#include "ui/pages/keys/key_table_model.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/session/words.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QTableView>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int mostCopied = 100'000;
constexpr int mostRepaired = 256; // slots; beyond that a repair of everything is quicker

} // namespace

ChosenKeys KeysPage::chosen() const
{
    QList<ChosenKeys::Rows> rows;
    for (const QItemSelectionRange& range : m_table->selectionModel()->selection())
        rows.append({range.top(), range.bottom()});
    std::sort(rows.begin(), rows.end(),
              [](const ChosenKeys::Rows& a, const ChosenKeys::Rows& b) { return a.first < b.first; });
    return {m_listing.keys(), rows};
}

// One owner of each slot compares that slot with the others.
void KeysPage::repairChosen()
{
    if (chosenCount() == 0)
        return;
    const ClusterFacts& facts = m_context.session.facts();
    QMap<quint16, QString> owners;
    for (ChosenKeys keys = chosen(); !keys.atEnd() && owners.size() < mostRepaired;) {
        const Result<Key> key = Key::fromBytes(keys.next());
        if (!key)
            continue;
        for (const int member : primariesOf(facts, *key)) {
            const MemberSnapshot& each = facts.snapshot.members.at(member);
            if (each.reachable)
                owners.insert(slotOf(positionIn(facts, *key)).value, each.name);
        }
    }
    ClusterSource& source = m_context.session.source();
    const auto say = m_context.say;
    const auto failed = [say](const ClientResult<int>& begun) {
        if (!begun)
            say(tr("The repair did not begin: %1").arg(begun.error().message));
    };
    if (owners.isEmpty())
        return say(tr("No replica of these keys can be reached."));
    for (const MemberSnapshot& member : facts.snapshot.members) { // each compares only its own data
        if (owners.size() >= mostRepaired && member.reachable)
            source.clientOf(member.name).repair({}, this, failed);
    }
    for (auto owner = owners.cbegin(); owner != owners.cend() && owners.size() < mostRepaired; ++owner)
        source.clientOf(owner.value()).repair(Slot{owner.key()}, this, failed);
    m_context.say(tr("The replicas of these keys are being compared."));
}

void KeysPage::copyChosen()
{
    if (chosenCount() == 0)
        return;
    QStringList lines;
    for (ChosenKeys keys = chosen(); !keys.atEnd() && lines.size() < mostCopied;)
        lines.append(visibleBytes(keys.next()));
    QGuiApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
    m_context.say(tr("Copied %1.").arg(counted(lines.size(), tr("key"), tr("keys"))));
}

} // namespace ringmaster
