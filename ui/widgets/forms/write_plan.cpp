// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/write_plan.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/strict_sides.h"
#include "ui/session/writes/key_change.h"
#include "ui/widgets/forms/form_checks.h"

#include <algorithm>

namespace ringmaster {

bool WritePlan::isKnownAbsent() const
{
    return known && liveSiblings(known->value.siblings, {}).isEmpty();
}

bool WritePlan::readsFirst() const
{
    return mayRead && fields.clockText().isEmpty() && !fields.hasValue() && !isKnownAbsent();
}

bool WritePlan::needsChoice() const
{
    return isUnchosen && fields.carried() && !fields.clockText().isEmpty() && !fields.hasTypedValue();
}

bool WritePlan::wouldReplaceUnseen(const ClientValue& ofSide) const
{
    const auto isUnseen = [this](const ClientSibling& each) {
        return !each.deleted && !seen.hasDot(key, each.dot) && !ancestors.hasDot(key, each.dot);
    };
    return awaitsSide && fields.hasValue() && fields.hasTypedValue() &&
           std::ranges::any_of(ofSide.siblings, isUnseen);
}

bool WritePlan::offersKeysClock() const
{
    const PlannedWrite planned = write();
    const bool isKnown = planned.current && planned.clock;
    const bool leavesSome =
        isKnown && coveredSiblings(*planned.current, *planned.clock).size() < planned.current->size();
    const bool isOutdated =
        isKnown && planned.clockIsCondition && *planned.clock != mergedClock(known->value.siblings);
    return !ignoresClock && (leavesSome || isOutdated || needsChoice());
}

std::optional<crdt::Type> WritePlan::keptKind() const
{
    const WriteFields::Carried* carried = fields.carried();
    if (!mayRead || ignoresClock || !carried || !carried->answer || fields.hasTypedValue() ||
        fields.hasTypedType())
        return std::nullopt;
    // The write of a strict key has a condition, and that of a deleted key creates it again.
    return traitsOfKey(facts, key).contextIsCondition || isKnownAbsent()
               ? std::nullopt
               : commonCrdtType(carried->answer->value.siblings);
}

// The picture and the inspector show the clocks of the latest answer, also if no form has.
SeenContexts WritePlan::shownClocks() const
{
    SeenContexts shown = seen;
    if (known)
        shown.remember(key, known->value);
    return shown;
}

Result<QByteArray> WritePlan::context() const
{
    // The context of an ordinary key without a value replaces only its tombstones.
    if (fields.clockText().isEmpty() || ignoresClock)
        return !traitsOfKey(facts, key).contextIsCondition && isKnownAbsent() ? known->value.context
                                                                              : QByteArray();
    if (const WriteFields::Carried* carried = fields.carried())
        return carried->context;
    return checkClock(fields.clockText(), key, shownClocks(), facts);
}

std::optional<QList<WholeValue>> WritePlan::replaced() const
{
    if (fields.clockText().isEmpty() || ignoresClock)
        return isKnownAbsent() ? std::optional(QList<WholeValue>()) : std::nullopt;
    const WriteFields::Carried* carried = fields.carried();
    if (carried == nullptr || !carried->answer)
        return std::nullopt;
    const QList<ClientSibling> live = liveSiblings(carried->answer->value.siblings, carried->answer->age());
    return wholeValuesOf(coveredSiblings(live, carried->clock));
}

QList<ClientSibling> WritePlan::held() const
{
    if (const WriteFields::Carried* carried = fields.carried(); carried && carried->answer)
        return coveredSiblings(carried->answer->value.siblings, carried->clock);
    return known ? coveredSiblings(known->value.siblings, write().clock.value_or(SiblingClock()))
                 : QList<ClientSibling>();
}

PlannedWrite WritePlan::write() const
{
    PlannedWrite planned{.value = {.bytes = fields.input().value,
                                   .contentType = fields.contentType().value_or(QByteArray()),
                                   .ttl = fields.ttl().value_or(std::chrono::seconds(0))},
                         .clock = SiblingClock(),
                         .current = {},
                         .isSplit = facts.sides.size() > 1,
                         .clockIsCondition = traitsOfKey(facts, key).contextIsCondition,
                         .isAbsent = known && known->value.siblings.isEmpty()};
    if (known)
        planned.current = liveSiblings(known->value.siblings, known->age());
    if (ignoresClock || fields.clockText().isEmpty())
        return planned;
    if (const WriteFields::Carried* carried = fields.carried())
        planned.clock = carried->clock;
    else if (const Result<QByteArray> token = context(); token && !token->isEmpty())
        planned.clock = shownClocks().clockOfToken(key, *token);
    return planned;
}

WriteEffect WritePlan::effect() const
{
    if (!context())
        return {tr("Writes nothing with this clock.")};
    if (!fields.ttl())
        return {tr("Writes nothing until the expiry is a time.")};
    if (!fields.contentType())
        return {tr("Writes nothing until the type is like text/html.")};
    if (needsChoice())
        return {tr("A conflict: edit the value, or use a clock."), true};
    if (readsFirst())
        return effectOf(ValueChange{
            .contentType = fields.hasTypedType() ? std::optional(*fields.contentType()) : std::nullopt,
            .ttl = fields.keepsExpiry() ? std::nullopt : std::optional(*fields.ttl())});
    return awaitsSide ? WriteEffect{tr("Replaces this side's version, if you have seen it.")}
                      : effectOf(write());
}

} // namespace ringmaster
