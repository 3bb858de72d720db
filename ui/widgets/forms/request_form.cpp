// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/request_form.h"

#include "ui/session/session.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/message_area.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/sibling_list.h"
#include "ui/widgets/forms/write_effect.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int fieldPadding = 24;

bool reachAlike(const MemberSnapshot& a, const MemberSnapshot& b)
{
    return a.name == b.name && a.reachable == b.reachable && a.cannotReach == b.cannotReach;
}

} // namespace

RequestForm::RequestForm(Kind kind, QWidget* parent)
    : QWidget(parent)
    , m_kind(std::move(kind))
    , m_grid(std::make_unique<FormGrid>(new QGridLayout(this), this))
    , m_messages(new MessageArea(this))
    , m_advice(makeParagraph({}, QStringLiteral("warning"), this))
    , m_siblings(new SiblingList(this))
    , m_outcome(new OutcomeView(m_siblings, this))
{
    m_siblings->setObjectName(m_kind.name + QStringLiteral("Siblings"));
    m_advice->setObjectName(m_kind.name + QStringLiteral("Advice"));
    m_advice->hide();
    m_grid->showErrorsIn(m_messages->lines());
    m_key = addLine(tr("Key"), m_kind.name + QStringLiteral("Key"), true);
    connect(m_key, &QLineEdit::textChanged, this, &RequestForm::forgetOtherKey);
    connect(m_key, &QLineEdit::textChanged, this,
            [this] { showQuorum(m_hasChosenSmallSide && m_wasStrict); });
    connect(m_key, &QLineEdit::textEdited, this, &RequestForm::keyTyped);
    connect(m_siblings, &SiblingList::clockTaken, this, [this](const SiblingClock& clock) {
        if (const std::optional<KeyAnswer> shown = m_shown)
            Q_EMIT clockTaken(*shown, clock);
    });
}

RequestForm::~RequestForm() = default;

QLineEdit* RequestForm::addLine(const QString& label, const QString& name, bool isData)
{
    return sendingOnReturn(m_grid->addLine(label, name, isData));
}

QLineEdit* RequestForm::addLineBeside(QLineEdit* last, const QString& label, const QString& name)
{
    m_paired << last << m_grid->addLineBeside(label, name);
    return sendingOnReturn(m_paired.last());
}

QLineEdit* RequestForm::sendingOnReturn(QLineEdit* edit)
{
    connect(edit, &QLineEdit::returnPressed, this, &RequestForm::submit);
    connect(edit, &QLineEdit::textEdited, this, [this, edit] { m_grid->setError(edit, {}); });
    return edit;
}

QLineEdit* RequestForm::addQuorum(const QString& label)
{
    m_quorum = addLine(label, m_kind.name + QStringLiteral("Quorum"), false);
    return m_quorum;
}

void RequestForm::addButton(RequestButton* button, const QString& siblings, const QList<QWidget*>& links,
                            QWidget* moreActs)
{
    m_button = button;
    m_siblings->setAccessibleName(siblings);
    auto* layout = static_cast<QGridLayout*>(this->layout());
    layout->setContentsMargins(20, 4, 20, 6);
    layout->setHorizontalSpacing(8);
    layout->setVerticalSpacing(8);
    auto* command = new CommandLink([this] { return commandLine(); }, this);
    command->gatherFrom(this, button->text());
    m_command = command;
    m_command->setObjectName(m_kind.name + QStringLiteral("Command"));
    m_command->hide();
    auto* acts = new QGridLayout;
    acts->setSpacing(8);
    acts->addWidget(m_button, 0, 0);
    for (QWidget* link : links) {
        QSizePolicy policy = link->sizePolicy();
        policy.setRetainSizeWhenHidden(true);
        link->setSizePolicy(policy);
        acts->addWidget(link, 0, 1, Qt::AlignLeft);
    }
    acts->setColumnStretch(1, 1);
    acts->addWidget(m_command, 0, 2);
    layout->addLayout(acts, m_grid->rows(), 0, 1, 2);
    if (moreActs != nullptr)
        layout->addWidget(moreActs, m_grid->rows() + 1, 0, 1, 2);
    layout->addWidget(m_messages, m_grid->rows() + 2, 0, 1, 2);
    layout->setRowStretch(m_grid->rows() + 2, 1);
    QVBoxLayout* lines = m_messages->lines();
    lines->addWidget(m_advice);
    lines->addWidget(m_outcome);
    lines->addStretch(1);
    connect(m_button, &RequestButton::asked, this, &RequestForm::submit);
    connect(m_button, &RequestButton::cancelAsked, this, &RequestForm::cancel);
}

void RequestForm::setRowsPinned(bool arePinned)
{
    m_outcome->setRowsPinned(arePinned);
}

void RequestForm::setFacts(const ClusterFacts& facts, const QString& through)
{
    const ClusterSnapshot& s = facts.snapshot;
    if (!std::ranges::equal(s.members, m_facts.snapshot.members, reachAlike))
        m_outcome->markEarlier();
    m_facts = facts;
    const bool isChoice = std::exchange(m_through, through) != through;
    m_hasChosenSmallSide = sizeOfSmallSide() > 0 && (isChoice || m_hasChosenSmallSide);
    showQuorum(isChoice);
    for (QLineEdit* field : std::as_const(m_paired))
        field->setMinimumWidth(field->fontMetrics().horizontalAdvance(field->placeholderText()) +
                               fieldPadding);
    followFacts(isChoice);
}

void RequestForm::chooseSide()
{
    m_hasChosenSmallSide = sizeOfSmallSide() > 0;
    showQuorum(true);
}

void RequestForm::setSession(Session& session)
{
    m_source = &session.source();
    m_writer = &session.writer();
    m_command->show();
    followFacts(false);
}

QStringList RequestForm::nodeOptions() const
{
    const QList<QUrl> urls = m_through.isEmpty() ? QList<QUrl>() : m_source->clientOf(m_through).nodes();
    return urls.isEmpty() ? QStringList() : QStringList{QStringLiteral("--url"), urls.first().toString()};
}

RequestForm::Send RequestForm::sending(const UpdateOrder& order)
{
    return [this, order](const ClientCallback<ClientValue>& done) {
        auto call = std::make_unique<QObject>();
        m_writer->update(m_through.isEmpty() ? m_source->client() : m_source->clientOf(m_through), order,
                         call.get(), [this, done](const ClientResult<ClientValue>& result) {
                             if (const QString id = traceIdOf(result); !id.isEmpty())
                                 Q_EMIT updateTraced(id);
                             done(result);
                         });
        return call;
    };
}

QString RequestForm::commandLine() const
{
    const Result<Key> key = checkKey(m_key->text());
    const Result<std::optional<int>> quorum = typedQuorum();
    if (m_source == nullptr || !key || !quorum)
        return {};
    QStringList options = nodeOptions();
    if (*quorum)
        options << QStringLiteral("--quorum") << QString::number(**quorum);
    return command(*key, options);
}

bool RequestForm::holdsKey(const Key& key) const
{
    return m_key->text().toUtf8() == key.bytes();
}

std::optional<Key> RequestForm::strictKey() const
{
    const Result<Key> key = checkKey(m_key->text());
    return key && isStrict(m_facts, *key) ? std::optional(*key) : std::nullopt;
}

Result<std::optional<int>> RequestForm::typedQuorum() const
{
    const Result<std::optional<int>> quorum = checkQuorum(m_quorum->text(), m_facts.snapshot.replicas);
    const std::optional<Key> strict = strictKey();
    if (!strict || !quorum || !*quorum || **quorum >= majorityFor(m_facts, *strict))
        return quorum;
    return failure(ErrorCode::Malformed, tr("A strict key needs a majority of its primaries: %1, or empty.")
                                             .arg(majorityFor(m_facts, *strict)));
}

int RequestForm::sizeOfSmallSide() const
{
    for (const ClusterSide& side : m_facts.sides) {
        if (m_facts.sides.size() > 1 && side.members.contains(m_through) &&
            side.members.size() < m_facts.snapshot.*m_kind.quorum)
            return static_cast<int>(side.members.size());
    }
    return 0;
}

QString RequestForm::adviceOnStrictKey(const Key& key) const
{
    const bool isOnDecidingSide = std::ranges::any_of(m_facts.sides, [&](const ClusterSide& side) {
        return side.members.contains(m_through) && !lacksMajority(side.members, m_facts, key);
    });
    const QString node = decidingNode(m_facts, key);
    if (isUndecided(m_facts, key))
        return tr("This strict key has no majority now.");
    return node.isEmpty() || isOnDecidingSide
               ? QString()
               : tr("This strict key needs the side of %1. Choose it with “through”.").arg(node);
}

// A weaker quorum is filled in only when the user chooses a small side, never because a split arrives.
void RequestForm::showQuorum(bool mayLower)
{
    const ClusterSnapshot& s = m_facts.snapshot;
    const std::optional<Key> strict = strictKey();
    m_wasStrict = strict.has_value();
    const int usual = strict ? majorityFor(m_facts, *strict) : s.*m_kind.quorum;
    m_quorum->setPlaceholderText(s.replicas > 0 ? tr("%1 of %2").arg(usual).arg(s.replicas) : QString());
    const QString lowered = !strict && sizeOfSmallSide() > 0 ? QString::number(sizeOfSmallSide()) : QString();
    const bool isUntouched =
        m_quorum->text().isEmpty() || (m_quorum->text() == m_lowered && !m_quorum->isModified());
    if (isUntouched && (mayLower || lowered.isEmpty())) {
        m_quorum->setText(lowered);
        m_lowered = lowered;
    }
    QString advice;
    if (strict)
        advice = adviceOnStrictKey(*strict);
    else if (!lowered.isEmpty())
        advice = tr("The side of %1 is too small for a quorum of %2.").arg(m_through).arg(usual) +
                 (m_quorum->text() == lowered ? tr(" This form asks for %1.") : tr(" Only %1 can work."))
                     .arg(lowered);
    else if (m_facts.sides.size() > 1 && m_through.isEmpty())
        advice = tr("The network is split. Choose a side with “through”.");
    m_advice->setText(advice);
    m_advice->setVisible(!advice.isEmpty());
}

QString RequestForm::problemOfNode() const
{
    if (m_through.isEmpty())
        return {};
    const NodeRow* row = m_facts.node(m_through);
    const MemberSnapshot* member = m_facts.member(m_through);
    if (row == nullptr || member == nullptr)
        return tr("Nothing was sent, because %1 is not a member. Choose another node with “through”.")
            .arg(m_through);
    if (row->state != NodeState::Down && row->state != NodeState::Stopped && row->state != NodeState::Paused)
        return {};
    return tr("Nothing was sent, because %1 does not answer (%2). Choose another node with “through”.")
        .arg(m_through, stateWords(*row));
}

void RequestForm::offerKey(const QString& key)
{
    const bool isTyped = m_key->isModified() && !m_key->text().isEmpty() && m_key->text() != m_sentKey;
    if (key != m_key->text() && !isTyped && !holdsInput())
        setKey(key);
}

void RequestForm::setKey(const QString& key)
{
    if (key != m_key->text())
        aboutToSetKey();
    m_key->setText(key);
    m_grid->setError(m_key, {});
}

void RequestForm::focusKey()
{
    m_key->setFocus(Qt::ShortcutFocusReason);
    m_key->selectAll();
}

bool RequestForm::hasKey() const
{
    return !m_key->text().isEmpty();
}

void RequestForm::forgetOtherKey()
{
    m_grid->setError(m_key, {});
    if (m_call || m_shownKey.isEmpty() || m_shownKey == m_key->text())
        return;
    m_outcome->clear();
    m_siblings->clear();
    m_shownKey.clear();
}

void RequestForm::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_call)
        return cancel();
    QWidget::keyPressEvent(event);
}

void RequestForm::submit()
{
    if (m_call || !m_button->isEnabled())
        return;
    m_messages->verticalScrollBar()->setValue(0);
    m_grid->clearErrors();
    const Result<Key> key = checkKey(m_key->text());
    const Result<std::optional<int>> quorum = typedQuorum();
    if (!key)
        m_grid->setError(m_key, key.error().message);
    if (!quorum)
        m_grid->setError(m_quorum, quorum.error().message);
    if (!key || !quorum)
        (key ? m_quorum : m_key)->setFocus();
    const Send send = key && quorum ? prepare(*key, *quorum) : Send();
    m_outcome->clear(); // the result of the previous request
    if (!send)
        return;
    m_siblings->clear();
    m_shownKey = m_sentKey = m_key->text();
    if (const QString problem = problemOfNode(); !problem.isEmpty()) {
        ClientError error;
        error.message = problem;
        Q_EMIT ended({key->bytes(), tr("Not sent"), Health::Bad});
        return m_outcome->showFailed(error, {});
    }
    m_button->setBusy(true);
    Q_EMIT asked(m_shownKey);
    m_call =
        send([this, asked = *key](const ClientResult<ClientValue>& result) { showAnswer(asked, result); });
}

void RequestForm::cancel()
{
    m_call.reset();
    m_button->setBusy(false);
    m_outcome->showNote(m_kind.cancelled);
}

void RequestForm::stopWaiting()
{
    finish(m_call);
    m_button->setBusy(false);
}

void RequestForm::showAnswer(const Key& key, const ClientResult<ClientValue>& result)
{
    stopWaiting();
    const QString otherKey = holdsKey(key) ? QString() : m_shownKey;
    if (!result) {
        m_outcome->showFailed(result.error(), otherKey);
        Q_EMIT ended({key.bytes(), result.error().mayExist ? tr("Not confirmed") : tr("Failed"),
                      result.error().mayExist ? Health::Warning : Health::Bad});
        if (result.error().status >= 500)
            Q_EMIT missedQuorum(key);
        return takeFailure(key, result.error());
    }
    m_outcome->showDone(m_kind.verb, m_kind.letter, *result, otherKey);
    m_siblings->setRows(siblingRows(newestFirst(result->siblings), m_facts));
    take(m_shown.emplace(KeyAnswer{key, *result}));
    const qsizetype siblings = result->siblings.size();
    Q_EMIT ended({key.bytes(),
                  siblings > 1    ? tr("%1: %2 siblings").arg(m_kind.verb).arg(siblings)
                  : siblings == 0 ? tr("No value")
                                  : m_kind.verb,
                  Health::Good});
    Q_EMIT answered(key, *result);
}

} // namespace ringmaster
