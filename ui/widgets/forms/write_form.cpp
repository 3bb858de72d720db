// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_form.h"

#include "ui/session/access/permissions.h"
#include "ui/session/cluster_source.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/clock_parser.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/write_command.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QScopedValueRollback>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds typingPause{300};
constexpr int effectHeight = 16;
constexpr int typeWidth = 92; // the clock beside it needs the room

} // namespace

WriteForm::WriteForm(KeyValuePort& port, const Theme& theme, QWidget* parent)
    : RequestForm({.name = QStringLiteral("write"),
                   .letter = QLatin1Char('W'),
                   .quorum = &ClusterSnapshot::writeQuorum,
                   .separator = QStringLiteral(":"),
                   .cancelled = tr(
                       "No longer waiting. The write may still be carried out: read the key to find out.")},
                  parent)
    , m_port(port)
    , m_value(new ValueEdit(this))
    , m_effect(new ElidedLabel(QStringLiteral("secondary"), this))
{
    grid().addField(tr("Value"), QStringLiteral("writeValue"), m_value);
    QWidget* fileLink = makeFileLink();
    grid().addBelowLabel(fileLink);
    m_ttl = addLineBeside(addQuorum(tr("Write quorum")), tr("Expires"), QStringLiteral("writeTtl"));
    m_clock = addLine(tr("Vector clock"), QStringLiteral("vectorClock"), true);
    m_clock->setMaxLength(maxClockText);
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
    m_asSecondClient = makeLink(tr("Write as a second client"), "writeAsSecondClient",
                                tr("Writes without the clock, like a client that has not read the key. The "
                                   "write replaces nothing, and so makes a conflict."));
    m_useKeysClock = makeLink(tr("Use the key's clock"), "useKeysClock",
                              tr("The next write then replaces what the key holds."));
    addButton(m_write, tr("Siblings after the write"), {m_asSecondClient, m_useKeysClock});
    setTabOrder(keyField(), m_value);
    setTabOrder(m_useKeysClock, fileLink);
    connectFields();
    announce();
}

void WriteForm::connectFields()
{
    connect(m_value, &ValueEdit::submitted, this, &WriteForm::submit);
    connect(m_value, &ValueEdit::textChanged, this, [this] {
        if (!grid().error(m_value).isEmpty())
            grid().setError(m_value, {});
        announce();
    });
    connect(keyField(), &QLineEdit::textChanged, this, &WriteForm::changeKey);
    for (const QLineEdit* field : {m_ttl, m_type, m_clock})
        connect(field, &QLineEdit::textChanged, this, &WriteForm::announce);
    connect(m_clock, &QLineEdit::textChanged, this, [this](const QString& clock) {
        m_clock->setToolTip(clock.isEmpty() ? QString() : plainToolTip(clock)); // a long clock does not fit
    });
    connect(this, &RequestForm::clockTaken, this, &WriteForm::useClock);
    connect(m_asSecondClient, &QPushButton::clicked, this, [this] {
        const QScopedValueRollback asSecondClient(m_isSecondClient, true);
        submit();
    });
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

QWidget* WriteForm::makeFileLink()
{
    auto* link = new QPushButton(this);
    link->setObjectName(QStringLiteral("valueFromFile"));
    link->setProperty("kind", QStringLiteral("bare"));
    const auto follow = [this, link] {
        link->setText(m_value->holdsBytes() ? tr("type a value") : tr("from a file…"));
    };
    follow();
    connect(m_value, &ValueEdit::textChanged, link, follow);
    connect(link, &QPushButton::clicked, this, [this] {
        m_value->setFocus();
        if (m_value->holdsBytes())
            m_value->clear();
        else
            askForFile();
    });
    return link;
}

void WriteForm::askForFile()
{
    auto* dialog = new QFileDialog(window(), tr("Take the value from a file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        const Result<void> loaded = m_value->loadFile(path);
        grid().setError(m_value, loaded ? QString() : loaded.error().message);
    });
    dialog->open();
}

// Until a key has been read or written, the user may still be correcting its name, so the input stays.
void WriteForm::changeKey()
{
    const QString key = keyField()->text();
    const QString owner = std::exchange(m_owner, {});
    m_known.reset();
    m_lookUp.reset();
    m_isUnchosen = false;
    if (!owner.isEmpty()) {
        grid().clearErrors();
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
        if (!m_fields->holdsInput())
            carryAll(*selected);
    }
    m_typingPause.start();
    announce();
}

void WriteForm::aboutToSetKey()
{
    if (m_owner.isEmpty())
        m_owner = keyField()->text();
}

void WriteForm::useClock(const KeyAnswer& answer, const SiblingClock& clock)
{
    setKey(QString::fromUtf8(answer.key.bytes()));
    carry(answer, clock);
    m_isUnchosen = false;
    grid().setError(m_value, {});
    announce();
    m_value->setFocus();
    m_value->selectAll();
}

void WriteForm::takeRead(const Key& key, const ClientValue& value)
{
    m_seen.remember(key, value);
    m_selected.reset(); // is older, or about to be replaced
    if (holdsKey(key))
        carryAll({key, value});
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
    if (!m_fields->holdsInput())
        carryAll(answer);
    announce();
}

void WriteForm::carry(const KeyAnswer& answer, const SiblingClock& clock)
{
    m_lookUp.reset();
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

// The answer only informs the sentence. If it brought the clock, a write would replace the value or make a
// conflict depending on how fast the user types.
void WriteForm::lookUp()
{
    const Result<Key> key = checkKey(keyField()->text());
    if (source() == nullptr || !key || m_known || isWaiting() || isUndecided(facts(), *key))
        return;
    m_lookUp = readInBackground(*key, [this, asked = *key](const ClientResult<ClientValue>& result) {
        finish(m_lookUp);
        if (result && !m_known)
            m_known = KeyAnswer{asked, *result};
        announce();
    });
}

PendingCall WriteForm::readInBackground(const Key& key, ClientCallback<ClientValue> done)
{
    const QString node = strictKey() ? decidingNode(facts(), key) : through();
    NodeClientPort chosen(node.isEmpty() ? source()->client() : source()->clientOf(node));
    const ReadOrder order{
        .key = key, .quorum = facts().sides.size() > 1 && !strictKey() ? std::optional(1) : std::nullopt};
    return source()->backgroundReads().read(node.isEmpty() ? source()->port() : chosen, order,
                                            std::move(done));
}

bool WriteForm::isKnownAbsent() const
{
    return m_known && liveSiblings(m_known->value.siblings, {}).isEmpty();
}

bool WriteForm::readsFirst() const
{
    return source() != nullptr && m_clock->text().trimmed().isEmpty() && !m_value->holdsBytes() &&
           m_value->bytes().isEmpty() && !isKnownAbsent();
}

void WriteForm::writeAfterRead(const Key& key, const ClientValue& value)
{
    stopWaiting();
    const bool isUnchanged = holdsKey(key) && m_fields->input() == m_sent;
    takeRead(key, value);
    if (!isUnchanged)
        outcome().showNote(tr("Nothing was written, because the form has changed meanwhile."));
    else if (isKnownAbsent() || m_fields->holdsUnsent())
        submit();
    else
        outcome().showNote(tr("Nothing was written. The form now holds what the key has."));
}

// A client on one side of a split cannot have seen what was written on the other side. With such a clock, its
// write would replace that version at the heal. The clock of a strict key is only a condition.
void WriteForm::followFacts(bool isChoice)
{
    const bool isSplit = facts().sides.size() > 1;
    if (isSplit && isChoice && !strictKey()) {
        const WriteFields::Carried* carried = m_fields->carried();
        const auto isOneSide = [&](const ClusterSide& side) {
            return side.members.contains(through()) && side.members.contains(carried->side);
        };
        if (carried && !carried->side.isEmpty() && std::ranges::none_of(facts().sides, isOneSide)) {
            m_fields->dropClock();
            outcome().showNote(tr("The clock came from another side of the split, so it was removed."));
        }
        if (m_clock->text().isEmpty()) {
            m_known.reset();
            lookUp();
        }
    }
    m_fields->countDown();
    announce();
}

// Otherwise Return, pressed twice or after a TTL, would drop all siblings but one.
bool WriteForm::needsChoice() const
{
    return m_isUnchosen && m_fields->carried() && !m_clock->text().isEmpty() && !m_fields->hasTypedValue();
}

PlannedWrite WriteForm::plannedWrite(const Result<Key>& key) const
{
    PlannedWrite write{.value = {.bytes = m_value->bytes(),
                                 .contentType = m_fields->contentType().value_or(QByteArray()),
                                 .ttl = m_fields->ttl().value_or(std::chrono::seconds(0))},
                       .clock = SiblingClock(),
                       .current = {},
                       .isSplit = facts().sides.size() > 1,
                       .isStrict = strictKey().has_value(),
                       .hidesTypes = m_known && m_known->value.hidesContentTypes};
    if (m_known)
        write.current = liveSiblings(m_known->value.siblings, m_known->age());
    const Result<QByteArray> context = key ? contextFor(*key) : QByteArray();
    if (const WriteFields::Carried* carried = m_fields->carried())
        write.clock = carried->clock;
    else if (!m_clock->text().trimmed().isEmpty() && context && !context->isEmpty())
        write.clock = m_seen.clockOfToken(*key, *context);
    return write;
}

void WriteForm::announce()
{
    const Result<Key> key = checkKey(keyField()->text());
    const QString reason = source() == nullptr ? QString()
                           : key               ? whyNotWrite(*source(), key->bytes())
                                               : whyNotWriteAny(*source());
    const PlannedWrite write = plannedWrite(key);
    WriteEffect effect = key ? effectOf(write) : WriteEffect();
    if (!reason.isEmpty())
        effect = {reason};
    else if (key && !contextFor(*key))
        effect = {tr("Writes nothing with this clock.")};
    else if (!m_fields->ttl())
        effect = {tr("Writes nothing until the expiry is a time.")};
    else if (!m_fields->contentType())
        effect = {tr("Writes nothing until the type is like text/html.")};
    else if (needsChoice())
        effect = {tr("A conflict: edit the value, or use a clock."), true};
    else if (key && readsFirst())
        effect = effectOf(ValueChange{
            .contentType = m_fields->hasTypedType() ? std::optional(write.value.contentType) : std::nullopt,
            .ttl = m_fields->keepsExpiry() ? std::nullopt : std::optional(write.value.ttl)});
    m_effect->setWhole(effect.sentence, reason.isEmpty() ? Qt::ElideMiddle : Qt::ElideRight);
    const QString role = effect.isRisky ? QStringLiteral("warning") : QStringLiteral("secondary");
    if (m_effect->property("role") != role)
        setLook(m_effect, "role", role);
    m_write->setAccessibleDescription(effect.sentence);
    setAllowed(m_write, reason);
    showLinks(write, reason);
}

// A strict key has no conflicts, so a second client has nothing to show there.
void WriteForm::showLinks(const PlannedWrite& write, const QString& refusal)
{
    const bool isKnown = write.current && write.clock;
    const bool leavesSome =
        isKnown && coveredSiblings(*write.current, *write.clock).size() < write.current->size();
    const bool isOutdated = isKnown && write.isStrict && *write.clock != mergedClock(m_known->value.siblings);
    const bool offersClock = leavesSome || isOutdated || needsChoice();
    setAllowed(m_asSecondClient, refusal);
    m_useKeysClock->setVisible(offersClock && refusal.isEmpty());
    m_asSecondClient->setVisible(!m_clock->text().trimmed().isEmpty() && !offersClock && !write.isStrict);
}

Result<QByteArray> WriteForm::contextFor(const Key& key) const
{
    // The context of an ordinary key without a value replaces only its tombstones.
    if (m_clock->text().trimmed().isEmpty() || m_isSecondClient) {
        return !strictKey() && isKnownAbsent() ? m_known->value.context : QByteArray();
    }
    if (const WriteFields::Carried* carried = m_fields->carried())
        return carried->context;
    return checkClock(m_clock->text(), key, m_seen, facts());
}

RequestForm::Send WriteForm::prepare(const Key& key, std::optional<int> quorum)
{
    const auto refuse = [this](QWidget* field, const QString& message) {
        grid().setError(field, message);
        field->setFocus();
        return Send();
    };
    const Result<QByteArray> context = contextFor(key);
    if (!context)
        return refuse(m_clock, context.error().message);
    const Result<std::chrono::seconds> ttl = m_fields->ttl();
    if (!ttl)
        return refuse(m_ttl, tr("A time such as 90s, 10m, 2h or 7d, or empty."));
    const Result<QByteArray> type = m_fields->contentType();
    if (!type)
        return refuse(m_type, type.error().message);
    if (needsChoice())
        return refuse(m_value, tr("Nothing was written, because this value would replace the other siblings. "
                                  "Edit it, or press “Use the key's clock”."));
    m_sent = m_fields->input();
    if (readsFirst()) {
        m_lookUp.reset();
        m_unanswered.reset();
        return [this, key](const ClientCallback<ClientValue>& done) {
            return readInBackground(key, [this, key, done](const ClientResult<ClientValue>& result) {
                result ? writeAfterRead(key, *result) : done(result);
            });
        };
    }
    WriteOrder order{.key = key,
                     .value = {.bytes = m_value->bytes(), .contentType = *type, .ttl = *ttl},
                     .context = *context,
                     .quorum = quorum,
                     .ifAbsent = strictKey() && context->isEmpty()};
    setIdempotencyId(order);
    m_owner = keyField()->text();
    return [this, order](ClientCallback<ClientValue> done) { return m_port.write(order, std::move(done)); };
}

// A failed write may have been carried out. If the user repeats the same write, it keeps its id, so the
// cluster neither makes it twice nor replaces newer writes.
void WriteForm::setIdempotencyId(WriteOrder& order)
{
    // A TTL that came with the clock has become shorter since the first attempt.
    if (m_unanswered && m_fields->keepsExpiry() && m_unanswered->key == order.key &&
        m_unanswered->context == order.context && m_unanswered->value.bytes == order.value.bytes &&
        m_keptExpiry)
        order.value.ttl = m_unanswered->value.ttl;
    m_keptExpiry = m_fields->keepsExpiry();
    if (m_unanswered)
        order.idempotencyId = m_unanswered->idempotencyId;
    if (m_unanswered != order)
        order.idempotencyId = QByteArray::number(QRandomGenerator::system()->generate64(), 16) +
                              QByteArray::number(QRandomGenerator::system()->generate64(), 16);
    m_unanswered = order;
}

void WriteForm::take(const KeyAnswer& answer)
{
    m_seen.remember(answer.key, answer.value);
    m_selected.reset(); // is older, or about to be replaced
    if (std::exchange(m_unanswered, std::nullopt))
        m_fields->markSent(shownKey(), m_sent, holdsKey(answer.key));
    if (holdsKey(answer.key))
        carryAll(answer);
}

// The strict key is not as the form has known it.
void WriteForm::takeFailure(const Key& key, const ClientError& error)
{
    if (error.word != ErrorWord::PreconditionFailed || !holdsKey(key))
        return;
    grid().setError(m_clock, tr("To change this strict key, press “Use the key's clock” first."));
    m_known.reset();
    m_selected.reset();
    lookUp();
    announce();
}

QString WriteForm::command(const Key& key, const QStringList& options) const
{
    const Result<QByteArray> context = contextFor(key);
    const Result<std::chrono::seconds> ttl = m_fields->ttl();
    const Result<QByteArray> type = m_fields->contentType();
    if (!context || !ttl || !type)
        return {};
    const WriteOrder order{.key = key,
                           .value = {.contentType = *type, .ttl = *ttl},
                           .context = *context,
                           .ifAbsent = context->isEmpty() && (strictKey() || readsFirst())};
    return writeCommand(order, m_value->content(), options, *source());
}

} // namespace ringmaster
