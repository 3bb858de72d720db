// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_effect.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/words.h"
#include "ui/widgets/updates/update_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

using namespace std::chrono_literals;

constexpr qsizetype mostQuoted = 18; // characters; the sentence has one line
constexpr auto ttlRounding = 2s;     // two answers about one version may differ by this

struct EffectWords {
    Q_DECLARE_TR_FUNCTIONS(WriteEffect)
};

QString versionsWords(const QList<ClientSibling>& siblings)
{
    if (siblings.size() > 1)
        return EffectWords::tr("%1 siblings").arg(siblings.size());
    const QString text = visibleBytes(siblings.first().value.left(4 * mostQuoted + 4));
    return EffectWords::tr("“%1”").arg(text.size() > mostQuoted ? text.left(mostQuoted) + QChar(0x2026)
                                                                : text);
}

QString expiryWords(std::chrono::seconds ttl, const QList<ClientSibling>& replaced)
{
    const bool isKept = std::ranges::all_of(
        replaced, [ttl](const ClientSibling& each) { return isSameExpiry(each.ttl, ttl); });
    if (ttl == 0s)
        return isKept ? QString() : EffectWords::tr("Removes the expiry.");
    return isKept && !replaced.isEmpty() ? EffectWords::tr("Keeps the expiry.")
                                         : EffectWords::tr("Expires in %1.").arg(ttlText(ttl));
}

QString typeWords(const PlannedWrite& write, const QList<ClientSibling>& replaced)
{
    const QByteArray& type = write.value.contentType;
    if (std::ranges::all_of(replaced, [&](const ClientSibling& each) { return each.contentType == type; }))
        return {};
    return type.isEmpty() ? EffectWords::tr("Removes the type.") : EffectWords::tr("Changes the type.");
}

// Returns nothing if the write's condition holds, as far as the key is known.
std::optional<WriteEffect> effectOfCondition(const PlannedWrite& write, const QList<ClientSibling>& replaced)
{
    if (!write.clock || (!write.current && !write.clock->isEmpty()))
        return WriteEffect{write.value.bytes.isEmpty()
                               ? EffectWords::tr("Empties the strict key unless it has changed.")
                               : EffectWords::tr("Replaces the strict key unless it has changed."),
                           true};
    if (!write.clock->isEmpty() && replaced.isEmpty())
        return WriteEffect{EffectWords::tr("Replaces nothing: the strict key has changed."), true};
    if (!replaced.isEmpty())
        return std::nullopt;
    if (!write.current || write.current->isEmpty())
        return WriteEffect{EffectWords::tr("Creates the strict key, unless it exists.")};
    return WriteEffect{
        EffectWords::tr("Replaces nothing: the strict key holds %1.").arg(versionsWords(*write.current)),
        true};
}

WriteEffect effectOnValues(const PlannedWrite& write, const QList<ClientSibling>& replaced)
{
    if (!write.clock || (!write.current && !write.clock->isEmpty()))
        return {EffectWords::tr("Replaces the versions that this clock covers."), true};
    if (!write.current)
        return {EffectWords::tr("Creates the key, or makes a conflict if it exists.")};
    const qsizetype kept = write.current->size() - replaced.size();
    if (write.isAbsent && !write.clock->isEmpty())
        return {EffectWords::tr("Makes a conflict if the key was deleted since."), true};
    if (write.current->isEmpty())
        return {write.isSplit ? EffectWords::tr("Creates the key on this side.")
                              : EffectWords::tr("Creates the key.")};
    const std::optional<crdt::Type> kind = commonCrdtType(*write.current);
    if (kind && kind == crdt::typeOfContent(write.value.contentType) &&
        write.current->first().value != write.value.bytes)
        return {EffectWords::tr("Writes a whole %1. To add, use Update.").arg(UpdateWords::kind(*kind)),
                true};
    if (kind && kind == crdt::typeOfContent(write.value.contentType))
        return {EffectWords::tr("Keeps the %1.").arg(UpdateWords::kind(*kind))};
    if (replaced.isEmpty())
        return {EffectWords::tr("Makes a conflict with %1.").arg(versionsWords(*write.current)), true};
    const QString old = versionsWords(replaced);
    if (kept > 0)
        return {EffectWords::tr("Replaces %1, and leaves %2.").arg(old, QString::number(kept)), true};
    if (replaced.size() == 1 && replaced.first().value == write.value.bytes)
        return {EffectWords::tr("Keeps the value.")};
    if (write.value.bytes.isEmpty())
        return {EffectWords::tr("Replaces %1 by an empty value.").arg(old), true};
    return {EffectWords::tr("Replaces %1.").arg(old), replaced.size() > 1};
}

} // namespace

QList<ClientSibling> liveSiblings(const QList<ClientSibling>& siblings, std::chrono::seconds age)
{
    QList<ClientSibling> live;
    for (const ClientSibling& sibling : siblings) {
        if (sibling.deleted || (sibling.ttl > 0s && sibling.ttl <= age))
            continue;
        live.append(sibling);
        live.last().ttl = std::max(0s, sibling.ttl - age);
    }
    return live;
}

QList<ClientSibling> coveredSiblings(const QList<ClientSibling>& siblings, const SiblingClock& clock)
{
    QList<ClientSibling> covered = siblings;
    covered.removeIf([&clock](const ClientSibling& each) {
        return !covers(clock, {{each.dot.section(u':', 0, 0), each.dot.section(u':', 1).toULongLong()}});
    });
    return covered;
}

bool isSameExpiry(std::chrono::seconds one, std::chrono::seconds other)
{
    return (one == 0s) == (other == 0s) && std::chrono::abs(one - other) <= ttlRounding;
}

QList<ClientSibling> newestFirst(QList<ClientSibling> siblings)
{
    std::ranges::stable_sort(siblings, std::greater(), &ClientSibling::writtenMs);
    return siblings;
}

WriteEffect effectOf(const PlannedWrite& write)
{
    const QList<ClientSibling> replaced =
        coveredSiblings(write.current.value_or(QList<ClientSibling>()), write.clock.value_or(SiblingClock()));
    const std::optional<WriteEffect> ofCondition =
        write.clockIsCondition ? effectOfCondition(write, replaced) : std::nullopt;
    if (ofCondition && ofCondition->isRisky)
        return *ofCondition;
    WriteEffect effect = ofCondition ? *ofCondition : effectOnValues(write, replaced);
    for (const QString& more : {typeWords(write, replaced), expiryWords(write.value.ttl, replaced)}) {
        if (!more.isEmpty())
            effect.sentence += u' ' + more;
    }
    return effect;
}

WriteEffect effectOf(const ValueChange& change)
{
    if (change == ValueChange())
        return {EffectWords::tr("Fetches the value, or creates an empty key.")};
    QStringList sentences{EffectWords::tr("Keeps any value.")};
    if (change.contentType)
        sentences += change.contentType->isEmpty() ? EffectWords::tr("Removes the type.")
                                                   : EffectWords::tr("Sets the type.");
    if (change.ttl)
        sentences +=
            *change.ttl == 0s ? EffectWords::tr("Removes the expiry.") : expiryWords(*change.ttl, {});
    return {sentences.join(u' ')};
}

} // namespace ringmaster
