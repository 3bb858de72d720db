// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/strict_card.h"

#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostPrefixRows = 4;

// An empty id would mean that no row is chosen.
QByteArray rowIdOf(const QByteArray& prefix)
{
    return '>' + prefix;
}

QString keysUnder(const QByteArray& prefix)
{
    return prefix.isEmpty() ? StrictCard::tr("all keys")
                            : StrictCard::tr("the keys under “%1”").arg(visibleBytes(prefix));
}

} // namespace

StrictCard::StrictCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Strict keys"), parent)
    , m_context(context)
    , m_table(new TextTable(context.theme, {{tr("Prefix")}}, this))
    , m_prefix(new QLineEdit(this))
    , m_add(makeButton(tr("Add"), "addStrictPrefix"))
    , m_remove(makeButton(tr("Remove…"), "removeStrictPrefix"))
{
    addText(tr("For locks, counters and unique names. A majority of the primaries decides each request, so "
               "there are no siblings, and only one side of a split answers."),
            u"secondary"_s);
    m_table->setObjectName(u"strictPrefixes"_s);
    m_table->setAccessibleName(tr("Strict prefixes"));
    body()->addWidget(m_table);
    m_prefix->setObjectName(u"strictPrefix"_s);
    m_prefix->setAccessibleName(tr("New strict prefix"));
    m_prefix->setPlaceholderText(tr("such as lock/"));
    m_prefix->setMinimumWidth(2 * m_prefix->sizeHint().width());
    addControls({m_prefix, m_add, m_remove});
    m_outcome = addText({}, u"secondary"_s);
    m_outcome->setObjectName(u"strictOutcome"_s);
    m_outcome->hide();
    addToHead(new CommandLink(context.session.source(), [this] {
        if (m_prefix->text().isEmpty())
            return QStringList{u"strict"_s, u"list"_s};
        return QStringList{u"strict"_s, u"add"_s, m_prefix->text()};
    }));
    connect(m_prefix, &QLineEdit::returnPressed, m_add, &QPushButton::click);
    connect(m_add, &QPushButton::clicked, this, &StrictCard::add);
    connect(m_remove, &QPushButton::clicked, this, &StrictCard::remove);
    connect(m_table, &TextTable::chosen, this, &StrictCard::showPrefixes);
    connect(&context.session, &Session::factsChanged, this, &StrictCard::showPrefixes);
    showPrefixes();
}

void StrictCard::showPrefixes()
{
    const ClusterSnapshot& cluster = m_context.session.facts().snapshot;
    QList<TextRow> rows;
    for (const QByteArray& prefix : cluster.strict.all())
        rows.append({rowIdOf(prefix), {{prefix.isEmpty() ? tr("(all keys)") : visibleBytes(prefix)}}});
    m_table->setRows(rows);
    m_table->fitHeight(mostPrefixRows);
    m_table->setHidden(rows.isEmpty());
    const QString forbidden = whyNot(m_context.session.source(), UserRole::Admin);
    setAllowed(m_add, forbidden, cluster.connected && !m_isChanging);
    setAllowed(m_remove, forbidden, cluster.connected && !m_isChanging && chosenPrefix());
}

std::optional<QByteArray> StrictCard::chosenPrefix() const
{
    const QByteArrayList& prefixes = m_context.session.facts().snapshot.strict.all();
    const auto chosen =
        prefixes.size() == 1 ? prefixes.begin() : std::ranges::find(prefixes, m_table->chosenId(), rowIdOf);
    return chosen == prefixes.end() ? std::nullopt : std::optional(*chosen);
}

void StrictCard::add()
{
    const QByteArray prefix = m_prefix->text().toUtf8();
    if (!prefix.isEmpty() && !m_context.session.mark().production)
        return change(prefix, true);
    DangerPrompt::ask({tr("Make %1 strict?").arg(keysUnder(prefix)),
                       tr("Their requests will fail without a majority of their primaries."),
                       tr("Make strict")},
                      m_context.session.mark(), this, [this, prefix] { change(prefix, true); });
}

void StrictCard::remove()
{
    if (const std::optional<QByteArray> chosen = chosenPrefix())
        DangerPrompt::ask({tr("Make %1 ordinary?").arg(keysUnder(*chosen)),
                           tr("They keep their values, but a split can then give a lock to two holders. The "
                              "prefix can be added again only when it has no keys."),
                           tr("Remove the prefix")},
                          m_context.session.mark(), this,
                          [this, prefix = *chosen] { change(prefix, false); });
}

void StrictCard::change(const QByteArray& prefix, bool isStrict)
{
    m_isChanging = true;
    m_outcome->setText(tr("Asking every member…"));
    m_outcome->show();
    showPrefixes();
    m_context.session.source().client().setStrict(
        prefix, isStrict, this, [this](const ClientResult<QJsonObject>& changed) {
            m_isChanging = false;
            m_outcome->setHidden(changed.has_value());
            if (changed)
                m_prefix->clear();
            else
                m_outcome->setText(tr("✕ %1").arg(visibleText(changed.error().message)));
            showPrefixes();
        });
}

} // namespace ringmaster
