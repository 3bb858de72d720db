// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/journal.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace ringmaster {

void Journal::add(Request request, const ClientResult<ClientValue>& answer)
{
    constexpr qsizetype mostOfMergingValue = qsizetype{64} * 1024;
    // A script repeats only what the cluster has decided.
    if (!answer && !answer.error().mayExist && answer.error().status < 500 &&
        answer.error().word != ErrorWord::PreconditionFailed)
        return;
    const ClientValue found = answer.value_or(ClientValue());
    const std::optional<crdt::Type> type = commonCrdtType(found.siblings);
    request.merges = type || request.kind == Request::Kind::Update;
    request.update.type = type.value_or(request.update.type);
    request.hasFailed = !answer;
    if (request.via.isEmpty())
        request.via =
            answer ? found.quorum.coordinator : answer.error().quorum.value_or(ClientQuorum()).coordinator;
    const bool isRead = request.kind == Request::Kind::Read;
    for (const ClientSibling& sibling :
         request.kind == Request::Kind::Update ? QList<ClientSibling>() : found.siblings) {
        if (!sibling.deleted && (isRead || sibling.value != request.value))
            request.before.append(sibling.value);
    }
    request.leftOthers = !isRead && found.siblings.size() > 1;
    request.answered = request.leftOthers ? QByteArray(unknownContext) : found.context;
    if (request.merges)
        request.before.removeIf([](const QByteArray& value) { return value.size() > mostOfMergingValue; });
    else
        std::ranges::transform(request.before, request.before.begin(),
                               std::bind_front(&Journal::brief, this));
    for (const ClientSibling& version : std::exchange(request.shown, {})) {
        request.replaced = request.replaced.value_or(QByteArrayList());
        if (!std::ranges::contains(found.siblings, version.dot, &ClientSibling::dot))
            request.replaced->append(brief(version.value));
    }
    request.value = brief(request.value);
    for (crdt::Change& change : request.update.changes)
        change.item = {
            .name = brief(change.item.name), .bytes = brief(change.item.bytes), .number = change.item.number};
    const auto shown = std::ranges::find(m_shown, request.context, &std::pair<QByteArray, qint64>::first);
    request.seenAt = shown == m_shown.end() ? -1 : shown->second;
    m_isSameChange = {};
    append(request);
}

void Journal::noteShown(const QByteArray& context)
{
    if (context.isEmpty() || std::ranges::contains(m_shown, context, &std::pair<QByteArray, qint64>::first))
        return;
    m_shown.append({context, m_next});
    if (m_shown.size() > mostEntries)
        m_shown.removeFirst();
}

// The nodes report their parts of one fault a moment apart.
void Journal::setFaults(const QList<Fault>& faults)
{
    if (std::exchange(m_damage.faults, faults) == faults)
        return;
    if (!m_isSameChange.hasExpired()) {
        m_entries.last().what = m_damage;
        return;
    }
    append(m_damage);
    m_isSameChange.setRemainingTime(std::chrono::milliseconds(1200));
}

void Journal::setTraffic(bool isOn)
{
    if (std::exchange(m_damage.hasTraffic, isOn) == isOn)
        return;
    m_isSameChange = {};
    append(m_damage);
}

void Journal::append(const std::variant<Damage, Request>& what)
{
    m_entries.append({.number = m_next++, .expires = QDeadlineTimer(keptFor), .what = what});
    if (m_entries.size() <= mostEntries)
        return;
    const Entry dropped = m_entries.takeFirst();
    if (const auto* damage = std::get_if<Damage>(&dropped.what))
        m_damageBefore = *damage;
}

QList<Journal::Entry> Journal::recent() const
{
    QList<Entry> entries{{.number = -1, .expires = {}, .what = m_damageBefore}};
    for (const Entry& entry : m_entries) {
        if (!entry.expires.hasExpired())
            entries.append(entry);
        else if (std::holds_alternative<Damage>(entry.what))
            entries.first() = entry;
    }
    return entries;
}

bool Journal::isPlain(const QByteArray& value)
{
    constexpr qsizetype mostBytes = 80;
    static const QRegularExpression unprintable(QStringLiteral(R"([\p{C}\p{Zl}\p{Zp}\x{FFFD}])"));
    return value.size() <= mostBytes && !QString::fromUtf8(value).contains(unprintable) &&
           !value.startsWith("\xEF\xBB\xBF");
}

QByteArray Journal::brief(const QByteArray& value)
{
    if (isPlain(value))
        return value;
    qsizetype& version = m_versions[qHash(value)];
    version = version == 0 ? m_versions.size() : version;
    const qsizetype lines = value.trimmed().count('\n') + 1;
    const QString size = lines > 1 && isUtf8(value)
                             ? QCoreApplication::translate("Journal", "%1 lines").arg(lines)
                             : sizeWords(value.size());
    return QCoreApplication::translate("Journal", "No. %1 (%2)").arg(version).arg(size).toUtf8();
}

} // namespace ringmaster
