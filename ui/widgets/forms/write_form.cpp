// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_form.h"

#include "nodecore/client/client_ttl.h"
#include "ui/session/words.h"
#include "ui/widgets/forms/clock_parser.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/outcome_view.h"
#include "ui/widgets/forms/request_button.h"
#include "ui/widgets/forms/value_edit.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRandomGenerator>

namespace ringmaster {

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
    auto* button = new RequestButton(tr("Write data"), QStringLiteral("good"), theme, this);
    button->setObjectName(QStringLiteral("writeData"));
    addButton(button, tr("Siblings after the write"));
    setTabOrder(keyField(), m_value);
    setTabOrder(button, fileLink);
    connect(m_value, &ValueEdit::submitted, this, &WriteForm::submit);
    connect(keyField(), &QLineEdit::textChanged, this, &WriteForm::dropClockOfOtherKey);
    connect(keyField(), &QLineEdit::textChanged, this, &WriteForm::dropWrittenValue);
    connect(m_clock, &QLineEdit::textEdited, this, [this] { m_clockOf.clear(); });
    connect(m_clock, &QLineEdit::textChanged, this, &WriteForm::clockChanged);
    connect(this, &RequestForm::clockTaken, this, &WriteForm::useClock);
}

QWidget* WriteForm::makeFileLink()
{
    auto* link = new QPushButton(this);
    link->setObjectName(QStringLiteral("valueFromFile"));
    link->setProperty("kind", QStringLiteral("bare"));
    const auto follow = [this, link] {
        link->setText(m_value->hasFile() ? tr("type a value") : tr("from a file…"));
    };
    follow();
    connect(m_value, &ValueEdit::textChanged, link, follow);
    connect(link, &QPushButton::clicked, this, [this] {
        m_value->setFocus();
        if (m_value->hasFile())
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

bool WriteForm::holdsInput() const
{
    const QByteArray value = m_value->bytes();
    return !m_clock->text().isEmpty() || (!value.isEmpty() && (!m_written || m_written->value != value));
}

void WriteForm::dropClockOfOtherKey()
{
    if (m_clockOf.isEmpty() || m_clockOf == keyField()->text())
        return;
    outcome().showNote(tr("The clock belonged to %1, so it was removed.").arg(visibleText(m_clockOf)));
    m_clock->clear();
    grid().setError(m_clock, {});
    m_clockOf.clear();
    if (!m_ttl->isModified()) // it came with the clock
        m_ttl->clear();
}

// If another key is selected, the value that was written last must not be one click away from that key.
// Somebody who types another key may want to write the same value again.
void WriteForm::dropWrittenValue()
{
    const bool isTyped = keyField()->isModified();
    if (isTyped || !m_written || m_written->key.bytes() == keyField()->text().toUtf8())
        return;
    if (m_value->bytes() == m_written->value)
        m_value->clear();
    m_ttl->clear();
    m_written.reset();
}

void WriteForm::clockChanged(const QString& clock)
{
    const bool showsAnswer = !isWaiting() && !shownKey().isEmpty();
    if (!clock.isEmpty() && !showsAnswer)
        outcome().clear(); // removes the message that a clock was used
}

void WriteForm::useClock(const QString& key, const SiblingClock& clock)
{
    m_clockOf.clear(); // the previous clock is removed anyway
    setKey(key);
    m_clock->setText(clockWords(facts(), clock));
    m_clockOf = key;
    m_clock->setCursorPosition(0);
    grid().setError(m_clock, {});
    const Result<Key> checked = checkKey(key);
    if (!m_ttl->isModified() || m_ttl->text().isEmpty())
        m_ttl->setText(checked ? ttlText(m_seen.ttlOf(*checked, clock)) : QString());
    m_value->setFocus();
    m_value->selectAll();
}

RequestForm::Send WriteForm::prepare(const Key& key, std::optional<int> quorum)
{
    const Result<QByteArray> context = checkClock(m_clock->text(), key, m_seen, facts());
    if (!context) {
        grid().setError(m_clock, context.error().message);
        m_clock->setFocus();
        return {};
    }
    WriteOrder order{key, m_value->bytes(), *context, quorum};
    if (const QString text = m_ttl->text().trimmed(); !text.isEmpty() && text != tr("never")) {
        const Result<std::chrono::seconds> ttl = parseTtl(text);
        if (!ttl) {
            grid().setError(m_ttl, tr("A time such as 90s, 10m, 2h or 7d, or empty."));
            m_ttl->setFocus();
            return {};
        }
        order.ttl = *ttl;
    }
    setIdempotencyId(order);
    return [this, order](ClientCallback<ClientValue> done) { return m_port.write(order, std::move(done)); };
}

// A failed write may have been carried out. If the user repeats the same write, it keeps its id, so the
// cluster neither makes it twice nor replaces newer writes.
void WriteForm::setIdempotencyId(WriteOrder& order)
{
    if (m_unanswered)
        order.idempotencyId = m_unanswered->idempotencyId;
    if (m_unanswered != order)
        order.idempotencyId = QByteArray::number(QRandomGenerator::system()->generate64(), 16) +
                              QByteArray::number(QRandomGenerator::system()->generate64(), 16);
    m_unanswered = order;
}

void WriteForm::take(const Key& key, const ClientValue& value)
{
    m_written = std::exchange(m_unanswered, std::nullopt);
    m_ttl->setModified(false); // what was typed belonged to this write
    remember(key, value);
    if (shownKey() != keyField()->text())
        return;
    // The write has replaced everything that the clock covered. A second write with the same clock would be
    // concurrent.
    m_clock->clear();
    m_clockOf.clear();
}

} // namespace ringmaster
