// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/request_form.h"

#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/sibling_list.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>

namespace ringmaster {

RequestForm::RequestForm(Kind kind, QWidget* parent)
    : QWidget(parent)
    , m_kind(std::move(kind))
    , m_grid(std::make_unique<FormGrid>(new QGridLayout(this), this))
    , m_key(addLine(tr("Key"), m_kind.name + QStringLiteral("Key"), true))
    , m_outcome(new OutcomeView(this))
    , m_siblings(new SiblingList(m_kind.separator, this))
{
    m_siblings->setObjectName(m_kind.name + QStringLiteral("Siblings"));
    m_siblings->setMinimumHeight(1); // the rows take no room before the first request
    connect(m_key, &QLineEdit::textChanged, this, &RequestForm::forgetOtherKey);
    connect(m_siblings, &SiblingList::clockTaken, this,
            [this](const SiblingClock& clock) { Q_EMIT clockTaken(m_shownKey, clock); });
}

RequestForm::~RequestForm() = default;

QLineEdit* RequestForm::addLine(const QString& label, const QString& name, bool isData)
{
    QLineEdit* edit = m_grid->addLine(label, name, isData);
    connect(edit, &QLineEdit::returnPressed, this, &RequestForm::submit);
    connect(edit, &QLineEdit::textEdited, this, [this, edit] { m_grid->setError(edit, {}); });
    return edit;
}

void RequestForm::addQuorum(const QString& label)
{
    m_quorum = addLine(label, m_kind.name + QStringLiteral("Quorum"), false);
}

void RequestForm::addButton(RequestButton* button, const QString& siblings)
{
    m_button = button;
    m_siblings->setAccessibleName(siblings);
    auto* layout = static_cast<QGridLayout*>(this->layout());
    layout->setColumnMinimumWidth(2, 104);
    layout->setColumnStretch(1, 5);
    layout->setColumnStretch(2, 3);
    layout->addWidget(m_button, 0, 2, Qt::AlignLeft | Qt::AlignTop);
    placeOutcome(false);
    layout->addWidget(m_siblings, m_grid->rows(), 0, 1, 3);
    // If the result is higher than the fields, the additional space goes below the last field, not between
    // them.
    layout->setRowStretch(m_grid->rows() - 1, 1);
    layout->setRowStretch(m_grid->rows(), 1000);
    connect(m_button, &RequestButton::asked, this, &RequestForm::submit);
    connect(m_button, &RequestButton::cancelAsked, this, &RequestForm::cancel);
}

// The column beside the fields is too narrow for the reason of a failure, so that takes the place of the
// rows.
void RequestForm::placeOutcome(bool isFailure)
{
    auto* layout = static_cast<QGridLayout*>(this->layout());
    layout->removeWidget(m_outcome);
    m_siblings->setVisible(!isFailure);
    if (isFailure)
        layout->addWidget(m_outcome, m_grid->rows(), 0, 1, 3);
    else
        layout->addWidget(m_outcome, 1, 2, m_grid->rows() - 1, 1, Qt::AlignTop);
}

void RequestForm::setFacts(const ClusterFacts& facts)
{
    m_facts = facts;
    const ClusterSnapshot& s = facts.snapshot;
    m_quorum->setPlaceholderText(
        s.replicas > 0 ? tr("default: %1 of %2").arg(s.*m_kind.quorum).arg(s.replicas) : QString());
}

void RequestForm::setKey(const QString& key)
{
    m_key->setText(key);
    m_grid->setError(m_key, {});
}

void RequestForm::focusKey()
{
    m_key->setFocus(Qt::ShortcutFocusReason);
    m_key->selectAll();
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
    if (m_call)
        return;
    m_siblings->setMinimumHeight(0); // 0 stands for the list's own minimum
    m_grid->clearErrors();
    const Result<Key> key = checkKey(m_key->text());
    const Result<std::optional<int>> quorum = checkQuorum(m_quorum->text(), m_facts.snapshot.replicas);
    if (!key)
        m_grid->setError(m_key, key.error().message);
    if (!quorum)
        m_grid->setError(m_quorum, quorum.error().message);
    if (!key || !quorum)
        (key ? m_quorum : m_key)->setFocus();
    const Send send = key && quorum ? prepare(*key, *quorum) : Send();
    m_outcome->clear(); // the result of the previous request
    placeOutcome(false);
    if (!send) {
        Q_EMIT problemShown(focusWidget());
        return;
    }
    m_siblings->clear();
    m_button->setBusy(true);
    m_shownKey = m_key->text();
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

void RequestForm::showAnswer(const Key& key, const ClientResult<ClientValue>& result)
{
    finish(m_call);
    m_button->setBusy(false);
    if (!result) {
        placeOutcome(true);
        m_outcome->showFailed(result.error(), m_shownKey);
        Q_EMIT problemShown(m_outcome);
        return;
    }
    m_outcome->showDone(m_kind.letter, *result, m_shownKey);
    m_siblings->setRows(railsRows(result->siblings, replicaActors(m_facts, key), m_facts));
    take(key, *result);
    Q_EMIT answered(key, *result);
}

} // namespace ringmaster
