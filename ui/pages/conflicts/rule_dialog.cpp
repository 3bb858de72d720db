// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/rule_dialog.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/client_ttl.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/session/access/permissions.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QComboBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using RuleState = KeyResolution::State;

constexpr qsizetype ruleResultBytes = 1000;

QString keyCountWords(qsizetype count)
{
    return counted(count, RuleDialog::tr("key"), RuleDialog::tr("keys"));
}

QString resolutionWords(const Resolution& resolution)
{
    if (!resolution.value)
        return RuleDialog::tr("(deleted)");
    QString value = visibleBytes(resolution.value->bytes.left(ruleResultBytes));
    if (resolution.value->bytes.size() > ruleResultBytes)
        value += u'…';
    if (!resolution.value->contentType.isEmpty())
        value = RuleDialog::tr("%1 (%2)").arg(value, QString::fromLatin1(resolution.value->contentType));
    return resolution.value->ttl.count() == 0
               ? value
               : RuleDialog::tr("%1 (expires in %2)").arg(value, ttlText(resolution.value->ttl));
}

QString ruleResultWords(const KeyResolution& one)
{
    switch (one.state) {
    case RuleState::Unread:
        return {};
    case RuleState::Decided:
        return one.why.isEmpty() ? resolutionWords(one.resolution)
                                 : RuleDialog::tr("%1 (%2)").arg(resolutionWords(one.resolution), one.why);
    case RuleState::Written:
        return RuleDialog::tr("✓ %1").arg(resolutionWords(one.resolution));
    case RuleState::Undecided:
        return RuleDialog::tr("▲ Undecided: %1").arg(visibleText(one.why.left(ruleResultBytes)));
    case RuleState::NoConflict:
        return RuleDialog::tr("Left alone: it has no conflict");
    case RuleState::Changed:
        return RuleDialog::tr("▲ Left alone: it has changed since the preview");
    case RuleState::Failed:
        break;
    }
    return RuleDialog::tr("▲ The key %1").arg(one.why);
}

QString aboutRule(const MergeRule& rule)
{
    if (rule.kind == MergeRule::Kind::Union)
        return RuleDialog::tr("Keeps the changes of all siblings; removals only if the history has their "
                              "ancestor. A key whose siblings disagree on a field stays as it is.");
    if (rule.kind == MergeRule::Kind::Newest)
        return RuleDialog::tr(
            "The other siblings are dropped. The nodes' clocks decide, and a clock may be wrong.");
    return RuleDialog::tr("The other siblings are dropped. If %1 wrote several, its newest is kept.")
        .arg(rule.node);
}

} // namespace

RuleDialog::RuleDialog(Session& session, QList<Key> keys, QWidget* parent)
    : QDialog(parent)
    , m_session(session)
    , m_keys(std::move(keys))
    , m_rule(new QComboBox(this))
    , m_about(makeParagraph({}, u"secondary"_s, this))
    , m_table(new QTreeWidget(this))
    , m_summary(makeParagraph({}, u"strong"_s, this, "ruleSummary"))
    , m_progress(new QProgressBar(this))
    , m_apply(makeButton({}, this, "applyRule"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Resolve %1 by one rule").arg(keyCountWords(m_keys.size())));
    resize(980, 560);
    offerRules();
    build();
    connect(m_rule, &QComboBox::currentIndexChanged, this, &RuleDialog::preview);
    connect(m_apply, &QPushButton::clicked, this, &RuleDialog::askToApply);
    connect(&session, &Session::factsChanged, this, &RuleDialog::showState);
    preview();
}

void RuleDialog::offerRules()
{
    m_rule->setObjectName(u"mergeRule"_s);
    m_rule->setAccessibleName(tr("Rule"));
    m_rule->addItem(tr("Write the union of the JSON values"), mergeRuleName({MergeRule::Kind::Union}));
    m_rule->addItem(tr("Keep the newest sibling"), mergeRuleName({MergeRule::Kind::Newest}));
    for (const MemberSnapshot& member : m_session.facts().snapshot.members)
        m_rule->addItem(tr("Keep the sibling that %1 wrote").arg(member.name),
                        mergeRuleName({MergeRule::Kind::Node, member.name}));
}

void RuleDialog::build()
{
    m_table->setObjectName(u"rulePreview"_s);
    m_table->setAccessibleName(tr("What the rule makes of each key"));
    m_table->setHeaderLabels({tr("Key"), tr("Siblings"), tr("Becomes")});
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setColumnWidth(0, 170);
    m_table->setColumnWidth(1, 380);
    m_progress->setTextVisible(false);
    m_progress->setMaximumWidth(160);
    auto* head = new QHBoxLayout;
    head->addWidget(m_rule);
    head->addWidget(m_about, 1);
    auto* buttons = new DialogButtons(this);
    m_close = buttons->cancelButton();
    buttons->addAside(new CommandLink(
        m_session.source(), [this] { return arguments(); }, this));
    buttons->addAside(m_progress);
    buttons->addMain(m_apply);
    buttons->pressOnReturn(m_close);
    QVBoxLayout* layout = dialogColumn(this, 12);
    layout->addWidget(makeLabel(windowTitle(), u"title"_s, this));
    layout->addLayout(head);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_summary);
    layout->addLayout(buttons);
}

MergeRule RuleDialog::rule() const
{
    return mergeRuleNamed(m_rule->currentData().toString()).value_or(MergeRule());
}

QStringList RuleDialog::arguments() const
{
    const bool areText = std::ranges::all_of(
        m_keys, [](const Key& key) { return visibleBytes(key.bytes()).toUtf8() == key.bytes(); });
    QStringList words{u"resolve"_s, u"--rule"_s, mergeRuleName(rule())};
    if (!areText)
        words << u"--key-base64"_s;
    words << u"--"_s;
    for (const Key& key : m_keys)
        words << textFromUtf8(areText ? key.bytes() : key.bytes().toBase64());
    return words;
}

void RuleDialog::preview()
{
    const ClusterFacts& facts = m_session.facts();
    m_isApplied = false;
    m_about->setText(aboutRule(rule()));
    m_table->clear();
    for (const Key& key : std::as_const(m_keys))
        m_table->addTopLevelItem(new QTreeWidgetItem(QStringList{visibleBytes(key.bytes())}));
    run(std::make_unique<ResolveJob>(facts.snapshot, reachableNodes(m_session),
                                     ResolveJob::Request{m_keys, rule(), facts.actors}));
}

void RuleDialog::run(std::unique_ptr<ResolveJob> job)
{
    m_resolver = std::move(job);
    connect(m_resolver.get(), &ResolveJob::keyDone, this, &RuleDialog::showKey);
    connect(m_resolver.get(), &BulkJob::finished, this, &RuleDialog::showState);
    m_resolver->begin();
    showState();
}

void RuleDialog::askToApply()
{
    if (m_isApplied)
        return preview();
    const auto apply = [this] {
        m_isApplied = true;
        run(m_resolver->realJob());
    };
    const QString keys = keyCountWords(m_resolver->count(RuleState::Decided));
    m_session.writer().permitJob({.question = tr("Resolve the %1 that the preview has decided?").arg(keys),
                                  .losses = {aboutRule(rule())},
                                  .act = m_apply->text()},
                                 this, apply);
}

void RuleDialog::reject()
{
    if (m_isApplied && !m_resolver->isFinished())
        return m_resolver->cancel();
    QDialog::reject();
}

void RuleDialog::showKey(qsizetype index)
{
    const KeyResolution& one = m_resolver->keys().at(index);
    QStringList siblings;
    for (const ClientSibling& sibling : one.siblings)
        siblings.append(dotWords(m_session.facts(), sibling.dot) + u' ' +
                        (sibling.deleted ? tr("(deleted)") : visibleBytes(sibling.value)));
    if (one.siblingCount > siblings.size())
        siblings.append(tr("and %1 more").arg(one.siblingCount - siblings.size()));
    QTreeWidgetItem* row = m_table->topLevelItem(static_cast<int>(index));
    row->setText(1, siblings.join(u"  ·  "_s));
    row->setToolTip(1, plainToolTip(siblings.join(u'\n')));
    row->setText(2, ruleResultWords(one));
    row->setToolTip(2, plainToolTip(row->text(2)));
    if (one.state == RuleState::Changed)
        m_table->scrollToItem(row);
    m_progress->setValue(static_cast<int>(m_resolver->report().share * 100));
}

void RuleDialog::showState()
{
    const bool isBusy = !m_resolver->isFinished();
    const qsizetype decided = m_resolver->count(RuleState::Decided);
    QStringList words;
    for (const auto& [state, text] :
         {std::pair{RuleState::Written, tr("%1 resolved")},
          {RuleState::Decided, m_isApplied ? tr("%1 not written") : tr("%1 to resolve")},
          {RuleState::Changed, tr("%1 changed since the preview")},
          {RuleState::Undecided, tr("%1 that the rule cannot decide")},
          {RuleState::NoConflict, tr("%1 without a conflict")},
          {RuleState::Failed, tr("%1 failed")}}) {
        if (const qsizetype count = m_resolver->count(state); count > 0)
            words.append(text.arg(keyCountWords(count)));
    }
    m_summary->setText(!isBusy       ? words.join(u" · "_s)
                       : m_isApplied ? tr("Writing…")
                                     : tr("Reading the keys…"));
    m_progress->setVisible(isBusy);
    m_rule->setEnabled(!(isBusy && m_isApplied));
    m_close->setText(m_isApplied && !isBusy ? tr("Close") : tr("Cancel"));
    m_apply->setText(m_isApplied ? tr("Preview again")
                     : isBusy    ? tr("Resolve")
                                 : tr("Resolve %1").arg(keyCountWords(decided)));
    QString refusal;
    for (const KeyResolution& one : m_resolver->keys()) {
        if (refusal.isEmpty() && !m_isApplied && one.state == RuleState::Decided)
            refusal = whyNotWrite(m_session.source(), one.key.bytes());
    }
    setAllowed(m_apply, refusal, !isBusy && (m_isApplied || decided > 0));
}

} // namespace ringmaster
