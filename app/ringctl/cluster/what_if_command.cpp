// SPDX-License-Identifier: GPL-3.0-or-later
// cluster whatif.
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/engine/ring/replication.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/reach_words.h"
#include "nodecore/protocol/words/strict_words.h"

#include <QUrl>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The share of the keys that is left when this many slots are lost. Only a complete loss is 0 %, and only no
// loss 100 %.
QString shareLeft(const QJsonValue& slotsLost)
{
    const int lost = slotsLost.toInt();
    const double percent = 100.0 * (slotCount - lost) / slotCount;
    if (lost > 0 && percent > 99)
        return u"> 99 %"_s;
    if (lost < slotCount && percent < 1)
        return u"< 1 %"_s;
    return QString::number(percent, 'f', 0) + u" %"_s;
}

int fewestCopies(const QJsonArray& slotsByCopies)
{
    int copies = 0;
    while (copies < slotsByCopies.size() && slotsByCopies.at(copies).toInt() == 0)
        ++copies;
    return copies;
}

QStringList rowOf(const QJsonObject& outcome)
{
    const Replication replication{outcome.value(field::replicas).toInt(),
                                  outcome.value(field::readQuorum).toInt(),
                                  outcome.value(field::writeQuorum).toInt()};
    return {describe(replication),
            shareLeft(outcome.value(field::unreadableSlots)),
            shareLeft(outcome.value(field::unwritableSlots)),
            shareLeft(outcome.value(field::strictlyUnreadableSlots)),
            shareLeft(outcome.value(field::strictlyUnwritableSlots)),
            QString::number(fewestCopies(outcome.value(field::slotsByCopies).toArray()))};
}

// A cluster without strict keys reports only the first of these shares.
void addFurtherColumns(const QJsonArray& outcomes, QStringList& headings, QList<QStringList>& rows)
{
    for (const auto& [name, heading] : {std::pair{reach_word::unlistableSlots, u"LISTABLE"_s},
                                        {reach_word::strictKeysUnreadableSlots, u"STRICT KEYS READ"_s},
                                        {reach_word::strictKeysUnwritableSlots, u"STRICT KEYS WRITE"_s}}) {
        if (!outcomes.at(0).toObject().contains(name))
            continue;
        headings.append(heading);
        for (qsizetype i = 0; i < rows.size(); ++i)
            rows[i].append(shareLeft(outcomes.at(i).toObject().value(name)));
    }
}

void printForecast(const QJsonObject& answer)
{
    print(answer.value(field::availability).toString());
    if (answer.value(strict_word::slotsServed) == slotCount &&
        answer.value(field::outcomes)[0][reach_word::strictKeysUnwritableSlots].toInt() == 0)
        print(u"All strict keys keep their majority."_s);
    const QString next = answer.value(field::nextLoss).toObject().value(field::why).toString();
    if (!next.isEmpty())
        print(next);
    QList<QStringList> rows;
    const QJsonArray outcomes = answer.value(field::outcomes).toArray();
    for (const QJsonValue& outcome : outcomes)
        rows.append(rowOf(outcome.toObject()));
    QStringList headings{u"SETTINGS"_s,          u"READABLE"_s,          u"WRITABLE"_s,
                         u"STRICTLY READABLE"_s, u"STRICTLY WRITABLE"_s, u"COPIES"_s};
    addFurtherColumns(outcomes, headings, rows);
    print({});
    print(table(headings, rows, {1, 2, 3, 4, 5, 6, 7, 8}));
}

ExitCode whatIf(const Invocation& in)
{
    const QString path =
        route::whatIf + u"?lose="_s +
        QString::fromLatin1(QUrl::toPercentEncoding(typedList(in.value(u"lose"_s)).join(u','), ","));
    NodeClient client(in.nodes);
    const auto answer =
        await<QJsonObject>([&](QObject* context, auto done) { client.json(path, context, done); });
    if (!answer)
        return fail(answer.error(), in.json);
    if (in.json)
        printJson(*answer);
    else
        printForecast(*answer);
    return ExitCode::Ok;
}

} // namespace

QList<Command> whatIfCommands()
{
    return {{u"cluster whatif"_s,
             {},
             0,
             u"Show which keys could still be read and written if nodes were lost."_s,
             u"Changes nothing. READABLE and WRITABLE are shares of the keys. STRICTLY is for requests with "
             "sloppy=false, for which no other node stands in. COPIES are the reachable replicas of the key "
             "that has the fewest. The first line of the table has the cluster's N, R and W; the others show "
             "what one more replica, or R=1, would change. LISTABLE is the share for which listings are "
             "complete. "
             "The STRICT KEYS columns are for keys with a strict prefix."_s,
             {{u"lose"_s, u"The nodes to lose, separated by commas. Default: none."_s, u"NODES"_s}},
             whatIf}};
}

} // namespace ringmaster::ctl
