// SPDX-License-Identifier: GPL-3.0-or-later
// NodeClient: data of a single node.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <QUrl>

namespace ringmaster {

using namespace Qt::StringLiterals;

void NodeClient::traces(int limit, QObject* context, ClientCallback<QList<ClientTrace>> done)
{
    json(route::traces + u"?limit=%1"_s.arg(limit), context, parsedBy(tracesFrom, std::move(done)));
}

void NodeClient::trace(const QString& id, QObject* context, ClientCallback<ClientTrace> done)
{
    const QString segment = QString::fromLatin1(pathSegment(id.toUtf8()));
    json(route::filled(route::trace, segment), context, parsedBy(traceFrom, std::move(done)));
}

void NodeClient::stats(QObject* context, ClientCallback<ClientStats> done)
{
    json(route::stats, context, parsedBy(statsFrom, std::move(done)));
}

void NodeClient::hints(QObject* context, ClientCallback<ClientHints> done)
{
    json(route::hints, context, parsedBy(hintsFrom, std::move(done)));
}

void NodeClient::conflicts(const QString& cursor, int limit, QObject* context,
                           ClientCallback<ClientConflictsPage> done)
{
    QString path = route::conflicts + u"?limit=%1"_s.arg(limit);
    if (!cursor.isEmpty())
        path += u"&cursor="_s + QString::fromLatin1(QUrl::toPercentEncoding(cursor));
    json(path, context, parsedBy(conflictsPageFrom, std::move(done)));
}

void NodeClient::history(const Key& key, QObject* context, ClientCallback<ClientKeyHistory> done)
{
    const QString segment = QString::fromLatin1(pathSegment(key.bytes()));
    json(route::filled(route::history, segment), context, parsedBy(keyHistoryFrom, std::move(done)));
}

void NodeClient::density(int parts, QObject* context, ClientCallback<QList<qint64>> done)
{
    json(route::density + u"?parts=%1"_s.arg(parts), context, parsedBy(densityFrom, std::move(done)));
}

namespace {

// For a POST that stores no data: replaces the error that a write may exist.
template <class T>
ClientCallback<T> harmless(const QString& message, ClientCallback<T> done)
{
    return [message, done = std::move(done)](ClientResult<T> answer) {
        if (!answer && answer.error().mayExist) {
            answer.error().mayExist = false;
            answer.error().message = message;
        }
        done(std::move(answer));
    };
}

} // namespace

void NodeClient::repair(std::optional<Slot> slot, QObject* context, ClientCallback<int> done)
{
    const QString path = slot ? route::repair + u"?slot=%1"_s.arg(slot->value) : QString(route::repair);
    const QString lost = u"The node did not answer. Start the comparison again; this does no harm."_s;
    post(path, {}, context, parsedBy<int>(repairBegunFrom, harmless(lost, std::move(done))));
}

void NodeClient::scrub(QObject* context, ClientCallback<qint64> done)
{
    const QString lost = u"The node did not answer. Start the scrub again; this does no harm."_s;
    const auto passesFrom = [](const QJsonObject& answer) {
        return requiredField<qint64>(answer, field::passes);
    };
    post(route::scrub, {}, context, parsedBy<qint64>(passesFrom, harmless(lost, std::move(done))));
}

void NodeClient::plan(const QJsonArray& changes, QObject* context, ClientCallback<ClientPlan> done)
{
    const QString lost = u"The node did not answer. Nothing was changed. Plan the change again."_s;
    post(route::plan, {{field::changes, changes}}, context,
         parsedBy<ClientPlan>(answerFrom<ClientPlan>, harmless(lost, std::move(done))));
}

void NodeClient::progress(QObject* context, ClientCallback<ClientProgress> done)
{
    json(route::progress, context, parsedBy(progressFrom, std::move(done)));
}

} // namespace ringmaster
