// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/prefixes_card.h"

#include "nodecore/base/prefix_slip.h"
#include "ui/pages/settings/prefix_rows.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostPrefixRows = 5;
constexpr std::chrono::milliseconds askIndexesEvery{2000};
constexpr std::chrono::milliseconds askProgressEvery{500};

} // namespace

PrefixesCard::PrefixesCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Strict and indexed prefixes"), parent)
    , m_context(context)
    , m_table(new TextTable(context.theme, {{tr("Prefix")}, {tr("Strict"), 84}, {tr("Index"), 150}}, this))
    , m_progress(new TextTable(context.theme, {{tr("Node"), 110}, {tr("Index")}}, this))
    , m_prefix(new QLineEdit(this))
    , m_addStrict(makeButton(tr("Make strict"), this, "addStrictPrefix"))
    , m_removeStrict(makeButton(tr("Make ordinary…"), this, "removeStrictPrefix"))
    , m_addIndex(makeButton(tr("Add index"), this, "addIndex"))
    , m_removeIndex(makeButton(tr("Remove index…"), this, "removeIndex"))
{
    m_removeIndex->setProperty("tone", QStringLiteral("bad"));
    build();
    m_askAgain.setSingleShot(true);
    connect(&m_askAgain, &QTimer::timeout, this, &PrefixesCard::askForIndexes);
    connect(m_addStrict, &QPushButton::clicked, this, &PrefixesCard::askToAddStrict);
    connect(m_removeStrict, &QPushButton::clicked, this, &PrefixesCard::askToRemoveStrict);
    connect(m_addIndex, &QPushButton::clicked, this, &PrefixesCard::askToAddIndex);
    connect(m_removeIndex, &QPushButton::clicked, this, &PrefixesCard::askToRemoveIndex);
    connect(m_table, &TextTable::chosen, this, &PrefixesCard::showPrefixes);
    connect(&context.session, &Session::factsChanged, this, &PrefixesCard::showPrefixes);
    showPrefixes();
}

void PrefixesCard::build()
{
    addText(
        tr("Strict keys are for locks, counters and unique names: they have no siblings, and only one side "
           "of a split answers. An index lets clients read keys in order."),
        u"secondary"_s);
    m_prefix->setObjectName(u"newPrefix"_s);
    m_prefix->setAccessibleName(tr("New prefix"));
    m_prefix->setPlaceholderText(tr("such as lock/"));
    m_prefix->setMinimumWidth(m_prefix->sizeHint().width() * 3 / 2);
    addControls({m_prefix, m_addStrict, m_addIndex});
    addCommand(tr("Strict prefixes"), u"strict"_s);
    addCommand(tr("Indexes"), u"index"_s);
    m_table->setObjectName(u"prefixTable"_s);
    m_table->setAccessibleName(tr("Strict and indexed prefixes"));
    body()->addWidget(m_table);
    addControls({m_removeStrict, m_removeIndex});
    m_outcome = addText({}, u"secondary"_s);
    m_outcome->setObjectName(u"prefixOutcome"_s);
    m_outcome->hide();
    m_progress->setObjectName(u"indexProgress"_s);
    m_progress->setAccessibleName(tr("The index on each member"));
    body()->addWidget(m_progress);
}

void PrefixesCard::addCommand(const QString& title, const QString& command)
{
    const auto arguments = [this, command] {
        if (m_prefix->text().isEmpty())
            return QStringList{command, u"list"_s};
        return QStringList{command, u"add"_s} + keyArguments(m_prefix->text().toUtf8());
    };
    new PartCommand(title, m_context.session.source(), arguments, this);
}

void PrefixesCard::showEvent(QShowEvent* event)
{
    TitledCard::showEvent(event);
    askForIndexes();
}

void PrefixesCard::askForIndexes()
{
    if (!isVisible())
        return;
    if (cluster().indexed.isEmpty())
        return takeIndexes({});
    listIndexes(m_context.session.source().client(), this,
                [this](const ClientResult<QList<ClientIndex>>& indexes) {
                    takeIndexes(indexes.value_or(QList<ClientIndex>()));
                });
}

void PrefixesCard::takeIndexes(const QList<ClientIndex>& indexes)
{
    m_indexes = indexes;
    m_askAgain.start(std::ranges::all_of(indexes, &ClientIndex::isComplete) ? askIndexesEvery
                                                                            : askProgressEvery);
    showPrefixes();
}

void PrefixesCard::showPrefixes()
{
    m_table->setRows(PrefixRows::ofCluster(cluster(), m_indexes));
    m_table->fitHeight(mostPrefixRows);
    m_table->setHidden(m_table->rows().isEmpty());
    showProgress();
    const QString forbidden = whyNot(m_context.session.source(), UserRole::Admin);
    const bool isReady = cluster().connected && !m_isChanging;
    setAllowed(m_addStrict, forbidden, isReady);
    setAllowed(m_addIndex, forbidden, isReady);
    setAllowed(m_removeStrict, forbidden, isReady && chosenAmong(cluster().strict.all()));
    setAllowed(m_removeIndex, forbidden, isReady && chosenAmong(cluster().indexed));
}

// Of the unfinished indexes, shows the chosen one, or else the first.
void PrefixesCard::showProgress()
{
    QList<TextRow> shown;
    for (const ClientIndex& index : std::as_const(m_indexes)) {
        const QList<TextRow> rows = PrefixRows::ofProgress(index, m_context.session.facts().hues);
        if (!rows.isEmpty() && (shown.isEmpty() || PrefixRows::idOf(index.prefix) == m_table->chosenId())) {
            shown = rows;
            m_progress->setTitle(1, tr("Index of %1").arg(PrefixRows::keysUnder(index.prefix)));
        }
    }
    m_progress->setRows(shown);
    m_progress->fitHeight(mostPrefixRows);
    m_progress->setHidden(shown.isEmpty());
}

// While no row is chosen, the only prefix of a kind counts as chosen.
std::optional<QByteArray> PrefixesCard::chosenAmong(const QByteArrayList& prefixes) const
{
    if (prefixes.size() == 1 && !m_table->selectionModel()->hasSelection())
        return prefixes.first();
    const auto chosen = std::ranges::find(prefixes, m_table->chosenId(), PrefixRows::idOf);
    return chosen == prefixes.end() ? std::nullopt : std::optional(*chosen);
}

Danger PrefixesCard::questionOnSlip(const QByteArray& prefix)
{
    return {tr("Do you mean %1?").arg(PrefixRows::keysUnder(prefix)),
            tr("A prefix has no wildcards, and is no list."), tr("Add it as typed")};
}

void PrefixesCard::askToAddStrict()
{
    const QByteArray prefix = m_prefix->text().toUtf8();
    const auto add = [this, prefix] { changeStrict(prefix, Change::Add); };
    if (isSlipInKeptPrefix(m_prefix->text()))
        return DangerPrompt::ask(questionOnSlip(prefix), m_context.session.mark(), this, add);
    if (!prefix.isEmpty() && !m_context.session.mark().production)
        return add();
    DangerPrompt::ask({tr("Make %1 strict?").arg(PrefixRows::keysUnder(prefix)),
                       tr("Their requests will fail without a majority of their primaries."),
                       tr("Make strict")},
                      m_context.session.mark(), this, add);
}

void PrefixesCard::askToRemoveStrict()
{
    if (const std::optional<QByteArray> chosen = chosenAmong(cluster().strict.all()))
        DangerPrompt::ask(
            {tr("Make %1 ordinary?").arg(PrefixRows::keysUnder(*chosen)),
             tr("They keep their values, but lose their fencing numbers and linearizable reads. The "
                "prefix can be added again only when it has no keys."),
             tr("Make ordinary")},
            m_context.session.mark(), this,
            [this, prefix = *chosen] { changeStrict(prefix, Change::Remove); });
}

void PrefixesCard::askToAddIndex()
{
    const QByteArray prefix = m_prefix->text().toUtf8();
    const auto add = [this, prefix] { changeIndex(prefix, Change::Add); };
    if (isSlipInKeptPrefix(m_prefix->text()))
        return DangerPrompt::ask(questionOnSlip(prefix), m_context.session.mark(), this, add);
    if (!prefix.isEmpty() && !m_context.session.mark().production)
        return add();
    DangerPrompt::ask(
        {tr("Index %1?").arg(PrefixRows::keysUnder(prefix)),
         tr("Every node reads its whole store once. Creating and deleting these keys becomes slower."),
         tr("Add the index")},
        m_context.session.mark(), this, add);
}

void PrefixesCard::askToRemoveIndex()
{
    if (const std::optional<QByteArray> chosen = chosenAmong(cluster().indexed))
        DangerPrompt::ask(
            {tr("Remove the index of %1?").arg(PrefixRows::keysUnder(*chosen)),
             tr("The keys stay. Clients can no longer read them in order, unless another index covers them."),
             tr("Remove the index")},
            m_context.session.mark(), this,
            [this, prefix = *chosen] { changeIndex(prefix, Change::Remove); });
}

void PrefixesCard::changeStrict(const QByteArray& prefix, Change change)
{
    beginChange();
    const auto done = [this, prefix](const ClientResult<QJsonObject>& changed) {
        endChange(prefix, changed ? QString() : changed.error().message);
    };
    m_context.session.source().client().setStrict(prefix, change == Change::Add, this, done);
}

void PrefixesCard::changeIndex(const QByteArray& prefix, Change change)
{
    beginChange();
    const auto done = [this, prefix](const ClientResult<QList<ClientIndex>>& indexes) {
        if (indexes)
            takeIndexes(*indexes);
        endChange(prefix, indexes ? QString() : indexes.error().message);
    };
    const auto call = change == Change::Add ? addIndex : removeIndex;
    call(m_context.session.source().client(), prefix, this, done);
}

void PrefixesCard::beginChange()
{
    m_isChanging = true;
    m_prefix->setFocus(); // Disabling the pressed button would pass the focus to the next control.
    m_outcome->setText(tr("Asking the members…"));
    m_outcome->show();
    showPrefixes();
}

void PrefixesCard::endChange(const QByteArray& prefix, const QString& problem)
{
    m_isChanging = false;
    m_outcome->setHidden(problem.isEmpty());
    if (problem.isEmpty()) {
        if (m_prefix->text().toUtf8() == prefix) // the user may have typed the next one meanwhile
            m_prefix->clear();
        m_table->choose(PrefixRows::idOf(prefix));
    } else {
        m_outcome->setText(tr("✕ %1").arg(visibleText(problem)));
    }
    showPrefixes();
}

} // namespace ringmaster
