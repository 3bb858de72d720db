// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for a node's work: statistics, traces, hints, conflicts, changes.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxTraces = 10000;
constexpr qsizetype maxConflictsInPage = 10000;

} // namespace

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
    JsonReader reader(object, JsonSource::Answer);
    QList<ClientTrace> traces;
    FieldReader fields(reader);
    fields(field::traces, traces, {.most = maxTraces, .isRequired = true});
    return finished(reader, std::move(traces));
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
    JsonReader reader(object, JsonSource::Answer);
    ClientConflictsPage page;
    reader.require(field::conflicts);
    reader.require(field::nextCursor);
    reader.each(field::conflicts, maxConflictsInPage, [&](JsonReader& one) {
        if (auto key = bytesField(one.object(), field::key))
            page.conflicts.append({std::move(*key), one.smallIntegerOr(field::siblings, 0)});
        else
            one.reject(field::key);
    });
    page.nextCursor = reader.textOr(field::nextCursor, 64 * 1024, {});
    return finished(reader, std::move(page));
}

Parsed<qint64> scrubBegunFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::passes);
    return finished(reader, reader.integerOr(field::passes, 0));
}

Parsed<int> repairBegunFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    reader.require(field::peers);
    return finished(reader, reader.smallIntegerOr(field::peers, 0));
}

Parsed<ClientPlan> planFrom(const QJsonObject& object)
{
    return answerFrom<ClientPlan>(object);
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
