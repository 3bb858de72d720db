// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_form.h"

#include "ui/session/access/permissions.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/forms/clock_parser.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/write_effect.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>
#include <QScopedValueRollback>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds typingPause{300};
constexpr int effectHeight = 16;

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
    addQuorum(tr("Write quorum"));
    m_ttl = addLineBesideQuorum(tr("Expires"), QStringLiteral("writeTtl"));
    m_clock = addLine(tr("Vector clock"), QStringLiteral("vectorClock"), true);
    m_clock->setMaxLength(maxClockText);
    m_clock->setPlaceholderText(tr("from a read, or none"));
    m_ttl->setPlaceholderText(tr("never"));
    m_ttl->setToolTip(tr("A time such as 90s, 10m, 2h or 7d"));
    m_clock->setClearButtonEnabled(true);
    m_fields.emplace(m_value, m_ttl, m_clock);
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
    connect(m_ttl, &QLineEdit::textChanged, this, &WriteForm::announce);
    connect(m_clock, &QLineEdit::textChanged, this, &WriteForm::announce);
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
    if (source() == nullptr || !key || m_known || isWaiting())
        return;
    NodeClientPort chosen(through().isEmpty() ? source()->client() : source()->clientOf(through()));
    KeyValuePort& port = through().isEmpty() ? source()->port() : chosen;
    const std::optional<int> quorum =
        facts().sides.size() > 1 && !facts().snapshot.strict.covers(key->bytes()) ? std::optional(1)
                                                                                  : std::nullopt;
    m_lookUp = port.read(*key, quorum, [this, asked = *key](const ClientResult<ClientValue>& result) {
        finish(m_lookUp);
        if (result && !m_known)
            m_known = KeyAnswer{asked, *result};
        announce();
    });
}

// A client on one side of a split cannot have seen what was written on the other side. With such a clock, its
// write would replace that version at the heal.
void WriteForm::followFacts(bool isChoice)
{
    const bool isSplit = facts().sides.size() > 1;
    if (isSplit && isChoice) {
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

void WriteForm::announce()
{
    const Result<Key> key = checkKey(keyField()->text());
    const QString reason = source() == nullptr ? QString()
                           : key               ? whyNotWrite(*source(), key->bytes())
                                               : whyNotWriteAny(*source());
    const bool hasClock = !m_clock->text().trimmed().isEmpty();
    PlannedWrite write{.value = m_value->bytes(),
                       .ttl = m_fields->ttl().value_or(std::chrono::seconds(0)),
                       .clock = SiblingClock(),
                       .current = {},
                       .isSplit = facts().sides.size() > 1,
                       .isStrict = key && facts().snapshot.strict.covers(key->bytes())};
    if (m_known)
        write.current = liveSiblings(m_known->value.siblings, m_known->age());
    const Result<QByteArray> context = key ? contextFor(*key) : QByteArray();
    if (const WriteFields::Carried* carried = m_fields->carried())
        write.clock = carried->clock;
    else if (hasClock && key && context)
        write.clock = m_seen.clockOfToken(*key, *context);

    WriteEffect effect = key ? effectOf(write) : WriteEffect();
    if (!reason.isEmpty())
        effect = {reason};
    else if (!context || !m_fields->ttl())
        effect = {context ? tr("Writes nothing until the expiry is a time.")
                          : tr("Writes nothing with this clock.")};
    else if (needsChoice())
        effect = {tr("A conflict: edit the value, or use a clock."), true};
    m_effect->setWhole(effect.sentence, reason.isEmpty() ? Qt::ElideMiddle : Qt::ElideRight);
    const QString role = effect.isRisky ? QStringLiteral("warning") : QStringLiteral("secondary");
    if (m_effect->property("role") != role)
        setLook(m_effect, "role", role);
    m_write->setAccessibleDescription(effect.sentence);

    const qsizetype versions = write.current ? write.current->size() : 0;
    const bool leavesSome =
        write.current && write.clock && coveredSiblings(*write.current, *write.clock).size() < versions;
    const bool offersClock = leavesSome || needsChoice();
    setAllowed(m_write, reason);
    setAllowed(m_asSecondClient, reason);
    m_useKeysClock->setVisible(offersClock && reason.isEmpty());
    m_asSecondClient->setVisible(hasClock && !offersClock);
}

Result<QByteArray> WriteForm::contextFor(const Key& key) const
{
    // The context of a key without a value replaces only its tombstones.
    if (m_clock->text().trimmed().isEmpty() || m_isSecondClient) {
        const bool isAbsent = m_known && liveSiblings(m_known->value.siblings, {}).isEmpty();
        return isAbsent ? m_known->value.context : QByteArray();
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
    if (needsChoice())
        return refuse(m_value, tr("Nothing was written, because this value would replace the other siblings. "
                                  "Edit it, or press “Use the key's clock”."));
    WriteOrder order{
        .key = key, .value = m_value->bytes(), .context = *context, .quorum = quorum, .ttl = *ttl};
    setIdempotencyId(order);
    m_owner = keyField()->text();
    m_sentTtl = m_ttl->text();
    return [this, order](ClientCallback<ClientValue> done) { return m_port.write(order, std::move(done)); };
}

// A failed write may have been carried out. If the user repeats the same write, it keeps its id, so the
// cluster neither makes it twice nor replaces newer writes.
void WriteForm::setIdempotencyId(WriteOrder& order)
{
    // A TTL that came with the clock has become shorter since the first attempt.
    if (m_unanswered && m_fields->keepsExpiry() && m_unanswered->key == order.key &&
        m_unanswered->context == order.context && m_unanswered->value == order.value && m_keptExpiry)
        order.ttl = m_unanswered->ttl;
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
    if (const std::optional<WriteOrder> sent = std::exchange(m_unanswered, std::nullopt))
        m_fields->markSent(shownKey(), sent->value, m_sentTtl, holdsKey(answer.key));
    if (holdsKey(answer.key))
        carryAll(answer);
}

QString WriteForm::command(const Key& key, const QStringList& options) const
{
    const Result<QByteArray> context = contextFor(key);
    const Result<std::chrono::seconds> ttl = m_fields->ttl();
    if (!context || !ttl)
        return {};
    QStringList put = QStringList{QStringLiteral("put")} + options;
    if (!context->isEmpty())
        put << QStringLiteral("--context") << QString::fromLatin1(*context);
    if (ttl->count() > 0)
        put << QStringLiteral("--ttl") << QStringLiteral("%1s").arg(ttl->count());
    const ValueEdit::Content value = m_value->content();
    const QString dash = QStringLiteral("-");
    if (value.label.isEmpty() && value.bytes != "-" && !value.bytes.contains('\0'))
        return ringctlLine(*source(), put + keyArguments(key.bytes(), {QString::fromUtf8(value.bytes)}));
    const QString fromInput = ringctlLine(*source(), put + keyArguments(key.bytes(), {dash}));
    if (!value.path.isEmpty())
        return QStringLiteral("%1 < '%2'")
            .arg(fromInput, QString(value.path).replace(u'\'', QStringLiteral("'\\''")));
    if (value.label.isEmpty())
        return QStringLiteral("echo %1 | base64 -d | %2")
            .arg(QString::fromLatin1(value.bytes.toBase64()), fromInput);
    const QStringList get{QStringLiteral("get"), QStringLiteral("--raw")};
    return QStringLiteral("%1 | %2").arg(ringctlLine(*source(), get + keyArguments(key.bytes())), fromInput);
}

} // namespace ringmaster
