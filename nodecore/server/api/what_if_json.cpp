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
    json.beginObject();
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
    json.name(field::slotsByCopies);
    json.beginArray();
    for (const int slots : outcome.slotsByCopies)
        json.integer(slots);
    json.endArray();
    json.endObject();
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
    json.beginObject();
    json.integerField("size", next.members);
    json.booleanField("any", next.isAny);
    json.name("groups");
    json.beginArray();
    for (const NextLoss::Group& group : next.groups) {
        json.beginObject();
        json.name(field::nodes);
        json.beginArray();
        for (const QString& name : group.members)
            json.text(name);
        json.endArray();
        json.integerField(field::slots, group.slots);
        json.textField(reach_word::stops, wordOfEffect(group.effect));
        json.endObject();
    }
    json.endArray();
    json.integerField("group_count", next.groupCount);
    json.textField(field::why, next.sentence);
    json.endObject();
}

} // namespace

void writeForecast(JsonWriter& json, const LossForecast& forecast)
{
    json.textField(field::availability, forecast.availability.sentence);
    if (const std::optional<int> served = forecast.availability.strictSlots)
        json.integerField(strict_word::slotsServed, *served);
    json.name(field::outcomes);
    json.beginArray();
    for (const LossOutcome& outcome : forecast.outcomes)
        writeOutcome(json, outcome, forecast.availability);
    json.endArray();
    json.name(field::nextLoss);
    writeNextLoss(json, forecast.next);
}

} // namespace ringmaster
