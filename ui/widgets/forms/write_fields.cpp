// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_fields.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"
#include "ui/widgets/forms/write_effect.h"
#include "ui/widgets/values/picture_type.h"

#include <QLineEdit>

#include <algorithm>

namespace ringmaster {

WriteFields::WriteFields(const Widgets& widgets)
    : m_value(widgets.value)
    , m_ttl(widgets.ttl)
    , m_type(widgets.contentType)
    , m_clock(widgets.clock)
{}

void WriteFields::fill(const KeyAnswer& answer, const SiblingClock& clock, const ClusterFacts& facts)
{
    const QList<ClientSibling>& all = answer.value.siblings;
    const QList<ClientSibling> covered = coveredSiblings(all, clock);
    const WholeValue kept = keptValueOf(covered);
    const bool keepsValue = hasTypedValue() && !m_value->bytes().isEmpty();
    const bool keepsTtl = hasTypedTtl();
    const bool keepsType = hasTypedType();

    const auto row = std::ranges::find(all, clock, &ClientSibling::clock);
    const bool isPart = covered.size() < all.size() && row != all.end();
    m_filled.carried = {.words = clockInAnswer(facts, clock, mergedClock(all)),
                        .clock = clock,
                        .context = isPart ? row->context : answer.value.context,
                        .answer = answer,
                        .side = facts.sides.size() > 1 ? answer.value.quorum.coordinator : QString()};
    m_clock->setText(m_filled.carried.words);
    m_clock->setCursorPosition(0);
    if (!keepsValue) {
        m_filled.value = kept.bytes;
        m_value->setBytes(kept.bytes);
    }
    if (!keepsType) {
        m_filled.contentType = QString::fromLatin1(kept.contentType);
        m_type->setText(m_filled.contentType);
        m_type->setCursorPosition(0);
    }
    if (keepsValue && !keepsType)
        m_type->setText(QString::fromLatin1(typeAfterEdit(kept, m_value->bytes())));
    if (!keepsTtl) {
        m_filled.ttl = kept.ttl;
        m_filled.expiresMs = kept.expiresMs;
        m_filled.ttlSince = answer.received;
        showTtlLeft();
    }
}

void WriteFields::markSent(const QString& key, const Input& sent, bool isShown)
{
    m_drafts.removeIf([&](const Draft& each) {
        return each.key == key && Input{each.value.bytes, each.ttl, each.contentType} == sent;
    });
    if (!isShown)
        return;
    m_filled.value = sent.value;
    m_filled.contentType = sent.contentType;
    if (m_ttl->text() == sent.ttl)
        markTtlSent();
}

bool WriteFields::confirmTtl(const ClientValue& sum)
{
    const Result<std::chrono::seconds> typed = ttl();
    if (typed && isSameExpiry(*typed, keptValueOf(sum.siblings).ttl))
        markTtlSent();
    return !hasTypedTtl();
}

void WriteFields::markTtlSent()
{
    m_filled.ttlText = m_ttl->text();
    m_ttl->setModified(false);
}

bool WriteFields::setAside(const QString& key)
{
    const bool isKept = holdsUnsent();
    if (isKept)
        m_drafts.prepend({.key = key,
                          .value = m_value->content(),
                          .ttl = m_ttl->text(),
                          .contentType = m_type->text(),
                          .clock = m_clock->text(),
                          .filled = m_filled});
    m_filled = {};
    m_value->setContent({});
    m_ttl->setText({});
    m_type->setText({});
    m_clock->setText({});
    return isKept;
}

bool WriteFields::restore(const QString& key)
{
    const auto found = std::ranges::find(m_drafts, key, &Draft::key);
    if (found == m_drafts.end() || holdsInput())
        return false;
    const Draft draft = m_drafts.takeAt(found - m_drafts.begin());
    m_filled = draft.filled;
    m_value->setContent(draft.value);
    m_ttl->setText(draft.ttl);
    m_type->setText(draft.contentType);
    m_clock->setText(draft.clock);
    return true;
}

void WriteFields::followValue()
{
    const WholeValue filled{m_filled.value, m_filled.contentType.toLatin1()};
    const QString type = QString::fromLatin1(typeAfterEdit(filled, m_value->bytes()));
    const QString shown = m_type->text();
    if (shown != type && !m_type->isModified() && (shown == m_filled.contentType || shown == m_followedType))
        m_type->setText(type);
    m_followedType = type;
}

void WriteFields::dropClock()
{
    m_filled.carried = {};
    m_clock->setText({});
}

void WriteFields::countDown()
{
    if (!hasTypedTtl() && !m_ttl->hasFocus())
        showTtlLeft();
}

const WriteFields::Carried* WriteFields::carried() const
{
    return m_clock->text().simplified() == m_filled.carried.words ? &m_filled.carried : nullptr;
}

WriteFields::Input WriteFields::input() const
{
    return {m_value->bytes(), m_ttl->text(), m_type->text()};
}

QString WriteFields::clockText() const
{
    return m_clock->text().trimmed();
}

bool WriteFields::holdsUnsent() const
{
    return (hasTypedValue() && !m_value->bytes().isEmpty()) || hasTypedTtl() || hasTypedType();
}

QStringList WriteFields::keysSetAside() const
{
    QStringList keys;
    std::ranges::transform(m_drafts, std::back_inserter(keys), &Draft::key);
    return keys;
}

bool WriteFields::holdsInput() const
{
    return hasTypedValue() || hasTypedTtl() || hasTypedType() || carried() == nullptr;
}

Result<std::chrono::seconds> WriteFields::ttl() const
{
    if (!hasTypedTtl())
        return ttlLeft();
    const QString text = m_ttl->text().trimmed();
    if (text.isEmpty() || text == m_ttl->placeholderText())
        return std::chrono::seconds(0);
    return parseTtl(text);
}

qint64 WriteFields::keptExpiresMs() const
{
    const bool hasExpired = std::chrono::steady_clock::now() - m_filled.ttlSince >= m_filled.ttl;
    return hasTypedTtl() || hasExpired ? 0 : m_filled.expiresMs;
}

Result<QByteArray> WriteFields::contentType() const
{
    if (hasTypedType())
        return parseContentType(m_type->text());
    return m_filled.contentType.toLatin1();
}

bool WriteFields::hasTypedType() const
{
    return m_type->text() != m_filled.contentType;
}

bool WriteFields::hasTypedTtl() const
{
    return m_ttl->text() != m_filled.ttlText || (m_ttl->isModified() && !m_ttl->text().isEmpty());
}

// A value that has expired meanwhile gets its whole TTL again, so that it does not become permanent.
std::chrono::seconds WriteFields::ttlLeft() const
{
    const auto age =
        std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - m_filled.ttlSince);
    return age < m_filled.ttl ? m_filled.ttl - age : m_filled.ttl;
}

void WriteFields::showTtlLeft()
{
    m_filled.ttlText = ttlText(ttlLeft());
    if (m_ttl->text() != m_filled.ttlText)
        m_ttl->setText(m_filled.ttlText);
    m_ttl->setModified(false);
}

} // namespace ringmaster
