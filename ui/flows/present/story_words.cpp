// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_words.h"

#include "ui/session/key_names.h"
#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {
namespace {

using scenario::RequestSight;
using scenario::Verb;

struct ToldText {
    Q_DECLARE_TR_FUNCTIONS(StoryWords)
};

QString inQuotes(const QByteArrayList& values)
{
    QStringList quoted;
    for (const QByteArray& value : values)
        quoted.append(ToldText::tr("“%1”").arg(slideValue(value)));
    return quoted.size() > 3 ? ToldText::tr("%1 versions").arg(quoted.size())
                             : listed(quoted, ToldText::tr("and"));
}

QString likesIn(const RequestSight& request)
{
    return counted(request.values.value(0).toLongLong(), ToldText::tr("like"), ToldText::tr("likes"));
}

ToldRequest::Part questionOf(Verb verb, const QString& who, const RequestSight& request,
                             const QByteArrayList& seen)
{
    switch (verb) {
    case Verb::Get:
        return {ToldText::tr("read"),
                ToldText::tr("%1 asks %2 for the %3.").arg(who, request.via, storyKeyName())};
    case Verb::Delete:
        return {ToldText::tr("delete"),
                ToldText::tr("%1 asks %2 to delete the %3.").arg(who, request.via, storyKeyName())};
    case Verb::Add:
        return {u'+' + slideValue(request.values.value(0)),
                ToldText::tr("%1 adds %2 through %3.").arg(who, likesIn(request), request.via)};
    case Verb::GetCounter:
        return {ToldText::tr("read"), ToldText::tr("%1 asks %2 for the likes.").arg(who, request.via)};
    case Verb::Lock:
        return {ToldText::tr("lock?"), ToldText::tr("%1 asks %2 for the lock.").arg(who, request.via)};
    case Verb::Unlock:
        return {ToldText::tr("unlock"),
                ToldText::tr("%1 asks %2 to release the lock.").arg(who, request.via)};
    default:
        const QString value = inQuotes(request.values);
        return {value, seen.isEmpty() ? ToldText::tr("%1 writes %2 through %3.").arg(who, value, request.via)
                                      : ToldText::tr("%1 has seen %2, and writes %3 to replace that.")
                                            .arg(who, inQuotes(seen), value)};
    }
}

struct ToldAnswer {
    QString words;
    QString caption;
    QString onCard;
};

ToldAnswer readAnswer(const QString& who, const QByteArrayList& values)
{
    if (values.size() > 1) {
        const QString versions = ToldText::tr("%1 versions").arg(values.size());
        return {versions, ToldText::tr("%1 gets %2. No version replaces another.").arg(who, inQuotes(values)),
                ToldText::tr("read %1").arg(versions)};
    }
    const QString value = values.isEmpty() ? ToldText::tr("nothing") : inQuotes(values);
    return {value, ToldText::tr("%1 gets %2.").arg(who, value), ToldText::tr("read %1").arg(value)};
}

ToldAnswer toldSuccess(Verb verb, const QString& who, const RequestSight& request, int needed)
{
    if (verb == Verb::Get)
        return readAnswer(who, request.values);
    if (verb == Verb::GetCounter)
        return {likesIn(request), ToldText::tr("%1 gets one value: %2.").arg(who, likesIn(request)),
                ToldText::tr("read %1").arg(likesIn(request))};
    if (verb == Verb::Lock)
        return {ToldText::tr("granted"),
                ToldText::tr("A majority has accepted. %1 gets the lock, with the token %2.")
                    .arg(who, QString::number(request.token)),
                ToldText::tr("got the lock, token %1").arg(request.token)};
    if (verb == Verb::Unlock)
        return {ToldText::tr("released"), ToldText::tr("A majority has accepted. The lock is free."),
                ToldText::tr("released the lock")};
    const QString caption = ToldText::tr("%1 gets the acknowledgement.").arg(who);
    return {ToldText::tr("done"),
            needed == 0 ? caption
                        : ToldText::tr("The write has the %1 that it needs. %2")
                              .arg(counted(needed, ToldText::tr("copy"), ToldText::tr("copies")), caption),
            verb == Verb::Delete ? ToldText::tr("deleted it")
            : verb == Verb::Add  ? ToldText::tr("added %1").arg(likesIn(request))
                                 : ToldText::tr("wrote %1").arg(inQuotes(request.values))};
}

ToldAnswer toldRefusal(Verb verb, const QString& who, const RequestSight& request, int needed)
{
    if (request.outcome == RequestSight::Outcome::Refused)
        return {ToldText::tr("refused"), ToldText::tr("%1 is refused.").arg(who), ToldText::tr("refused")};
    if (request.outcome == RequestSight::Outcome::Taken && verb == Verb::Unlock)
        return {ToldText::tr("refused"),
                ToldText::tr("%1 does not hold the lock, and cannot release it.").arg(who),
                ToldText::tr("not the holder")};
    if (request.outcome == RequestSight::Outcome::Taken)
        return {ToldText::tr("taken"),
                ToldText::tr("%1 is refused: a majority says that the lock is taken.").arg(who),
                ToldText::tr("the lock is taken")};
    if (request.outcome == RequestSight::Outcome::Unknown)
        return {ToldText::tr("failed"),
                ToldText::tr("%1 gets an error. The write may still take effect.").arg(who),
                ToldText::tr("outcome unknown")};
    if (verb == Verb::Lock || verb == Verb::Unlock)
        return {ToldText::tr("refused"),
                ToldText::tr("%1 is refused: %2 has no majority.").arg(who, request.via),
                ToldText::tr("lock: no majority")};
    return {ToldText::tr("refused"),
            needed == 0 ? ToldText::tr("%1 is refused.").arg(who)
                        : ToldText::tr("%1 is refused: the request needs %2.")
                              .arg(who, counted(needed, ToldText::tr("replica"), ToldText::tr("replicas"))),
            isRead(verb) ? ToldText::tr("read refused") : ToldText::tr("write refused")};
}

} // namespace

QString storyText(const QString& text)
{
    return QCoreApplication::translate("Story", text.toUtf8().constData());
}

QString clientName(const QString& inScript)
{
    return inScript.isEmpty() ? ToldText::tr("Client")
                              : slideValue((inScript.left(1).toUpper() + inScript.mid(1)).toUtf8());
}

ToldRequest toldRequest(const scenario::Statement& statement, const scenario::Sight& sight,
                        const QByteArrayList& seen, int needed)
{
    const RequestSight& request = sight.request;
    const QString client = clientName(statement.request.client);
    const QString who = statement.request.client.isEmpty() ? ToldText::tr("The client") : client;
    const bool isDone = request.outcome == RequestSight::Outcome::Done;
    const ToldAnswer answer = (isDone ? toldSuccess : toldRefusal)(statement.verb, who, request, needed);
    const Health failed = request.outcome == RequestSight::Outcome::Unknown ? Health::Warning : Health::Bad;
    const bool isStrict = statement.verb == Verb::Lock || statement.verb == Verb::Unlock;
    return {.client = client,
            .via = request.via,
            .question = questionOf(statement.verb, who, request, seen),
            .answer = {answer.words, answer.caption},
            .told = {answer.onCard, isDone ? Health::Good : failed},
            .voters = isStrict ? sight.cluster.replicas : 0};
}

QString faultSentence(Verb verb, const QStringList& nodes)
{
    const QString names = groupWords(nodes);
    switch (verb) {
    case Verb::Cut:
    case Verb::CutOneWay:
        return ToldText::tr("The link between %1 is cut.").arg(names);
    case Verb::Isolate:
    case Verb::IsolateAny:
        return ToldText::tr("%1 loses all its links.").arg(names);
    case Verb::Split:
        return ToldText::tr("The network splits.");
    case Verb::HealAll:
        return ToldText::tr("All nodes can reach each other again.");
    case Verb::HealAny:
    case Verb::HealNode:
        return ToldText::tr("%1 is no longer isolated.").arg(names);
    case Verb::HealLink:
    case Verb::HealOneWay:
        return ToldText::tr("The link between %1 comes back.").arg(names);
    case Verb::Kill:
        return ToldText::tr("%1 is killed.").arg(names);
    case Verb::Pause:
        return ToldText::tr("%1 is paused.").arg(names);
    case Verb::Restart:
    case Verb::Resume:
        return ToldText::tr("%1 runs again.").arg(names);
    case Verb::Clock:
        return ToldText::tr("The clock of %1 is changed.").arg(names);
    case Verb::DiskFull:
        return ToldText::tr("The disk of %1 is full.").arg(names);
    case Verb::DiskSlow:
        return ToldText::tr("The disk of %1 becomes slow.").arg(names);
    case Verb::DiskOk:
        return ToldText::tr("The disk of %1 works again.").arg(names);
    default:
        return {};
    }
}

} // namespace ringmaster
