// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recorder/trace_events.h"

#include <QRegularExpression>

#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;
using recording::Fate;
using recording::Time;

namespace {

class TraceTeller {
public:
    TraceTeller(const Timeline& timeline, const TraceSetting& setting)
        : m_request(timeline.request)
        , m_coordinator(timeline.coordinator)
        , m_setting(setting)
        , m_label(m_request.op.text() + u' ' + setting.keyName)
    {}

    std::vector<recording::Event> events();

private:
    void tell(const ClientTraceStep& step);
    void tellReply(const ClientTraceStep& reply);
    void tellAnswer();
    void tellQuestion(const ClientTraceStep& asked, Time arrival, Fate fate, const QString& more = {});
    void note(const ClientTraceStep& step, const QString& node, const QString& label, const QString& text);
    void add(recording::Event event);

    bool isRead() const { return m_request.op == RequestTrace::Kind::Get; }
    Time timeOf(double ms) const;
    QString dotsText(const QStringList& dots) const;
    QString withoutKey(QString message) const;

    const ClientTrace& m_request;
    const QString& m_coordinator;
    const TraceSetting& m_setting;
    const QString m_label;
    QMap<QString, ClientTraceStep> m_waiting; // the step that asked, by replica
    std::optional<Time> m_decided;            // when the coordinator answered
    std::vector<recording::Event> m_events;
};

std::vector<recording::Event> TraceTeller::events()
{
    const QString quorum = (isRead() ? u"; R=%1"_s : u"; W=%1"_s).arg(m_request.needed);
    add({.at = m_setting.began,
         .detail = recording::Request{m_setting.id, m_setting.slot},
         .node = m_request.node,
         .label = m_label,
         .text = u"op %1: %2%3; trace %4"_s.arg(QString::number(m_setting.id), m_label,
                                                m_request.needed > 0 ? quorum : QString(), m_request.id)});
    for (const ClientTraceStep& step : m_request.steps)
        tell(step);
    for (const ClientTraceStep& asked : std::as_const(m_waiting))
        tellQuestion(asked, timeOf(asked.ms), Fate::Unanswered);
    if (m_request.outcome != RequestTrace::Outcome::UnderWay)
        tellAnswer();
    return std::move(m_events);
}

void TraceTeller::tell(const ClientTraceStep& step)
{
    if (!step.event.value())
        return; // a step of a later version
    const bool isEnd = step.event == TraceEvent::QuorumMet || step.event == TraceEvent::Failed;
    if (step.node.isEmpty() && !isEnd)
        return;
    switch (*step.event.value()) {
    case TraceEvent::Forwarded: {
        const bool hasArrived = m_request.steps.size() > 2 || m_request.outcome == RequestTrace::Outcome::Ok;
        const Time at = timeOf(step.ms);
        return add(
            {.at = at,
             .detail = recording::Message{step.node, at, hasArrived ? Fate::Arrived : Fate::Unanswered},
             .node = m_request.node,
             .label = u"forward"_s,
             .text = u"coordinate: "_s + m_label});
    }
    case TraceEvent::Minted:
        return note(step, step.node, u"on disk"_s, u"has stored the new version "_s + dotsText(step.dots));
    case TraceEvent::Asked:
        if (step.node != m_coordinator)
            m_waiting.insert(step.node, step);
        return;
    case TraceEvent::Answered:
    case TraceEvent::Missing:
        return tellReply(step);
    case TraceEvent::QuorumMet:
    case TraceEvent::Failed:
        m_decided = m_decided.value_or(timeOf(step.ms));
        return;
    case TraceEvent::HintKept:
        return note(step, step.node, u"hint"_s, u"keeps a hint for "_s + step.owner);
    case TraceEvent::HintReturned:
        return note(step, step.node, u"handoff"_s, u"has delivered its hint to "_s + step.owner);
    case TraceEvent::Repaired:
        return note(step, m_coordinator, u"repair"_s,
                    u"sends %1 the versions that it lacks"_s.arg(step.node));
    }
}

void TraceTeller::tellReply(const ClientTraceStep& reply)
{
    const bool isMissing = reply.event == TraceEvent::Missing;
    const QString why = reply.node + u' ' + withoutKey(reply.detail);
    const QString content = isRead() ? u"holds "_s + dotsText(reply.dots) : u"acknowledges the write"_s;
    if (!m_waiting.contains(reply.node))
        return isMissing ? note(reply, m_coordinator, u"no "_s + reply.node, why)
                         : note(reply, reply.node, u"own copy"_s, content);
    const ClientTraceStep asked = m_waiting.take(reply.node);
    const Time at = std::max(timeOf(reply.ms), timeOf(asked.ms));
    if (isMissing)
        return tellQuestion(asked, at, Fate::Unanswered, u"; "_s + why);
    const Time halfway = (timeOf(asked.ms) + at) / 2;
    tellQuestion(asked, halfway, Fate::Arrived);
    add({.at = at,
         .detail = recording::Message{m_coordinator, halfway, Fate::Arrived},
         .node = reply.node,
         .label = isRead() ? u"reply"_s : u"ack"_s,
         .text = content});
}

void TraceTeller::tellQuestion(const ClientTraceStep& asked, Time arrival, Fate fate, const QString& more)
{
    const QString verb = isRead() ? u"read"_s : u"write"_s;
    const QString role = asked.role == ReplicaRole::Fallback ? u", as a fallback"_s : QString();
    add({.at = arrival,
         .detail = recording::Message{asked.node, timeOf(asked.ms), fate},
         .node = m_coordinator,
         .label = verb,
         .text = verb + u' ' + m_setting.keyName + role + more});
}

void TraceTeller::tellAnswer()
{
    const bool isOk = m_request.outcome == RequestTrace::Outcome::Ok;
    const Time at = timeOf(m_request.ms);
    if (isOk && m_coordinator != m_request.node)
        add({.at = at,
             .detail =
                 recording::Message{m_request.node, std::min(at, m_decided.value_or(at)), Fate::Arrived},
             .node = m_coordinator,
             .label = u"done"_s,
             .text = u"has coordinated the request"_s});
    const QString result =
        isOk ? u"answered after %1 ms"_s.arg(m_request.ms) : u"failed: "_s + withoutKey(m_request.error);
    add({.at = at,
         .detail =
             recording::Answer{m_setting.id, isOk ? recording::Outcome::Ok : recording::Outcome::Failed},
         .node = m_request.node,
         .label = isOk ? u"ok"_s : u"failed"_s,
         .text = u"op %1, %2: %3"_s.arg(QString::number(m_setting.id), m_label, result)});
}

void TraceTeller::note(const ClientTraceStep& step, const QString& node, const QString& label,
                       const QString& text)
{
    add({.at = timeOf(step.ms), .node = node, .label = label, .text = m_setting.keyName + u": "_s + text});
}

void TraceTeller::add(recording::Event event)
{
    event.keys = {m_setting.keyName};
    m_events.push_back(std::move(event));
}

Time TraceTeller::timeOf(double ms) const
{
    constexpr double aWeek = 7 * 24 * 3600e3; // a node's numbers are untrusted
    return m_setting.began + Time(std::llround(std::clamp(ms, 0.0, aWeek) * 1000));
}

// "n1:4, n3:1"
QString TraceTeller::dotsText(const QStringList& dots) const
{
    constexpr qsizetype shownDigits = 6;
    QStringList texts;
    for (const QString& dot : dots) {
        const QString actor = dot.section(u':', 0, 0);
        texts.append(m_setting.actorNames.value(actor, actor.left(shownDigits)) + dot.mid(actor.size()));
    }
    return texts.isEmpty() ? u"nothing"_s : texts.join(u", "_s);
}

// A message about a damaged copy names the first 100 bytes of its key.
QString TraceTeller::withoutKey(QString message) const
{
    constexpr qsizetype namedBytes = 100;
    const QString key = QString::fromUtf8(m_request.key.left(namedBytes));
    if (key.isEmpty() || !message.contains(key))
        return message;
    const QRegularExpression asAWord(uR"((?<!\w)%1(?!\w))"_s.arg(QRegularExpression::escape(key)));
    return message.split(asAWord).join(m_setting.keyName);
}

} // namespace

std::vector<recording::Event> eventsOf(const Timeline& timeline, const TraceSetting& setting)
{
    return TraceTeller(timeline, setting).events();
}

} // namespace ringmaster
