// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_words.h"

#include "ui/flows/present/story_scene.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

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

struct ToldAnswer {
    QString words;
    QString caption;
    QString onCard;
};

// The words for one request of a story.
class RequestTeller {
public:
    RequestTeller(const scenario::Statement& statement, const scenario::Sight& sight, int needed)
        : m_statement(statement)
        , m_request(sight.request)
        , m_key(*std::ranges::find(sight.keys, statement.key, &scenario::ScriptKey::name))
        , m_name(shownName(m_key))
        , m_who(statement.request.client.isEmpty() ? ToldText::tr("The client")
                                                   : clientName(statement.request.client))
        , m_needed(needed)
        , m_hasOtherKeys(sight.keys.size() > 1)
    {}

    bool isStrict() const { return m_key.isStrict(); }

    ToldRequest::Part question(const QByteArrayList& seen) const
    {
        switch (m_statement.verb) {
        case Verb::Get:
        case Verb::GetCounter:
            return {ToldText::tr("read"), about(ToldText::tr("%1 reads %2 through %3."))};
        case Verb::Delete:
            return {ToldText::tr("delete"), about(ToldText::tr("%1 deletes %2 through %3."))};
        case Verb::Lock:
            return {ToldText::tr("lock?"),
                    ToldText::tr("%1 asks %2 for %3.").arg(m_who, m_request.via, lock())};
        case Verb::Unlock:
            return {ToldText::tr("unlock"),
                    ToldText::tr("%1 asks %2 to release %3.").arg(m_who, m_request.via, lock())};
        case Verb::Put:
        case Verb::PutNewest:
            return {inQuotes(m_request.values), putCaption(seen)};
        default:
            return {
                change(),
                ToldText::tr("%1 updates %2 through %3: %4.").arg(m_who, m_name, m_request.via, change())};
        }
    }

    ToldAnswer answer() const
    {
        if (m_request.outcome != RequestSight::Outcome::Succeeded)
            return refusal();
        if (isRead(m_statement.verb))
            return readAnswer();
        if (m_statement.verb == Verb::Lock)
            return {ToldText::tr("granted"),
                    ToldText::tr("A majority has accepted. %1 gets %2, with the fencing number %3.")
                        .arg(m_who, lock(), QString::number(m_request.token)),
                    ToldText::tr("got %1, number %2").arg(lock(), QString::number(m_request.token))};
        if (m_statement.verb == Verb::Unlock)
            return {ToldText::tr("released"),
                    ToldText::tr("A majority has accepted. Now %1 is free.").arg(lock()),
                    ToldText::tr("released %1").arg(lock())};
        QString caption = ToldText::tr("%1 gets the acknowledgement.").arg(m_who);
        if (m_needed > 0)
            caption = ToldText::tr("The write has the %1 that it needs. %2")
                          .arg(counted(m_needed, ToldText::tr("copy"), ToldText::tr("copies")), caption);
        const QString done = m_statement.verb == Verb::Delete ? ToldText::tr("deleted %1").arg(m_name)
                             : m_key.mergesItself()
                                 ? ToldText::tr("changed %1: %2").arg(m_name, change())
                                 : ToldText::tr("wrote %1").arg(named(inQuotes(m_request.values)));
        return {ToldText::tr("done"), caption, done};
    }

private:
    QString about(const QString& text) const { return text.arg(m_who, m_name, m_request.via); }
    QString named(const QString& value) const { return m_hasOtherKeys ? m_name + u' ' + value : value; }
    QString lock() const
    {
        return m_name == u"lock" ? ToldText::tr("the lock") : ToldText::tr("the lock %1").arg(m_name);
    }

    QString putCaption(const QByteArrayList& seen) const
    {
        const QString value = inQuotes(m_request.values);
        if (seen.isEmpty())
            return ToldText::tr("%1 writes %2 to %3 through %4.").arg(m_who, value, m_name, m_request.via);
        return ToldText::tr("%1 has seen %2, and writes %3 through %4 to replace that.")
            .arg(m_who, inQuotes(seen), value, m_request.via);
    }

    // Of a counter, a set or a map.
    QString change() const
    {
        const auto amount = static_cast<qint64>(m_statement.number);
        const QString signedAmount = (amount < 0 ? QChar(0x2212) : QChar(u'+')) + grouped(qAbs(amount));
        const QString field = slideValue(m_statement.values.value(0));
        switch (m_statement.verb) {
        case Verb::Add:
            return signedAmount;
        case Verb::AddToField:
            return field + u' ' + signedAmount;
        case Verb::SetField:
            return field + QStringLiteral(" = ") + inQuotes({m_statement.values.last()});
        default:
            return (m_statement.verb == Verb::AddMembers ? QStringLiteral("+ ") : QStringLiteral("− ")) +
                   itemsOnSlide(m_statement.values);
        }
    }

    ToldAnswer readAnswer() const
    {
        const QByteArrayList& values = m_request.values;
        if (values.size() > 1 && !m_key.mergesItself()) {
            const QString versions = ToldText::tr("%1 versions").arg(values.size());
            return {versions,
                    ToldText::tr("%1 gets %2. No version replaces another.").arg(m_who, inQuotes(values)),
                    ToldText::tr("read %1").arg(
                        m_hasOtherKeys ? ToldText::tr("%1 of %2").arg(versions, m_name) : versions)};
        }
        const QString value = values.isEmpty()       ? ToldText::tr("nothing")
                              : m_key.mergesItself() ? itemsOnSlide(values)
                                                     : inQuotes(values);
        return {value, ToldText::tr("%1 gets %2.").arg(m_who, value),
                ToldText::tr("read %1").arg(named(value))};
    }

    ToldAnswer conditionRefusal() const
    {
        if (m_statement.verb == Verb::Unlock)
            return {ToldText::tr("refused"),
                    ToldText::tr("%1 does not hold %2, and cannot release it.").arg(m_who, lock()),
                    ToldText::tr("not the holder")};
        if (m_statement.verb == Verb::Lock)
            return {ToldText::tr("taken"),
                    ToldText::tr("%1 is refused: a majority says that %2 is taken.").arg(m_who, lock()),
                    ToldText::tr("%1 is taken").arg(lock())};
        if (m_statement.request.ifAbsent)
            return {ToldText::tr("exists"), ToldText::tr("%1 is refused: %2 has a value.").arg(m_who, m_name),
                    ToldText::tr("%1 exists").arg(m_name)};
        return {ToldText::tr("outdated"),
                ToldText::tr("%1 is refused: %2 has changed since the last read.").arg(m_who, m_name),
                ToldText::tr("%1 has changed").arg(m_name)};
    }

    ToldAnswer refusal() const
    {
        const QString refused = ToldText::tr("refused");
        if (m_request.outcome == RequestSight::Outcome::Taken)
            return conditionRefusal();
        if (m_request.outcome == RequestSight::Outcome::Unknown)
            return {ToldText::tr("failed"),
                    ToldText::tr("%1 gets an error. The write may still take effect.").arg(m_who),
                    ToldText::tr("outcome unknown")};
        if (m_request.outcome == RequestSight::Outcome::NoQuorum && m_key.isStrict())
            return {refused, ToldText::tr("%1 is refused: %2 has no majority.").arg(m_who, m_request.via),
                    ToldText::tr("%1: no majority").arg(m_name)};
        if (m_request.outcome == RequestSight::Outcome::Refused || m_needed == 0)
            return {refused, ToldText::tr("%1 is refused.").arg(m_who), refused};
        return {refused,
                ToldText::tr("%1 is refused: the request needs %2.")
                    .arg(m_who, counted(m_needed, ToldText::tr("replica"), ToldText::tr("replicas"))),
                isRead(m_statement.verb) ? ToldText::tr("read refused") : ToldText::tr("write refused")};
    }

    const scenario::Statement& m_statement;
    const RequestSight& m_request;
    const scenario::RunKey& m_key;
    const QString m_name;
    const QString m_who;
    const int m_needed;
    const bool m_hasOtherKeys;
};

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
    const RequestTeller teller(statement, sight, needed);
    const ToldAnswer answer = teller.answer();
    const Health failed = request.outcome == RequestSight::Outcome::Unknown ? Health::Warning : Health::Bad;
    return {
        .client = clientName(statement.request.client),
        .via = request.via,
        .question = teller.question(seen),
        .answer = {answer.words, answer.caption},
        .told = {answer.onCard, request.outcome == RequestSight::Outcome::Succeeded ? Health::Good : failed},
        .voters = teller.isStrict() ? sight.cluster.replicas : 0};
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
