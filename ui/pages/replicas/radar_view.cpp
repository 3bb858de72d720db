// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/radar_view.h"

#include "nodecore/client/inspection/replica_calls.h"
#include "nodecore/lab/check/scratch_keys.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QCheckBox>
#include <QDateTime>
#include <QHeaderView>
#include <QLineEdit>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds listInterval{2};
constexpr std::chrono::seconds radarInterval{1};
constexpr int mostVoterRows = 12;
constexpr qsizetype mostTombstones = 500;

bool isTestKey(const QByteArray& key)
{
    return key.startsWith(check::commonPrefix) || key.startsWith(storyKeyPrefix);
}

} // namespace

RadarView::RadarView(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_tombstones(context.session, [this] { showTombstones(); })
    , m_states(context.session, [this] { showRadar(); })
{
    QHBoxLayout* layout = bareRow(this, 20);
    layout->addWidget(buildList(), 1);
    layout->addWidget(new ScrollBody(buildRadar(), this), 3);
    forwardFocus(this, m_list);
    showRadar();
}

QWidget* RadarView::buildList()
{
    auto* part = new QWidget(this);
    part->setMinimumWidth(200);
    m_field = new QLineEdit(part);
    m_field->setObjectName(QStringLiteral("radarKey"));
    m_field->setAccessibleName(tr("Key"));
    m_field->setPlaceholderText(tr("Another key"));
    m_list = new TextTable(m_context.theme, {{tr("Deleted key")}, {tr("Age"), 64, Qt::AlignRight}}, part);
    m_list->setObjectName(QStringLiteral("tombstones"));
    m_list->allowSorting();
    m_list->setAccessibleName(tr("Deleted keys that still have a tombstone"));
    m_showsTestKeys = new QCheckBox(part);
    m_showsTestKeys->setObjectName(QStringLiteral("showTestKeys"));
    m_showsTestKeys->setToolTip(tr("Keys that a check or a story has written and deleted"));
    m_showsTestKeys->hide();
    connect(m_showsTestKeys, &QCheckBox::toggled, this, &RadarView::showTombstones);
    m_listNote = makeParagraph({}, QStringLiteral("secondary"), part, "tombstonesNote");
    QVBoxLayout* layout = bareColumn(part);
    layout->addWidget(m_field);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_showsTestKeys);
    layout->addWidget(m_listNote);
    const auto showBytes = [this](const QByteArray& bytes) {
        if (const Result<Key> key = Key::fromBytes(bytes))
            showKey(*key);
        else
            m_context.say(key.error().message);
    };
    connect(m_list, &TextTable::chosen, this, showBytes);
    connect(m_field, &QLineEdit::returnPressed, this,
            [this, showBytes] { showBytes(m_field->text().toUtf8()); });
    return part;
}

QWidget* RadarView::buildRadar()
{
    auto* part = new QWidget(this);
    m_keyName = new ElidedLabel(QStringLiteral("mono"), part);
    m_headline = makeParagraph({}, QStringLiteral("headline"), part, "radarHeadline");
    m_explanation = makeParagraph({}, QStringLiteral("secondary"), part, "radarExplanation");
    m_details = buildDetails(part);
    QVBoxLayout* layout = bareColumn(part, 4);
    layout->addWidget(m_keyName);
    layout->addWidget(m_headline);
    layout->addWidget(m_explanation);
    layout->addWidget(m_details);
    layout->addStretch(1);
    return part;
}

QWidget* RadarView::buildDetails(QWidget* parent)
{
    auto* part = new QWidget(parent);
    m_steps = new TextTable(m_context.theme, {{{}, 150}, {}}, part);
    m_steps->setObjectName(QStringLiteral("reapSteps"));
    m_steps->setAccessibleName(tr("The steps of the removal"));
    m_steps->horizontalHeader()->hide();
    m_voters =
        new TextTable(m_context.theme, {{tr("Member"), 84}, {tr("Holds")}, {tr("Still has to")}}, part);
    m_voters->setObjectName(QStringLiteral("voters"));
    m_voters->setAccessibleName(tr("The members that have to vote"));
    m_threats = makeParagraph({}, QStringLiteral("body"), part, "threats");
    QVBoxLayout* layout = bareColumn(part, 4);
    const auto addSection = [&](const QString& title, QWidget* content) {
        layout->addSpacing(14);
        layout->addWidget(makeLabel(title, QStringLiteral("section"), part));
        layout->addWidget(content);
    };
    addSection(tr("WHO STILL HAS TO SAY WHAT"), m_voters);
    addSection(tr("WHAT WOULD BRING THE VALUE BACK"), m_threats);
    addSection(tr("STEPS BEFORE THE REMOVAL"), m_steps);
    return part;
}

void RadarView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    m_tombstones.start(listInterval, [](NodeClient& member, QObject* context, auto done) {
        askTombstones(member, {}, context, std::move(done));
    });
    watchKey();
}

void RadarView::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_tombstones.stop();
    m_states.stop();
}

void RadarView::showKey(const Key& key)
{
    m_key = key;
    m_list->choose(key.bytes());
    if (isVisible())
        watchKey();
}

void RadarView::watchKey()
{
    if (!m_key)
        return;
    m_states.start(radarInterval, [key = *m_key](NodeClient& member, QObject* context, auto done) {
        askReapState(member, key, context, std::move(done));
    });
    showRadar();
}

void RadarView::showTombstones()
{
    std::map<QByteArray, qint64> deletedMs;
    bool hasMore = false;
    for (const auto& [member, page] : m_tombstones.answers()) {
        hasMore |= !page.next.cursor.isEmpty();
        for (const ClientCopy& copy : page.copies) {
            for (const ClientSibling& tombstone : copy.siblings)
                deletedMs[copy.key] = std::max(deletedMs[copy.key], tombstone.writtenMs);
        }
    }
    QList<QByteArray> keys;
    QList<QByteArray> testKeys;
    for (const auto& [key, ms] : deletedMs)
        (isTestKey(key) ? testKeys : keys).append(key);
    if (m_showsTestKeys->isChecked())
        keys += testKeys;
    m_showsTestKeys->setText(tr("Show %1").arg(counted(testKeys.size(), tr("test key"), tr("test keys"))));
    m_showsTestKeys->setVisible(!testKeys.isEmpty());
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    QList<TextRow> rows;
    for (const QByteArray& key : keys.mid(0, mostTombstones))
        rows.append({key,
                     {{visibleBytes(key), FontRole::Mono},
                      {.text = durationWords(nowMs - deletedMs.at(key)),
                       .font = FontRole::Secondary,
                       .number = -deletedMs.at(key)}}});
    m_list->setRows(rows);
    m_list->setEmptyText(m_tombstones.answers().empty() ? tr("No member answers.")
                         : !testKeys.isEmpty()          ? tr("Only test keys were found.")
                         : hasMore                      ? tr("There is no tombstone among the first keys.")
                                                        : tr("No member that answers holds a tombstone."));
    m_listNote->setText(tr("There may be more. Type a key above."));
    m_listNote->setVisible(hasMore || keys.size() > rows.size());
    if (const Result<Key> first = Key::fromBytes(rows.value(0).id); first && !m_key)
        showKey(*first);
}

void RadarView::showRadar()
{
    const ClusterFacts& facts = m_context.session.facts();
    Radar radar{tr("A delete leaves a tombstone"),
                tr("The tombstone keeps old copies from bringing the value back, and is removed when no old "
                   "copy is left. Delete a key to watch this here.")};
    if (m_key)
        radar = m_states.isSettled() ? radarOf(facts, *m_key, m_states.answers())
                                     : Radar{tr("Asking the members…"), {}};
    m_keyName->setVisible(m_key.has_value());
    m_keyName->setWhole(m_key ? visibleBytes(m_key->bytes()) : QString());
    m_headline->setText(radar.headline);
    m_explanation->setText(radar.explanation);
    m_threats->setText(radar.threats.join(QLatin1Char('\n')));
    QList<TextRow> steps;
    for (const Radar::Step& step : radar.steps)
        steps.append({QByteArray::number(steps.size()),
                      {{step.name, FontRole::Body, step.health}, {step.state, FontRole::Secondary}}});
    m_steps->setRows(steps);
    m_steps->fitHeight(static_cast<int>(steps.size()));
    QList<TextRow> voters;
    for (const Radar::Voter& voter : radar.voters) {
        const NodeSign sign = voter.obstacle == Radar::Obstacle::Silent ? NodeSign::Crossed : NodeSign::Solid;
        voters.append({voter.name.toUtf8(),
                       {{.text = voter.name,
                         .font = FontRole::Strong,
                         .hue = facts.hues.hueOf(voter.name),
                         .sign = sign},
                        {voter.holds},
                        {voter.task, FontRole::Body,
                         voter.obstacle == Radar::Obstacle::None ? Health::Good : Health::Warning}}});
    }
    m_voters->setRows(voters);
    m_voters->fitHeight(mostVoterRows);
    m_details->setVisible(!voters.isEmpty());
}

} // namespace ringmaster
