// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/what_if_json.h"

#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/reach_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

void writeOutcome(JsonWriter& json, const LossOutcome& outcome, const Availability& availability)
{
    writeReplication(json, outcome.replication);
    json.integerField(field::unreadableSlots, outcome.losses.unreadable);
    json.integerField(field::unwritableSlots, outcome.losses.unwritable);
    json.integerField(field::strictlyUnreadableSlots, outcome.losses.strictlyUnreadable);
    json.integerField(field::strictlyUnwritableSlots, outcome.losses.strictlyUnwritable);
    json.integerField(reach_word::unlistableSlots, outcome.losses.unlistable);
    if (availability.strictSlots) {
        json.integerField(reach_word::strictKeysUnreadableSlots, outcome.losses.strictKeysUnreadable);
        json.integerField(reach_word::strictKeysUnwritableSlots, outcome.losses.strictKeysUnwritable);
    }
    json.arrayField(field::slotsByCopies, outcome.slotsByCopies, [&](int slots) { json.integer(slots); });
}

QLatin1StringView wordOfEffect(NextLoss::Effect effect)
{
    switch (effect) {
    case NextLoss::Effect::StopsReads:
        return QLatin1StringView("reads");
    case NextLoss::Effect::StopsWrites:
        return QLatin1StringView("writes");
    case NextLoss::Effect::StopsStrictKeys:
        break;
    }
    return QLatin1StringView("strict_keys");
}

void writeNextLoss(JsonWriter& json, const NextLoss& next)
{
    json.integerField("size", next.members);
    json.booleanField("any", next.isAny);
    json.objectsField("groups", next.groups, [&](const NextLoss::Group& group) {
        json.arrayField(field::nodes, group.members, [&](const QString& name) { json.text(name); });
        json.integerField(field::slots, group.slots);
        json.textField(reach_word::stops, wordOfEffect(group.effect));
    });
    json.integerField("group_count", next.groupCount);
    json.textField(field::why, next.sentence);
}

} // namespace

void writeForecast(JsonWriter& json, const LossForecast& forecast)
{
    json.textField(field::availability, forecast.availability.sentence);
    if (const std::optional<int> served = forecast.availability.strictSlots)
        json.integerField(strict_word::slotsServed, *served);
    json.objectsField(field::outcomes, forecast.outcomes, [&](const LossOutcome& outcome) {
        writeOutcome(json, outcome, forecast.availability);
    });
    json.objectField(field::nextLoss, [&] { writeNextLoss(json, forecast.next); });
}

} // namespace ringmaster
