// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for a node's work: statistics, traces, hints, conflicts, changes.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

Parsed<ClientStats> statsFrom(const QJsonObject& object)
{
    return answerFrom<ClientStats>(object);
}

Parsed<ClientTrace> traceFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer, field::trace);
    return readAnswer<ClientTrace>(reader);
}

Parsed<QList<ClientTrace>> tracesFrom(const QJsonObject& object)
{
    constexpr qsizetype maxTraces = 10000;
    return requiredField<QList<ClientTrace>>(object, field::traces, maxTraces);
}

Parsed<ClientHints> hintsFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::count);
    reader.require(field::owed);
    return readAnswer<ClientHints>(reader);
}

Parsed<ClientConflictsPage> conflictsPageFrom(const QJsonObject& object)
{
    return answerFrom<ClientConflictsPage>(object);
}

Parsed<int> repairBegunFrom(const QJsonObject& object)
{
    return requiredField<int>(object, field::peers);
}

Parsed<ClientProgress> progressFrom(const QJsonObject& object)
{
    return answerFrom<ClientProgress>(object);
}

Parsed<ClientProgress> transfersFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    FieldReader fields(reader);
    ClientProgress progress;
    fields(field::node, progress.node, {.isRequired = true});
    fields(field::transfers, progress.transfers);
    return finished(reader, std::move(progress));
}

} // namespace ringmaster
