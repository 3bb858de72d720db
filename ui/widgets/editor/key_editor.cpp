// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/key_editor.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/key_edit.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/access/permissions.h"
#include "ui/session/session.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/editor/changed_prompt.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/inspector/undo_prompt.h"
#include "ui/widgets/updates/choice_row.h"
#include "ui/widgets/updates/merging_editor.h"
#include "ui/widgets/updates/update_fields.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/value_editor.h"

#include <QKeyEvent>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The commands of ringctl that save an edit.
// timeLeft: of the opened version. A value that is long or no plain text is read from a file named VALUE.
QString commandOf(const KeyEdit& edit, std::chrono::seconds timeLeft, ClusterSource& source)
{
    constexpr qsizetype longestArgument = 2000;
    const QStringList replacing{u"--context"_s, QString::fromLatin1(edit.opened.context)};
    QStringList put{u"put"_s};
    put += edit.newName || edit.opened.siblings.isEmpty() ? QStringList{u"--if-absent"_s} : replacing;
    if (const std::chrono::seconds ttl = edit.ttl.value_or(timeLeft); ttl.count() > 0)
        put << u"--ttl"_s << u"%1s"_s.arg(ttl.count());
    if (const QByteArray type = edit.contentType.value_or(keptValueOf(edit.opened.siblings).contentType);
        !type.isEmpty())
        put << u"--content-type"_s << QString::fromLatin1(type);
    const bool isArgument = edit.value.size() <= longestArgument && edit.value != "-" &&
                            visibleLines(textFromUtf8(edit.value)).toUtf8() == edit.value;
    put += keyArguments(edit.newName.value_or(edit.key).bytes(),
                        {isArgument ? textFromUtf8(edit.value) : u"-"_s});
    QString script = ringctlLine(source, put) + (isArgument ? QString() : u" < VALUE"_s);
    if (edit.newName)
        script += u" &&\n"_s +
                  ringctlLine(source, QStringList{u"delete"_s} + replacing + keyArguments(edit.key.bytes()));
    return script;
}

} // namespace

KeyEditor::KeyEditor(Session& session, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_theme(theme)
    , m_controls(
          theme, [this] { return command(); }, this)
    , m_guard(new DraftGuard({.unsaved = [this] { return draftName(); },
                              .save = [this](const auto& then) { saveAll(then); },
                              .canSave = [this] { return canSaveAll(); }},
                             this))
{
    setObjectName(u"keyEditor"_s);
    setAccessibleName(tr("Editor"));
    setProperty("ground", u"panel"_s);
    setAttribute(Qt::WA_StyledBackground);
    connectControls();
    connectUpdates();
    connect(&session, &Session::selectionChanged, this, &KeyEditor::noteAnswer);
    connect(&session, &Session::selectionChanged, this, &KeyEditor::followSelection);
    connect(&session, &Session::factsChanged, this, &KeyEditor::showState);
    noteAnswer();
}

void KeyEditor::connectControls()
{
    const auto onClick = [this](QPushButton* button, const std::function<void()>& act) {
        connect(button, &QPushButton::clicked, this, act);
    };
    onClick(m_controls.save, [this] { save(); });
    onClick(m_controls.discard, [this] { discard(); });
    onClick(m_controls.merge, [this] { Q_EMIT mergeAsked(*m_draft.key); });
    onClick(m_controls.remove, [this] { Q_EMIT deleteAsked(*m_draft.key); });
    onClick(m_controls.ring, [this] { Q_EMIT ringAsked(*m_draft.key); });
    onClick(m_controls.forms, [this] { Q_EMIT formsAsked(*m_draft.key); });
    onClick(m_controls.duplicate, [this] { duplicate(); });
    onClick(m_controls.rename,
            [this] { beginNaming(KeyDraft::Purpose::Rename, textFromUtf8(m_draft.key->bytes())); });
    onClick(m_controls.history, [this] {
        auto* prompt = new UndoPrompt(*m_draft.key, m_session, m_theme, window());
        connect(prompt, &QDialog::accepted, this, [this, key = *m_draft.key] { Q_EMIT keyWritten(key); });
        prompt->open();
    });
    const auto takeChange = [this] {
        m_problem.clear();
        takeFields();
        showState();
    };
    connect(m_controls.value, &ValueEditor::edited, this, &KeyEditor::followValue);
    connect(m_controls.value, &ValueEditor::edited, this, takeChange);
    connect(m_controls.value, &ValueEditor::said, this, &KeyEditor::said);
    connect(m_controls.name, &QLineEdit::textChanged, this, takeChange);
    for (const QLineEdit* field : {m_controls.expiry, m_controls.contentType}) {
        connect(field, &QLineEdit::textChanged, this, takeChange);
        connect(field, &QLineEdit::returnPressed, this, [this] { save(); });
    }
    connect(m_controls.name, &QLineEdit::returnPressed, this, [this] {
        if (m_draft.purpose == KeyDraft::Purpose::Create && !isUnsaved())
            m_controls.focusValue();
        else
            save();
    });
}

void KeyEditor::connectUpdates()
{
    connect(m_controls.merging, &MergingEditor::updateAsked, this,
            [this](const crdt::Update& update) { send(update); });
    connect(&m_controls.merging->fields(), &UpdateFields::changed, this, &KeyEditor::showState);
    connect(m_controls.merging, &MergingEditor::inputRefused, this, &KeyEditor::showProblem);
    connect(m_controls.kinds, &ChoiceRow::chosen, this, [this](int index) {
        m_draft.newKind = index == 0 ? std::nullopt : std::optional(static_cast<crdt::Type>(index - 1));
        showProblem({});
    });
}

// Within the editor, the keys of Save never open the Write form.
bool KeyEditor::event(QEvent* event)
{
    if (event->type() == QEvent::Resize)
        m_controls.showKind(m_draft.kind());
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Save))
        return QWidget::event(event);
    if (event->type() == QEvent::KeyPress)
        saveAll([] {});
    event->accept();
    return true;
}

// Tab goes from the name straight to the value. Text that is typed on the menu between them would be lost.
bool KeyEditor::focusNextPrevChild(bool isNext)
{
    if (!isNext || !m_controls.name->hasFocus())
        return QWidget::focusNextPrevChild(isNext);
    m_controls.focusValue(Qt::TabFocusReason);
    return true;
}

void KeyEditor::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (holdsDraft() && m_draft.key)
        m_session.select(*m_draft.key);
    else if (holdsDraft())
        m_session.clearSelection();
    followSelection();
}

void KeyEditor::noteAnswer()
{
    const ClientValue answer = m_session.keyAnswers().value().value_or(ClientValue());
    if (!haveSameVersions(answer, m_answer) || ttlOfMerge(answer.siblings) != ttlOfMerge(m_answer.siblings))
        m_sinceAnswer.start();
    m_answer = answer;
}

std::chrono::seconds KeyEditor::timeLeft() const
{
    const std::chrono::seconds atAnswer = ttlOfMerge(m_answer.siblings);
    if (atAnswer.count() == 0 || !m_draft.key)
        return {};
    return std::max(atAnswer - std::chrono::seconds(m_sinceAnswer.elapsed() / 1000), std::chrono::seconds(1));
}

void KeyEditor::followSelection()
{
    if (!isVisible() || m_saving)
        return;
    const std::optional<Key> selected = m_session.selectedKey();
    const std::optional<ClientValue>& answer = m_session.keyAnswers().value();
    if (selected != m_draft.key && !holdsDraft()) {
        open(selected, answer);
    } else if (selected != m_draft.key) {
        const auto select = [this](const std::optional<Key>& key) {
            key ? m_session.select(*key) : m_session.clearSelection();
        };
        select(m_draft.key);
        mayLeave([select, selected] { select(selected); });
    } else if (selected && answer && (!m_draft.opened || !haveSameVersions(*answer, *m_draft.opened))) {
        if (m_draft.exists() && m_draft.kind() && m_draft.kind() == commonCrdtType(answer->siblings)) {
            m_draft.opened = answer; // updates disturb no input
            takeFields();
        } else if (!isUnsaved() && (!holdsItem() || answer->siblings.isEmpty() ||
                                    m_draft.kind() == commonCrdtType(answer->siblings))) {
            open(selected, answer);
        }
    }
    showState();
}

void KeyEditor::open(const std::optional<Key>& key, const std::optional<ClientValue>& value)
{
    m_wantsFocus = m_wantsFocus && key == m_draft.key;
    m_unanswered.reset();
    // A set stays a set in the editor when its last member goes.
    const std::optional<crdt::Type> kind = key && key == m_draft.key ? m_draft.kind() : std::nullopt;
    m_draft = {.key = key, .opened = key ? value : std::nullopt, .newKind = kind};
    m_problem.clear();
    if (!kind)
        m_controls.merging->clearInput();
    showValue(m_draft.kind() ? QByteArray() : m_draft.openedValue(), m_draft.openedType());
    m_controls.expiry->clear();
    takeFields();
    showState();
}

void KeyEditor::edit()
{
    m_wantsFocus = m_draft.key.has_value();
    showState();
}

void KeyEditor::createKey(const QByteArray& prefix, std::optional<crdt::Type> kind)
{
    if (!mayLeave([this, prefix, kind] { createKey(prefix, kind); }))
        return;
    m_session.clearSelection();
    open(std::nullopt, std::nullopt);
    m_draft.opened = ClientValue();
    m_draft.newKind = kind;
    beginNaming(KeyDraft::Purpose::Create, isUtf8(prefix) ? textFromUtf8(prefix) : QString());
}

void KeyEditor::duplicate()
{
    if (!mayLeave([this] { duplicate(); }))
        return;
    const QByteArray value = m_draft.openedValue();
    const QString type = m_draft.openedType();
    const std::chrono::seconds ttl = timeLeft();
    createKey(m_draft.key->bytes() + "-copy");
    showValue(value, type);
    m_controls.expiry->setText(ttl.count() > 0 ? ttlText(ttl) : QString());
    takeFields();
    showState();
}

void KeyEditor::beginNaming(KeyDraft::Purpose purpose, const QString& name)
{
    m_draft.purpose = purpose;
    m_controls.name->setText(name);
    takeFields();
    showState();
    m_controls.name->setFocus();
}

void KeyEditor::discard()
{
    m_controls.merging->clearInput();
    open(m_draft.key, m_session.keyAnswers().value());
}

void KeyEditor::setChosenCount(qint64 count)
{
    m_chosen = count;
    showState();
}

void KeyEditor::showValue(const QByteArray& value, const QString& type)
{
    m_draft.original = {value, type.toLatin1()};
    m_followedType = type;
    m_controls.value->setValue(value);
    showType(type);
}

void KeyEditor::followValue()
{
    takeFields();
    const QString before = std::exchange(m_followedType, m_draft.suitingType());
    if (!m_draft.kind() && m_followedType != before && m_draft.contentType == before)
        showType(m_followedType);
}

void KeyEditor::showType(const QString& type)
{
    m_controls.contentType->setText(type);
    m_controls.contentType->setCursorPosition(0);
}

void KeyEditor::takeFields()
{
    m_draft.value = m_draft.kind() ? m_draft.openedValue() : m_controls.value->value();
    m_draft.name = m_controls.name->text();
    m_draft.expiry = m_controls.expiry->text();
    m_draft.contentType = m_controls.contentType->text();
}

bool KeyEditor::isUnsaved()
{
    takeFields();
    return m_draft.isUnsaved();
}

bool KeyEditor::holdsItem() const
{
    return m_draft.kind() && m_controls.merging->fields().holdsDraft();
}

QString KeyEditor::draftName()
{
    if (!holdsDraft())
        return {};
    return m_draft.key ? tr("your changes to %1").arg(briefBytes(m_draft.key->bytes())) : tr("the new key");
}

bool KeyEditor::canSaveAll() const
{
    const bool canSendItem =
        m_draft.purpose != KeyDraft::Purpose::Rename && m_controls.merging->fields().update(0);
    return m_draft.edit() && whyNotSave().isEmpty() && (!holdsItem() || canSendItem);
}

bool KeyEditor::mayLeave(const std::function<void()>& proceed)
{
    if (m_saving && isUnsaved()) {
        m_afterSave = proceed;
        return false;
    }
    return m_guard->mayDrop([this, proceed] {
        if (holdsDraft())
            discard();
        proceed();
    });
}

QString KeyEditor::whyNotSave() const
{
    ClusterSource& source = m_session.source();
    const QString reason = m_draft.key ? whyNotWrite(source, m_draft.key->bytes()) : QString();
    if (!reason.isEmpty() || m_draft.purpose == KeyDraft::Purpose::Edit)
        return reason;
    return whyNotWrite(source, m_draft.name.toUtf8());
}

void KeyEditor::showState()
{
    if (!isVisible())
        return;
    const bool isNaming = m_draft.purpose != KeyDraft::Purpose::Edit;
    const bool isUnsaved = m_draft.isUnsaved();
    const bool hasBody = isNaming || isUnsaved || holdsItem() || (m_draft.key && m_chosen <= 1);
    m_controls.nothing->setText(m_chosen > 1 ? tr("%1 keys are selected.").arg(grouped(m_chosen))
                                             : tr("Select a key to see its value.\n"
                                                  "A double click or Return edits it."));
    m_controls.nothing->setVisible(!hasBody);
    m_controls.body->setVisible(hasBody);
    m_controls.title->setWhole(m_draft.key ? visibleBytes(m_draft.key->bytes()) : QString());
    m_controls.title->setVisible(!isNaming);
    m_controls.name->setVisible(isNaming);
    m_controls.ring->setVisible(!isNaming);
    m_controls.stored->setVisible(m_draft.key.has_value());
    const bool isAbsent = m_draft.key && m_draft.opened && !m_draft.exists();
    m_controls.value->setRemark(isUnsaved  ? tr("edited")
                                : isAbsent ? tr("the key does not exist")
                                           : QString());
    const std::chrono::seconds left = timeLeft();
    m_controls.expiry->setPlaceholderText(left.count() > 0 ? tr("in %1 (kept)").arg(ttlText(left))
                                                           : KeyDraft::tr("never"));
    if (m_draft.key) {
        const KeyProbe& answers = m_session.keyAnswers();
        const KeyInspection inspection = inspectKey(*m_draft.key, m_session.facts(), answers.placement(),
                                                    answers.value(), answers.sideVersions());
        m_controls.copies->setRows(withClocks(inspection.rows, clocksByNode(answers, m_session.facts())));
    }
    showKind();
    showActs();
    showAnnouncement();
    if (m_draft.opened && std::exchange(m_wantsFocus, false))
        m_draft.isConflict() ? m_controls.merge->setFocus() : m_controls.focusValue();
}

void KeyEditor::showKind()
{
    const std::optional<crdt::Type> kind = m_draft.kind();
    if (kind)
        m_controls.merging->setValue(*kind, m_draft.openedValue());
    m_controls.showKind(kind);
    const auto chosen = kind ? kind : crdt::typeOfContent(m_draft.contentType.toLatin1()); // of a duplicate
    m_controls.kinds->choose(chosen ? static_cast<int>(*chosen) + 1 : 0);
    m_controls.kinds->setVisible(m_draft.opened && !m_draft.exists());
    m_controls.kinds->setEnabled(m_draft.value == QByteArray() && m_draft.contentType.isEmpty() &&
                                 !holdsItem());
}

void KeyEditor::showActs()
{
    const QString reason = whyNotSave();
    const QString keyReason = m_draft.key ? whyNotWrite(m_session.source(), m_draft.key->bytes()) : QString();
    const bool isNaming = m_draft.purpose != KeyDraft::Purpose::Edit;
    const bool isEditable = m_draft.opened && !m_draft.isConflict() && !m_saving;
    m_controls.value->setReadOnly(!isEditable || !keyReason.isEmpty());
    m_controls.expiry->setReadOnly(!isEditable || !keyReason.isEmpty());
    m_controls.contentType->setReadOnly(!isEditable || !keyReason.isEmpty());
    m_controls.name->setReadOnly(!isEditable);
    m_controls.save->setVisible(!m_draft.isConflict());
    m_controls.merge->setVisible(m_draft.isConflict());
    setAllowed(m_controls.save, reason,
               isEditable && (isNaming || m_draft.isUnsaved()) && m_draft.edit() &&
                   (m_draft.exists() || !m_draft.kind()));
    m_controls.merging->allowUpdates(reason, isEditable && m_draft.purpose != KeyDraft::Purpose::Rename);
    m_controls.discard->setEnabled(!m_saving && (isNaming || m_draft.isUnsaved() || holdsItem()));
    setAllowed(m_controls.merge, keyReason);
    setAllowed(m_controls.remove, keyReason, m_draft.exists() && !m_saving);
    setAllowed(m_controls.rename, keyReason, m_draft.exists() && isEditable && isUtf8(m_draft.key->bytes()));
    setAllowed(m_controls.duplicate, whyNotWriteAny(m_session.source()), m_draft.exists() && isEditable);
}

void KeyEditor::showAnnouncement()
{
    const auto announce = [this](const QString& text, const QString& role) {
        m_controls.announcement->setText(text);
        m_controls.announcement->setToolTip(plainToolTip(text));
        setLook(m_controls.announcement, "role", role);
    };
    const KeyProbe& answers = m_session.keyAnswers();
    if (!m_problem.isEmpty())
        announce(m_problem, u"bad"_s);
    else if (!m_draft.opened && !answers.problem().isEmpty())
        announce(answers.problem(), u"bad"_s);
    else if (!m_draft.opened || m_saving)
        announce(m_saving ? tr("Saving…") : tr("Reading…"), u"secondary"_s);
    else if (const QString reason = whyNotSave(); !reason.isEmpty())
        announce(reason, u"secondary"_s);
    else if (m_draft.key && isUndecided(m_session.facts(), *m_draft.key))
        announce(strictSidesWords(m_session.facts(), *m_draft.key), u"warning"_s);
    else if (m_draft.key && answers.value() && !haveSameVersions(*answers.value(), *m_draft.opened))
        announce(tr("The key has changed since you opened it. Save writes nothing, and offers a merge."),
                 u"warning"_s);
    else
        announce(m_draft.announcement(m_session.facts()), m_draft.isConflict() ? u"warning"_s
                                                          : m_draft.isUnsaved() && !m_draft.edit()
                                                              ? u"bad"_s
                                                              : u"secondary"_s);
}

void KeyEditor::saveAll(const std::function<void()>& then)
{
    if (m_saving) {
        m_afterSave = then;
        return;
    }
    if (!holdsItem() || m_draft.purpose == KeyDraft::Purpose::Rename || !whyNotSave().isEmpty())
        return save(then);
    const Result<crdt::Update> update = m_controls.merging->fields().update(0);
    if (!update)
        return showProblem(update.error().message);
    send(*update, [this, then] {
        if (isUnsaved())
            save(then);
        else if (!holdsItem())
            then();
    });
}

void KeyEditor::save(const std::function<void()>& then)
{
    const bool isWanted = isUnsaved() || (m_draft.purpose == KeyDraft::Purpose::Create && !m_draft.kind());
    if (!isWanted || m_saving || !whyNotSave().isEmpty())
        return;
    Result<KeyEdit> edit = m_draft.edit();
    if (!edit)
        return showState();
    edit->isRetry = m_unanswered && m_unanswered->hasSameWritesAs(*edit);
    m_problem.clear();
    // The announcement says that nothing is written. The node would accept the write if the key has been
    // deleted again since the last answer.
    const std::optional<ClientValue> latest = m_session.keyAnswers().value();
    if (m_draft.key && !m_draft.exists() && !edit->isRetry && latest && !latest->siblings.isEmpty())
        return offerMerge(*latest);
    if (edit->opened.siblings.size() == 1 && latest &&
        haveSameVersions(*latest, edit->opened)) // an undo restores the time that is left now
        edit->opened.siblings.first().ttl = timeLeft();
    m_afterSave = then;
    m_saving = std::make_unique<QObject>();
    m_session.writer().save(
        *edit, m_saving.get(), [this, edit = *edit](const ClientResult<KeyEditOutcome>& outcome) {
            finish(m_saving);
            if (!outcome && outcome.error().mayExist)
                m_unanswered = edit;
            if (outcome)
                takeOutcome(edit, *outcome);
            else
                m_problem = (outcome.error().mayExist ? tr("Perhaps not saved: %1") : tr("Not saved: %1"))
                                .arg(outcome.error().message);
            const std::function<void()> proceed = std::exchange(m_afterSave, {});
            if (!m_problem.isEmpty())
                Q_EMIT said(m_problem);
            followSelection();
            if (proceed && !holdsDraft())
                proceed();
        });
    showState();
}

void KeyEditor::takeOutcome(const KeyEdit& edit, const KeyEditOutcome& outcome)
{
    using Kind = KeyEditOutcome::Kind;
    if (outcome.kind == Kind::NameTaken || (outcome.kind == Kind::Changed && !m_draft.key)) {
        m_problem = m_unanswered ? tr("A key with this name exists. The earlier save may have written it.")
                                 : tr("Not saved: a key with this name exists.");
        return;
    }
    if (outcome.kind == Kind::Changed)
        return offerMerge(outcome.value);
    const Key written = edit.newName.value_or(edit.key);
    const bool isStillSelected = m_session.selectedKey() == m_draft.key;
    m_draft.key = written; // a typed item stays through a rename
    open(written, outcome.value);
    if (isStillSelected)
        m_session.selectRead(written, outcome.value);

    if (edit.newName)
        Q_EMIT keyWritten(edit.key);
    Q_EMIT keyWritten(written);
}

void KeyEditor::send(const crdt::Update& update, const std::function<void()>& then)
{
    const Result<UpdateOrder> order = m_draft.orderOf(update);
    showProblem(order ? QString() : order.error().message);
    if (!order)
        return m_controls.merging->takeOutcome(update, m_problem);
    m_session.writer().update(clientFor(order->key, m_session.source(), m_session.facts()), *order, this,
                              [this, order = *order, then](const ClientResult<ClientValue>& result) {
                                  takeUpdate(order, result);
                                  if (result && then)
                                      then();
                              });
}

// The editor may show another key by now, so a failure also goes to the status line.
void KeyEditor::takeUpdate(const UpdateOrder& order, const ClientResult<ClientValue>& result)
{
    const bool isShown =
        m_draft.kind() && order.key.bytes() == (m_draft.key ? m_draft.key->bytes() : m_draft.name.toUtf8());
    const QString problem = result ? QString() : UpdateWords::failure(result.error());
    if (isShown)
        m_controls.merging->takeOutcome(order.update, problem);
    if (!result) {
        Q_EMIT said(tr("%1 · %2").arg(visibleBytes(order.key.bytes()), problem));
        if (isShown)
            showProblem(problem);
        return;
    }
    if (isShown && isVisible()) {
        m_draft.key = order.key;
        if (!m_draft.exists())
            open(order.key, *result);
        m_session.selectRead(order.key, *result);
    }
    Q_EMIT keyWritten(order.key);
}

void KeyEditor::showProblem(const QString& problem)
{
    m_problem = problem;
    showState();
}

void KeyEditor::offerMerge(const ClientValue& present)
{
    m_session.selectRead(*m_draft.key, present);
    if (m_draft.kind() || commonCrdtType(present.siblings))
        return showProblem(tr("Not saved: the key has changed meanwhile. Discard shows what it holds."));
    auto* prompt =
        new ChangedPrompt({.key = visibleBytes(m_draft.key->bytes()),
                           .ancestor = m_draft.exists() ? std::optional(m_draft.openedValue()) : std::nullopt,
                           .theirs = present.siblings,
                           .yours = *m_draft.value,
                           .yourType = m_draft.contentType,
                           .isTypeEdited = m_draft.hasTypedType()},
                          m_theme, window());
    connect(prompt, &ChangedPrompt::theirsChosen, this, &KeyEditor::discard);
    connect(prompt, &ChangedPrompt::chosen, this,
            [this, present](const QByteArray& value, const QString& type) {
                m_draft.opened = present;
                m_draft.isMerging = present.siblings.size() != 1;
                if (!m_draft.exists())
                    m_draft.purpose = KeyDraft::Purpose::Edit; // there is no key left to rename
                showValue(value, type);
                takeFields();
                edit();
            });
    prompt->open();
}

QString KeyEditor::command() const
{
    if (!m_draft.opened || m_draft.isConflict())
        return {};
    if (m_draft.kind() && !m_draft.isUnsaved()) {
        const Result<UpdateOrder> order = m_controls.merging->fields().update(0).and_then(
            [this](const crdt::Update& update) { return m_draft.orderOf(update); });
        return order ? updateCommand(*order, {}, m_session.source()) : QString();
    }
    const Result<KeyEdit> edit = m_draft.edit();
    return edit ? commandOf(*edit, timeLeft(), m_session.source()) : QString();
}

} // namespace ringmaster
