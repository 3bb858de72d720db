// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/timeline/timeline_picture.h"

#include "nodecore/base/duration_text.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr double longPause = 8;   // times what happened before it
constexpr double leastPause = 20; // ms
constexpr double tickDistance = 70;

class PictureMaker {
public:
    PictureMaker(const Timeline& timeline, const std::function<QString(const QString&)>& dotWords)
        : m_timeline(timeline)
        , m_dotWords(dotWords)
    {
        laneOf(timeline.coordinator, u"coordinates"_s);
    }

    TimelinePicture make()
    {
        const QList<ClientTraceStep>& steps = m_timeline.request.steps;
        for (const ClientTraceStep& step : steps)
            m_picture.end = qMax(m_picture.end, step.ms);
        for (qsizetype i = 0; i < steps.size(); ++i)
            add(steps, i);
        if (m_picture.answeredAt)
            m_picture.end = qMax(m_picture.end, *m_picture.answeredAt);
        return m_picture;
    }

private:
    int laneOf(const QString& node, const QString& about)
    {
        const QString name = node.isEmpty() ? m_timeline.coordinator : node;
        for (int lane = 0; lane < m_picture.lanes.size(); ++lane) {
            if (m_picture.lanes.at(lane).node == name)
                return lane;
        }
        m_picture.lanes.append({name, about});
        return static_cast<int>(m_picture.lanes.size()) - 1;
    }

    int laneOf(const ClientTraceStep& step)
    {
        const bool isFallback = step.role == ReplicaRole::Fallback && !step.owner.isEmpty();
        return laneOf(step.node, isFallback ? u"stands in for %1"_s.arg(step.owner) : step.role.text());
    }

    QString heldWords(const ClientTraceStep& step) const
    {
        if (isOfRound(step))
            return voteWord(step);
        if (m_timeline.request.op != RequestTrace::Kind::Get)
            return u"stored"_s;
        QStringList dots;
        for (const QString& dot : step.dots)
            dots.append(m_dotWords(dot));
        return dots.isEmpty() ? u"holds nothing"_s : u"holds %1"_s.arg(dots.join(u' '));
    }

    void add(const QList<ClientTraceStep>& steps, qsizetype at)
    {
        const ClientTraceStep& step = steps.at(at);
        if (step.event == TraceEvent::Minted) {
            const QString version = step.dots.isEmpty() ? QString() : m_dotWords(step.dots.first());
            m_picture.bars.append(
                {laneOf(step), TimelineBar::Kind::Stored, 0, step.ms, u"stored %1"_s.arg(version)});
        } else if (step.event == TraceEvent::Asked) {
            addAsked(steps, at);
        } else if (step.event == TraceEvent::HintKept) {
            addHint(steps, at);
        } else if (step.event == TraceEvent::Repaired) {
            m_picture.messages.append({0, laneOf(step), step.ms});
        } else if (step.event == TraceEvent::QuorumMet || step.event == TraceEvent::Failed) {
            m_picture.answeredAt = step.ms;
            m_picture.isOk = step.event == TraceEvent::QuorumMet;
        } else if (step.event == TraceEvent::Missing && !wasAsked(steps, at)) {
            m_picture.bars.append({laneOf(step), TimelineBar::Kind::Missing, step.ms, step.ms, step.detail});
        }
    }

    static bool wasAsked(const QList<ClientTraceStep>& steps, qsizetype at)
    {
        return std::any_of(steps.begin(), steps.begin() + at, [&](const ClientTraceStep& step) {
            return step.event == TraceEvent::Asked && step.node == steps.at(at).node;
        });
    }

    void addAsked(const QList<ClientTraceStep>& steps, qsizetype at)
    {
        const ClientTraceStep& asked = steps.at(at);
        const int lane = laneOf(asked);
        TimelineBar bar{lane, TimelineBar::Kind::Waiting, asked.ms, m_picture.end, u"no answer yet"_s};
        auto roundEnd = steps.end();
        if (isOfRound(asked)) {
            roundEnd = std::find_if(steps.begin() + at + 1, steps.end(), [&](const ClientTraceStep& step) {
                return step.event == TraceEvent::Asked && step.node == asked.node;
            });
            bar.to = roundEnd == steps.end() ? bar.to : roundEnd->ms;
            bar.words = asked.detail + u": not awaited"_s;
        }
        const auto reply = std::find_if(steps.begin() + at, roundEnd, [&](const ClientTraceStep& step) {
            return step.node == asked.node &&
                   (step.event == TraceEvent::Answered || step.event == TraceEvent::Missing);
        });
        if (reply != roundEnd) {
            const bool isAnswer = reply->event == TraceEvent::Answered;
            bar.kind = isAnswer ? TimelineBar::Kind::Answered : TimelineBar::Kind::Missing;
            bar.to = reply->ms;
            bar.words = isAnswer ? heldWords(*reply) : reply->detail;
            if (isAnswer && lane != 0)
                m_picture.messages.append({lane, 0, reply->ms});
        }
        if (lane != 0)
            m_picture.messages.append({0, lane, asked.ms});
        m_picture.bars.append(bar);
    }

    void addHint(const QList<ClientTraceStep>& steps, qsizetype at)
    {
        const ClientTraceStep& kept = steps.at(at);
        const int lane = laneOf(kept.node, u"stands in for %1"_s.arg(kept.owner));
        TimelineBar bar{lane, TimelineBar::Kind::Hint, kept.ms, m_picture.end,
                        u"hint for %1"_s.arg(kept.owner)};
        const auto returned = std::find_if(steps.begin() + at, steps.end(), [&](const ClientTraceStep& step) {
            return step.event == TraceEvent::HintReturned && step.node == kept.node &&
                   step.owner == kept.owner;
        });
        if (returned != steps.end()) {
            bar.to = returned->ms;
            m_picture.messages.append({lane, laneOf(kept.owner, u"primary"_s), returned->ms});
        }
        m_picture.bars.append(bar);
    }

    const Timeline& m_timeline;
    const std::function<QString(const QString&)>& m_dotWords;
    TimelinePicture m_picture;
};

// When something begins or ends, ascending.
QList<double> momentsOf(const TimelinePicture& picture)
{
    QList<double> moments{0, picture.end};
    for (const TimelineBar& bar : picture.bars)
        moments << bar.from << bar.to;
    for (const TimelineMessage& message : picture.messages)
        moments << message.at;
    std::sort(moments.begin(), moments.end());
    return moments;
}

// 1, 2 or 5 times a power of ten.
double roundStep(double least)
{
    const double power = std::pow(10, std::floor(std::log10(least)));
    for (const double factor : {1.0, 2.0, 5.0}) {
        if (power * factor >= least)
            return power * factor;
    }
    return power * 10;
}

} // namespace

TimelinePicture timelinePicture(const Timeline& timeline,
                                const std::function<QString(const QString&)>& dotWords)
{
    return PictureMaker(timeline, dotWords).make();
}

TimeAxis::TimeAxis(const TimelinePicture& picture, double length)
{
    const QList<double> moments = momentsOf(picture);
    Part part;
    for (qsizetype i = 1; i < moments.size(); ++i) {
        const double pause = moments.at(i) - moments.at(i - 1);
        if (pause > leastPause && pause > longPause * (part.to - part.from)) {
            m_parts.append(part);
            part = {moments.at(i), moments.at(i), 0, 0};
        }
        part.to = moments.at(i);
    }
    m_parts.append(part);

    for (Part& each : m_parts) {
        const double margin = qMax((each.to - each.from) * 0.06, m_parts.first().to * 0.05 + 0.01);
        each.to += margin;
        if (&each != &m_parts.first())
            each.from -= margin;
    }
    // The first part, which holds the request itself, gets most of the line.
    const double room = length - gap * static_cast<double>(m_parts.size() - 1);
    double left = 0;
    for (Part& each : m_parts) {
        const double share = m_parts.size() == 1    ? 1
                             : &each == &m_parts[0] ? 0.65
                                                    : 0.35 / static_cast<double>(m_parts.size() - 1);
        each.left = left;
        each.right = left + room * share;
        left = each.right + gap;
    }
}

double TimeAxis::at(double ms) const
{
    for (const Part& part : m_parts) {
        if (ms <= part.to)
            return part.left + (part.right - part.left) * qMax(0.0, ms - part.from) / (part.to - part.from);
    }
    return m_parts.last().right;
}

QList<TimeAxis::Tick> TimeAxis::ticks() const
{
    QList<Tick> ticks;
    for (const Part& part : m_parts) {
        const double count = qMax(1.0, (part.right - part.left) / tickDistance);
        const double step = roundStep((part.to - part.from) / count);
        for (double ms = std::ceil(part.from / step) * step; ms <= part.to; ms += step)
            ticks.append({at(ms), roundTimeWords(ms)});
    }
    return ticks;
}

} // namespace ringmaster
