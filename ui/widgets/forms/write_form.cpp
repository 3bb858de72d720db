// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_form.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/access/permissions.h"
#include "ui/session/cluster_source.h"
#include "ui/session/key_value_port.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/theme/accessibility.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/value_edit.h"
#include "ui/widgets/forms/value_file_link.h"
#include "ui/widgets/updates/update_order.h"

#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QStringList>

namespace ringmaster {

namespace {

// The command of ringctl that makes the write of the Write form.
// value: stands for the order's bytes, and says where they come from. options: further options of "put".
QString writeCommand(const WriteOrder& order, const ValueEdit::Content& value, const QStringList& options,
                     ClusterSource& source)
{
    QStringList put = QStringList{QStringLiteral("put")} + options;
    if (!order.context.isEmpty())
        put << QStringLiteral("--context") << QString::fromLatin1(order.context);
    if (order.ifAbsent)
        put << QStringLiteral("--if-absent");
    if (!order.value.contentType.isEmpty())
        put << QStringLiteral("--content-type") << QString::fromLatin1(order.value.contentType);
    if (order.value.ttl.count() > 0)
        put << QStringLiteral("--ttl") << QStringLiteral("%1s").arg(order.value.ttl.count());
    const QString dash = QStringLiteral("-");
    if (value.label.isEmpty() && value.bytes != "-" && !value.bytes.contains('\0'))
        return ringctlLine(source, put + keyArguments(order.key.bytes(), {textFromUtf8(value.bytes)}));
    const QString fromInput = ringctlLine(source, put + keyArguments(order.key.bytes(), {dash}));
    if (!value.path.isEmpty())
        return QStringLiteral("%1 < '%2'")
            .arg(fromInput, QString(value.path).replace(u'\'', QStringLiteral("'\\''")));
    if (value.label.isEmpty())
        return QStringLiteral("echo %1 | base64 -d | %2")
            .arg(QString::fromLatin1(value.bytes.toBase64()), fromInput);
    const QStringList get{QStringLiteral("get"), QStringLiteral("--raw")};
    return QStringLiteral("%1 | %2").arg(ringctlLine(source, get + keyArguments(order.key.bytes())),
                                         fromInput);
}

constexpr std::chrono::milliseconds typingPause{300};
constexpr int mostClockLetters = 4 * 1024 * 1024; // a pasted context may be long
constexpr int effectHeight = 16;
constexpr int typeWidth = 92; // the clock beside it needs the room

} // namespace

WriteForm::WriteForm(KeyValuePort& port, const Theme& theme, QWidget* parent)
    : RequestForm({.name = QStringLiteral("write"),
                   .verb = tr("Written"),
                   .letter = QLatin1Char('W'),
                   .quorum = &ClusterSnapshot::writeQuorum,
                   .cancelled = tr(
                       "No longer waiting. The write may still be carried out: read the key to find out.")},
                  parent)
    , m_port(port)
    , m_value(new ValueEdit(this))
    , m_effect(new ElidedLabel(QStringLiteral("secondary"), this))
{
    grid().addField(tr("Value"), QStringLiteral("writeValue"), m_value);
    auto* fileLink = new ValueFileLink(m_value, this);
    connect(fileLink, &ValueFileLink::fileChosen, this,
            [this](const QString& problem) { grid().setError(m_value, problem); });
    grid().addBelowLabel(fileLink);
    m_ttl = addLineBeside(addQuorum(tr("Write quorum")), tr("Expires"), QStringLiteral("writeTtl"));
    m_clock = addLine(tr("Vector clock"), QStringLiteral("vectorClock"), true);
    m_clock->setMaxLength(mostClockLetters);
    m_clock->setPlaceholderText(tr("from a read"));
    m_type = addLineBeside(m_clock, tr("Type"), QStringLiteral("writeType"));
    m_type->setPlaceholderText(tr("none"));
    m_type->setMaximumWidth(typeWidth);
    m_type->setToolTip(tr("The content type, such as text/html"));
    m_ttl->setPlaceholderText(tr("never"));
    m_ttl->setToolTip(tr("A time such as 90s, 10m, 2h or 7d"));
    m_clock->setClearButtonEnabled(true);
    m_fields.emplace(
        WriteFields::Widgets{.value = m_value, .ttl = m_ttl, .contentType = m_type, .clock = m_clock});
    m_effect->setObjectName(QStringLiteral("writeEffect"));
    m_effect->setFixedHeight(effectHeight);
    m_effect->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    grid().addAcross(m_effect);
    m_write = new RequestButton(tr("Write data"), QStringLiteral("good"), theme, this);
    m_write->setObjectName(QStringLiteral("writeData"));
    addActs();
    setTabOrder(keyField(), m_value);
    setTabOrder(m_useKeysClock, fileLink);
    connectFields();
    announce();
    new DraftGuard({.unsaved = [this] { return draftName(); }}, this);
}

QString WriteForm::draftName() const
{
    constexpr qsizetype mostNamed = 5;
    const QStringList keys = unsentKeys();
    QStringList names;
    for (const QString& key : keys.mid(0, mostNamed))
        names += key.isEmpty() ? tr("a key without a name") : briefBytes(key.toUtf8());
    if (keys.size() > mostNamed)
        names += tr("%1 more").arg(keys.size() - mostNamed);
    return keys.isEmpty() ? QString()
                          : tr("what you typed into the Write form for %1").arg(listed(names, tr("and")));
}

void WriteForm::addActs()
{
    m_withoutClock = makeLink(tr("Write without the clock"), "writeWithoutClock",
                              tr("Writes like a client that has not read the key. The "
                                 "write replaces nothing, and so makes a conflict."));
    m_useKeysClock = makeLink(tr("Use the key's clock"), "useKeysClock",
                              tr("The next write then replaces what the key holds."));
    const auto commandOfIncrement = [this] {
        const std::optional<IncrementOrder> order = incrementOrder();
        return order ? incrementCommand(*order, nodeOptions(), *source()) : QString();
    };
    m_strict = new StrictActs(commandOfIncrement, this);
    grid().adopt(tr("Increment by"), QStringLiteral("incrementStep"), m_strict->stepField());
    addButton(m_write, tr("Siblings after the write"), {m_withoutClock, m_useKeysClock}, m_strict);
}

void WriteForm::submitAs(Act act)
{
    const QScopedValueRollback during(m_act, act);
    submit();
}

void WriteForm::connectFields()
{
    connect(m_value, &ValueEdit::submitted, this, &WriteForm::submit);
    connect(m_value, &ValueEdit::textChanged, this, [this] {
        if (!grid().error(m_value).isEmpty())
            grid().setError(m_value, {});
        m_fields->followValue();
        announce();
    });
    connect(keyField(), &QLineEdit::textChanged, this, &WriteForm::changeKey);
    for (const QLineEdit* field : {m_ttl, m_type, m_clock})
        connect(field, &QLineEdit::textChanged, this, &WriteForm::announce);
    connect(m_clock, &QLineEdit::textChanged, this, [this](const QString& clock) {
        m_clock->setToolTip(clock.isEmpty() ? QString() : plainToolTip(clock)); // a long clock does not fit
    });
    connect(this, &RequestForm::clockTaken, this, &WriteForm::useClock);
    connect(m_withoutClock, &QPushButton::clicked, this, [this] { submitAs(Act::WriteWithoutClock); });
    connect(m_strict, &StrictActs::incrementAsked, this, [this] { submitAs(Act::Increment); });
    connect(m_strict, &StrictActs::conditionChanged, this, &WriteForm::announce);
    connect(m_useKeysClock, &QPushButton::clicked, this, [this] {
        if (const std::optional<KeyAnswer> known = m_known)
            useClock(*known, mergedClock(known->value.siblings));
    });
    m_typingPause.setSingleShot(true);
    m_typingPause.setInterval(typingPause);
    connect(&m_typingPause, &QTimer::timeout, this, &WriteForm::lookUp);
}

QPushButton* WriteForm::makeLink(const QString& text, const char* name, const QString& toolTip)
{
    auto* link = new QPushButton(text, this);
    link->setObjectName(QLatin1String(name));
    link->setProperty("kind", QStringLiteral("bare"));
    link->setToolTip(plainToolTip(toolTip));
    return link;
}

// Until a key has been read or written, the user may still be correcting its name, so the input stays.
void WriteForm::changeKey()
{
    const QString key = keyField()->text();
    const QString owner = std::exchange(m_owner, {});
    m_known.reset();
    m_lookUp.reset();
    m_isUnchosen = m_wantsSide = m_isOffered = false;
    if (!owner.isEmpty()) {
        grid().clearErrors();
        m_strict->dropCondition();
        if (m_fields->setAside(owner))
            outcome().showNote(
                tr("What you typed for %1 was not sent. It returns with that key.").arg(visibleText(owner)));
    }
    if (m_fields->restore(key)) {
        m_owner = key;
        if (const WriteFields::Carried* carried = m_fields->carried(); carried && carried->answer) {
            m_known = carried->answer;
            const QList<ClientSibling> covered = coveredSiblings(m_known->value.siblings, carried->clock);
            m_isUnchosen = liveSiblings(covered, {}).size() > 1;
        }
        outcome().showNote(tr("This is what you typed for %1 and did not send.").arg(visibleText(key)));
    }
    if (const std::optional<KeyAnswer> selected = m_selected; selected && holdsKey(selected->key)) {
        m_known = selected;
        m_isOffered = true;
        if (!m_fields->holdsInput() && !m_keepsToOwnClocks)
            carryAll(*selected);
    }
    m_wantsSide = std::exchange(m_isKeyChosen, false) && facts().sides.size() > 1 && !m_fields->holdsInput();
    if (awaitsSide())
        lookUp();
    else
        m_typingPause.start();
    announce();
}

void WriteForm::aboutToSetKey()
{
    m_isKeyChosen = true;
    if (m_owner.isEmpty())
        m_owner = keyField()->text();
}

void WriteForm::useClock(const KeyAnswer& answer, const SiblingClock& clock)
{
    setKey(textFromUtf8(answer.key.bytes()));
    carry(answer, clock);
    m_strict->dropCondition();
    m_isUnchosen = false;
    grid().setError(m_value, {});
    announce();
    focusValue();
}

void WriteForm::focusValue()
{
    m_value->setFocus();
    m_value->selectAll();
}

void WriteForm::takeRead(const Key& key, const ClientValue& value)
{
    m_seen.remember(key, value);
    m_selected.reset(); // is older, or about to be replaced
    if (holdsKey(key))
        carryAll({key, value});
    m_isOffered = m_isOffered && !holdsKey(key);
}

void WriteForm::offerValue(const Key& key, const ClientValue& value)
{
    if (m_selected && m_selected->key == key && m_selected->value.context == value.context)
        return;
    const KeyAnswer answer{key, value};
    m_selected = answer;
    if (!holdsKey(key) || isWaiting() || (m_known && m_known->value.context == value.context))
        return;
    m_known = answer;
    m_isOffered = true;
    if (!m_fields->holdsInput() && !m_keepsToOwnClocks)
        carryAll(answer);
    announce();
}

void WriteForm::dropOfferedKey()
{
    if (!std::exchange(m_isOffered, false) || shownKey() == keyField()->text())
        return;
    m_known.reset();
    offerKey({});
    announce();
}

void WriteForm::carry(const KeyAnswer& answer, const SiblingClock& clock)
{
    m_lookUp.reset();
    m_wantsSide = false;
    if (!m_known || m_known->received <= answer.received)
        m_known = answer;
    if (!answer.value.siblings.isEmpty())
        m_owner = keyField()->text();
    m_fields->fill(answer, clock, facts());
    grid().setError(m_clock, {});
}

void WriteForm::carryAll(const KeyAnswer& answer)
{
    carry(answer, mergedClock(answer.value.siblings));
    m_isUnchosen = liveSiblings(answer.value.siblings, {}).size() > 1;
    announce();
}

// For a typed key the answer only informs the sentence. If it brought the clock, a write would replace the
// value or make a conflict depending on how fast the user types.
void WriteForm::lookUp()
{
    const Result<Key> key = checkKey(keyField()->text());
    if (source() == nullptr || !key || m_known || isWaiting() || isUndecided(facts(), *key))
        return;
    m_lookUp = readInBackground(*key, [this, asked = *key](const ClientResult<ClientValue>& result) {
        finish(m_lookUp);
        if (result && awaitsSide())
            takeOwnRead(asked, *result);
        else if (result && !m_known)
            m_known = KeyAnswer{asked, *result};
        announce();
    });
}

PendingCall WriteForm::readInBackground(const Key& key, ClientCallback<ClientValue> done)
{
    const QString node = through().isEmpty() ? facts().sides.value(0).members.value(0) : through();
    return readOnSide(*source(), facts(), through(), key,
                      [this, key, node, done = std::move(done)](const ClientResult<ClientValue>& read) {
                          done(awaitsSide() ? m_ancestors.completed(key, read, node) : read);
                      });
}

bool WriteForm::takeOwnRead(const Key& key, const ClientValue& value)
{
    if (!holdsKey(key) || !planFor(key).wouldReplaceUnseen(value)) {
        takeRead(key, value);
        return true;
    }
    m_wantsSide = false;
    m_known = KeyAnswer{key, value};
    outcome().showNote(tr("This side holds a version that you have not seen."));
    announce();
    return false;
}

bool WriteForm::awaitsSide() const
{
    return m_wantsSide && source() != nullptr && !strictKey() && m_clock->text().isEmpty();
}

bool WriteForm::isOnlyIfAbsent() const
{
    return strictKey() && m_strict->isOnlyIfAbsent();
}

void WriteForm::writeAfterRead(const Key& key, const ClientValue& value)
{
    stopWaiting();
    const bool isUnchanged = holdsKey(key) && m_fields->input() == m_sent && m_sentThrough == through();
    const bool hadValue = !m_sent.value.isEmpty(); // one that came from another side goes with the read
    const bool isTaken = takeOwnRead(key, value);
    if (m_sentThrough != through())
        followSide();
    if (!isTaken)
        outcome().showNote(tr("Nothing was written, because this side holds another version."));
    else if (!isUnchanged)
        outcome().showNote(tr("Nothing was written, because the form has changed meanwhile."));
    else if ((planFor(key).isKnownAbsent() && !hadValue) || m_fields->holdsUnsent())
        submit();
    else
        outcome().showNote(tr("Nothing was written. The form now holds what the key has."));
}

void WriteForm::followFacts(bool isChoice)
{
    if (facts().sides.size() <= 1) {
        m_ancestors.clear();
        m_wantsSide = false;
    }
    if (isChoice && followSide())
        outcome().showNote(tr("The form starts from the version that this side knows."));
    m_fields->countDown();
    announce();
}

// A client on one side of a split cannot have seen what was written on the other side. With such a clock, its
// write would replace that version at the heal. With no clock, it would make a conflict on its own side.
bool WriteForm::followSide()
{
    if (facts().sides.size() <= 1 || strictKey()) // the clock of a strict key is only a condition
        return false;
    const WriteFields::Carried* carried = m_fields->carried();
    const auto isOneSide = [&](const ClusterSide& side) {
        return side.members.contains(through()) && side.members.contains(carried->side);
    };
    const bool isForeign =
        carried && !carried->side.isEmpty() && std::ranges::none_of(facts().sides, isOneSide);
    if (isForeign)
        m_fields->dropClock();
    if (!m_clock->text().isEmpty())
        return false;
    m_wantsSide = m_wantsSide || isForeign || !m_fields->holdsInput();
    m_known.reset();
    lookUp();
    return isForeign;
}

WritePlan WriteForm::planFor(const Key& key) const
{
    return {.key = key,
            .fields = *m_fields,
            .known = m_known,
            .seen = m_seen,
            .ancestors = m_ancestors,
            .facts = facts(),
            .ignoresClock = m_act == Act::WriteWithoutClock || isOnlyIfAbsent(),
            .isUnchosen = m_isUnchosen,
            .mayRead = source() != nullptr && !isOnlyIfAbsent(),
            .awaitsSide = awaitsSide()};
}

void WriteForm::announce()
{
    const Result<Key> key = checkKey(keyField()->text());
    const QString reason = source() == nullptr ? QString()
                           : key               ? whyNotWrite(*source(), key->bytes())
                                               : whyNotWriteAny(*source());
    const WriteEffect effect = key && reason.isEmpty() ? planFor(*key).effect() : WriteEffect{reason};
    m_effect->setWhole(effect.sentence, reason.isEmpty() ? Qt::ElideMiddle : Qt::ElideRight);
    const QString role = effect.isRisky ? QStringLiteral("warning") : QStringLiteral("secondary");
    if (m_effect->property("role") != role)
        setLook(m_effect, "role", role);
    setDescription(m_write, effect.sentence);
    setAllowed(m_write, reason);
    setAllowed(m_withoutClock, reason);
    m_strict->setKey(strictKey(), reason);
    const bool offersClock = key && planFor(*key).offersKeysClock();
    m_useKeysClock->setVisible(offersClock && reason.isEmpty());
    // A strict key has no conflicts, so a write without its clock has nothing to show there.
    m_withoutClock->setVisible(!m_fields->clockText().isEmpty() && !offersClock && !strictKey());
    m_clock->setEnabled(!isOnlyIfAbsent());
    Q_EMIT heldChanged(key ? UserPort::Held{key->bytes(), planFor(*key).held()} : UserPort::Held());
}

RequestForm::Send WriteForm::refuse(QWidget* field, const QString& message)
{
    grid().setError(field, message);
    field->setFocus();
    return {};
}

std::optional<IncrementOrder> WriteForm::incrementOrder() const
{
    const Result<std::chrono::seconds> ttl =
        m_fields->keepsExpiry() ? std::chrono::seconds(0) : m_fields->ttl();
    return source() != nullptr && ttl ? m_strict->order(*ttl) : std::nullopt;
}

RequestForm::Send WriteForm::prepareIncrement()
{
    const std::optional<IncrementOrder> order = incrementOrder();
    if (!order)
        return refuse(m_strict->stepField(), tr("A whole number of 64 bits, such as 5 or -1."));
    m_unanswered.reset();
    return [this, order](ClientCallback<ClientValue> done) {
        return m_strict->increment(writer(),
                                   through().isEmpty() ? source()->client() : source()->clientOf(through()),
                                   *order, std::move(done));
    };
}

RequestForm::Send WriteForm::prepare(const Key& key, std::optional<int> quorum)
{
    const Result<std::chrono::seconds> ttl = m_fields->ttl();
    if (!ttl)
        return refuse(m_ttl, tr("A time such as 90s, 10m, 2h or 7d, or empty."));
    if (m_act == Act::Increment)
        return prepareIncrement();
    const WritePlan plan = planFor(key);
    const Result<QByteArray> context = plan.context();
    if (!context)
        return refuse(m_clock, context.error().message);
    const Result<QByteArray> type = m_fields->contentType();
    if (!type)
        return refuse(m_type, type.error().message);
    if (plan.needsChoice())
        return refuse(m_value, tr("Nothing was written, because this value would replace the other siblings. "
                                  "Edit it, or press “Use the key's clock”."));
    m_sent = m_fields->input();
    m_sentThrough = through();
    if (plan.readsFirst() || awaitsSide()) {
        m_lookUp.reset();
        m_unanswered.reset();
        return [this, key](const ClientCallback<ClientValue>& done) {
            return readInBackground(key, [this, key, done](const ClientResult<ClientValue>& result) {
                result ? writeAfterRead(key, *result) : done(result);
            });
        };
    }
    WriteOrder order{.key = key,
                     .value = {.bytes = m_value->bytes(),
                               .contentType = *type,
                               .ttl = *ttl,
                               .expiresMs = m_fields->keptExpiresMs()},
                     .context = *context,
                     .quorum = quorum,
                     .ifAbsent = strictKey() && context->isEmpty()};
    order = m_unanswered.begin(order, m_fields->keepsExpiry());
    order.replaced = plan.replaced();
    m_owner = keyField()->text();
    if (const std::optional<crdt::Type> kind = plan.keptKind())
        return sending({.key = key, .update = expiryUpdate(*kind), .ttl = *ttl, .quorum = quorum});
    return [this, order](ClientCallback<ClientValue> done) { return m_port.write(order, std::move(done)); };
}

void WriteForm::take(const KeyAnswer& answer)
{
    m_seen.remember(answer.key, answer.value);
    m_selected.reset(); // is older, or about to be replaced
    const WriteFields::Carried* carried = m_fields->carried();
    if (carried && carried->answer && m_unanswered.replaces(carried->answer->value) &&
        facts().sides.size() > 1)
        m_ancestors.noteReplaced(*carried->answer);
    if (m_unanswered.isOpen())
        m_fields->markSent(shownKey(), m_sent, holdsKey(answer.key));
    else if (holdsKey(answer.key) && !m_fields->confirmTtl(answer.value))
        grid().setError(m_ttl, tr("An increment keeps a key's expiry. “Write data” sets this one."));
    m_unanswered.reset();
    if (holdsKey(answer.key))
        carryAll(answer);
    if (m_sentThrough != through())
        followSide();
}

// The strict key is not as the form has known it.
void WriteForm::takeFailure(const Key& key, const ClientError& error)
{
    if (error.word != ErrorWord::PreconditionFailed || !holdsKey(key))
        return;
    if (m_unanswered.isOpen() && !isOnlyIfAbsent())
        grid().setError(m_clock, tr("To change this strict key, press “Use the key's clock” first."));
    m_known.reset();
    m_selected.reset();
    lookUp();
    announce();
}

QString WriteForm::command(const Key& key, const QStringList& options) const
{
    const WritePlan plan = planFor(key);
    const Result<QByteArray> context = plan.context();
    const Result<std::chrono::seconds> ttl = m_fields->ttl();
    const Result<QByteArray> type = m_fields->contentType();
    if (!context || !ttl || !type)
        return {};
    const WriteOrder order{.key = key,
                           .value = {.contentType = *type, .ttl = *ttl},
                           .context = *context,
                           .ifAbsent = context->isEmpty() && (strictKey() || plan.readsFirst())};
    return writeCommand(order, m_value->content(), options, *source());
}

} // namespace ringmaster
