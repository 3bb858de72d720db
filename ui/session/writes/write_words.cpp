// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/writes/write_words.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "nodecore/client/rewrite.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {

namespace {

using ChangeVerb = crdt::Change::Verb;

// before: nothing if the expiry is not known. Answers round the time that is left.
bool expiresSooner(std::optional<std::chrono::seconds> before, std::chrono::seconds after)
{
    constexpr std::chrono::seconds rounding{2};
    return after.count() > 0 && (!before || before->count() == 0 || after + rounding < *before);
}

bool expiresSooner(const KeyReplacement& change)
{
    if (!change.after || !change.before)
        return change.after && change.after->ttl.count() > 0;
    return std::ranges::any_of(
        *change.before, [&](const WholeValue& old) { return expiresSooner(old.ttl, change.after->ttl); });
}

QString expirySentence(std::chrono::seconds ttl)
{
    return WriteWords::tr("The key expires in %1.").arg(ttlText(ttl));
}

QString quotedBytes(const QByteArray& bytes)
{
    return WriteWords::tr("“%1”").arg(briefBytes(bytes));
}

QString quotedContent(const crdt::Item& field)
{
    return field.number ? QString::number(*field.number) : quotedBytes(field.bytes);
}

QString lossOfValues(const KeyReplacement& change)
{
    if (!change.after)
        return WriteWords::tr("The key is deleted.");
    if (!change.before)
        return WriteWords::tr("The write replaces what the key holds.");
    if (change.before->size() > 1)
        return WriteWords::tr("One value replaces %1 siblings.").arg(change.before->size());
    if (change.before->isEmpty() || change.before->first().bytes == change.after->bytes)
        return {};
    return WriteWords::tr("%1 replaces %2.")
        .arg(quotedBytes(change.after->bytes), quotedBytes(change.before->first().bytes));
}

QString lossOfItem(const KeyUpdate& change, const crdt::Value& before, const crdt::Change& one)
{
    const KindTraits& kind = traitsOf(before.type);
    const QString name = quotedBytes(one.item.name);
    if (one.verb == ChangeVerb::Remove)
        return WriteWords::tr("The %1 %2 is removed.").arg(kind.itemName, name);
    if (one.verb != ChangeVerb::Put || !kind.itemsHaveValues)
        return {};
    if (!change.before)
        return WriteWords::tr("The field %1 loses any value that it has.").arg(name);
    const std::optional<crdt::Item> old = itemNamed(before, one.item.name);
    if (!old || *old == one.item)
        return {};
    return WriteWords::tr("In the field %1, %2 replaces %3.")
        .arg(name, quotedContent(one.item), quotedContent(*old));
}

QString reportOfItem(const KeyUpdate& change, const crdt::Value& before, const crdt::Change& one)
{
    const QString key = briefBytes(change.order.key.bytes());
    const QString name = quotedBytes(one.item.name);
    const std::optional<crdt::Item> old = itemNamed(before, one.item.name);
    if (one.verb == ChangeVerb::Remove)
        return (change.before && !old ? WriteWords::tr("%2 did not have %1.")
                                      : WriteWords::tr("Removed %1 from %2."))
            .arg(name, key);
    if (!traitsOf(before.type).hasItems())
        return WriteWords::reportOfIncrement(change.order.key, one.item.number.value_or(0));
    if (!traitsOf(before.type).itemsHaveValues)
        return (old ? WriteWords::tr("%2 already had %1.") : WriteWords::tr("Added %1 to %2."))
            .arg(name, key);
    if (one.verb == ChangeVerb::Increment)
        return WriteWords::tr("Added %1 to %2 of %3.").arg(quotedContent(one.item), name, key);
    return (old && old->number && !one.item.number
                ? WriteWords::tr("Set %1 of %2 to %3, which is text and no number.")
                : WriteWords::tr("Set %1 of %2 to %3."))
        .arg(name, key, quotedContent(one.item));
}

WriteQuestion questionAbout(const Key& key, QStringList losses)
{
    losses.removeAll(QString());
    return {.question = WriteWords::tr("Change %1 for all clients?").arg(briefBytes(key.bytes())),
            .losses = losses,
            .act = WriteWords::tr("Change the key")};
}

} // namespace

WriteQuestion WriteWords::question(const KeyReplacement& change)
{
    return questionAbout(change.key, {lossOfValues(change),
                                      expiresSooner(change) ? expirySentence(change.after->ttl) : QString()});
}

WriteQuestion WriteWords::question(const KeyUpdate& change)
{
    const UpdateOrder& order = change.order;
    const crdt::Value before = itemsOf(change.before, order.update.type);
    QStringList losses;
    for (const crdt::Change& one : order.update.changes)
        losses += lossOfItem(change, before, one);
    const bool isNew = change.before && change.before->bytes.isEmpty();
    if (order.setsExpiry() && !isNew && expiresSooner(change.before.value_or(WholeValue()).ttl, order.ttl))
        losses += expirySentence(order.ttl);
    return questionAbout(order.key, losses);
}

WriteQuestion WriteWords::question(const KeyEdit& edit)
{
    const KeyReplacement change{.key = edit.key,
                                .before = wholeValuesOf(edit.opened.siblings),
                                .after = edit.change().appliedTo(keptValueOf(edit.opened.siblings))};
    QStringList losses;
    if (edit.newName)
        losses += tr("The key is deleted, and its value moves to %1.").arg(briefBytes(edit.newName->bytes()));
    if (edit.value.isEmpty() || areInConflict(edit.opened.siblings))
        losses += lossOfValues(change);
    if (expiresSooner(change))
        losses += expirySentence(change.after->ttl);
    return questionAbout(edit.key, losses);
}

QString WriteWords::report(const KeyReplacement& change, const ClientValue& answer)
{
    const QString key = briefBytes(change.key.bytes());
    const qsizetype values = std::max<qsizetype>(wholeValuesOf(answer.siblings).size(),
                                                 answer.siblings.isEmpty() ? answer.siblingCount : 0);
    if (!change.after)
        return (values == 0 ? tr("Deleted %1.")
                            : tr("Deleted the siblings of %1, but another write has left a value."))
            .arg(key);
    QString words = values > 1 ? tr("Wrote %1, which has %2 siblings now.").arg(key, QString::number(values))
                    : change.before && change.before->size() > 1
                        ? tr("Merged the siblings of %1 into one value.").arg(key)
                        : tr("Wrote %1.").arg(key);
    if (expiresSooner(change))
        words += u' ' + expirySentence(change.after->ttl);
    return words;
}

QString WriteWords::report(const KeyUpdate& change)
{
    const UpdateOrder& order = change.order;
    const crdt::Value before = itemsOf(change.before, order.update.type);
    QStringList sentences;
    for (const crdt::Change& one : order.update.changes)
        sentences += reportOfItem(change, before, one);
    if (sentences.isEmpty())
        sentences += tr("Changed the expiry of %1.").arg(briefBytes(order.key.bytes()));
    if (order.ttl.count() > 0)
        sentences += expirySentence(order.ttl);
    return sentences.join(u' ');
}

QString WriteWords::report(const KeyEdit& edit, const KeyEditOutcome& outcome)
{
    const QString name = briefBytes(edit.newName.value_or(edit.key).bytes());
    if (outcome.kind == KeyEditOutcome::Kind::OldKeyLeft)
        return tr("Saved %1, but the old key could not be deleted, or has changed.").arg(name);
    if (outcome.value.siblings.size() > 1)
        return tr("Saved %1, but another write has made a conflict.").arg(name);
    const QString words = edit.newName ? tr("Renamed %1 to %2.").arg(briefBytes(edit.key.bytes()), name)
                                       : tr("Saved %1.").arg(name);
    return edit.ttl && edit.ttl->count() > 0 ? words + u' ' + expirySentence(*edit.ttl) : words;
}

QString WriteWords::reportOfIncrement(const Key& key, qint64 by)
{
    return tr("Added %1 to %2.").arg(QString::number(by), briefBytes(key.bytes()));
}

QString WriteWords::doubt(const crdt::Update& update)
{
    const auto counts = [](const crdt::Change& change) {
        return change.verb == ChangeVerb::Increment && change.item.number != 0;
    };
    return std::ranges::any_of(update.changes, counts)
               ? tr("It may have counted, so sending it again may count twice.")
               : tr("It may have taken effect. You can send it again.");
}

} // namespace ringmaster
