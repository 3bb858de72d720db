// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/request_slides.h"

#include "nodecore/engine/request/operation.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

struct HopText {
    Q_DECLARE_TR_FUNCTIONS(RequestSlides)
};

// The flights that make one message.
struct Hop {
    enum class Phase { Question, Forward, Miss, Send, Reply, Answer, Repair };

    Phase phase = Phase::Question;
    QList<SlideArrow> arrows;
    QList<ClientTraceStep> steps = {}; // of the arrows
    int unreachable = 0;               // nodes, up to this message

    QString round() const { return isOfRound(steps.value(0)) ? steps.first().detail : QString(); }
    QString reason() const { return phase == Phase::Miss ? steps.first().detail : QString(); }
    QStringList ends(QString SlideArrow::*end) const
    {
        QStringList names;
        for (const SlideArrow& arrow : arrows)
            names.append(arrow.*end);
        names.sort();
        names.removeDuplicates();
        return names;
    }
    QString senders() const { return groupWords(ends(&SlideArrow::from)); }
    QString receivers() const { return groupWords(ends(&SlideArrow::to)); }
    QString byNumber(const QString& one, const QString& many) const
    {
        return arrows.size() == 1 ? one : many;
    }
};

Hop hopOf(const Flight& flight, const ClientTrace& request)
{
    using Kind = Flight::Kind;
    using Phase = Hop::Phase;
    Hop hop{Phase::Send, {{flight.kind, flight.from, flight.to}}, {request.steps.value(flight.step)}};
    if (flight.kind == Kind::Missing) {
        hop.phase = Phase::Miss;
        for (const ClientTraceStep& step : request.steps) {
            if (step.event == TraceEvent::Missing && step.node == flight.to)
                hop.steps = {step}; // it has the reason
        }
    } else if (flight.kind == Kind::Success || flight.kind == Kind::Failure) {
        hop.phase = Phase::Answer;
    } else if (flight.kind == Kind::Reply) {
        hop.phase = Phase::Reply;
    } else if (flight.kind == Kind::Repair) {
        hop.phase = Phase::Repair;
    } else if (flight.from.isEmpty()) {
        hop.phase = Phase::Question;
    } else if (hop.steps.first().event == TraceEvent::Forwarded) {
        hop.phase = Phase::Forward;
    }
    return hop;
}

// A node that was not asked gets no arrow, and one that is missed in every round gets one.
bool isWorthAnArrow(const Hop& hop, const QList<Hop>& earlier)
{
    return hop.phase != Hop::Phase::Miss || (hop.reason() != describeMissing(MissingReason::NotAsked) &&
                                             std::ranges::none_of(earlier, [&](const Hop& each) {
                                                 return each.arrows.contains(hop.arrows.first());
                                             }));
}

QList<Hop> hopsOf(const Timeline& timeline, const ToldRequest& told)
{
    QList<Flight> flights = playOf(timeline, ScenePlay::Weight::Faint).flights;
    std::ranges::stable_sort(flights, {}, &Flight::step);
    QList<Hop> hops;
    int unreachable = 0;
    for (const Flight& flight : std::as_const(flights)) {
        const Hop hop = hopOf(flight, timeline.request);
        if (!isWorthAnArrow(hop, hops))
            continue;
        if (hops.isEmpty() || hops.last().phase != hop.phase || hops.last().round() != hop.round() ||
            hops.last().reason() != hop.reason()) {
            hops.append(hop);
        } else if (!hops.last().arrows.contains(hop.arrows.first())) {
            hops.last().arrows += hop.arrows;
            hops.last().steps += hop.steps;
        }
        unreachable += hop.reason() == describeMissing(MissingReason::Unreachable) ? 1 : 0;
        hops.last().unreachable = unreachable;
    }
    if (hops.isEmpty())
        hops.append({Hop::Phase::Question, {{Flight::Kind::Request, {}, told.via}}});
    if (std::ranges::count(hops, Hop::Phase::Answer, &Hop::phase) == 0)
        hops.append({Hop::Phase::Answer,
                     {{told.told.tone == Health::Good ? Flight::Kind::Success : Flight::Kind::Failure,
                       told.via,
                       {}}}});
    return hops;
}

// A node that has not noticed a fault yet still sends, and its trace says only that no answer has come.
void markLost(QList<Hop>& hops, const ClusterScene& scene)
{
    QStringList answered;
    for (const Hop& hop : std::as_const(hops))
        answered += hop.phase == Hop::Phase::Reply ? hop.ends(&SlideArrow::from) : QStringList();
    for (Hop& hop : hops) {
        for (SlideArrow& arrow : hop.arrows) {
            if (hop.phase == Hop::Phase::Send && !answered.contains(arrow.to) && isCutOff(arrow, scene))
                arrow.kind = Flight::Kind::Missing;
        }
    }
}

ToldRequest::Part missWords(const Hop& hop, int voters)
{
    if (hop.reason() != describeMissing(MissingReason::Unreachable))
        return {HopText::tr("missing"), hop.byNumber(HopText::tr("%1 %2."), HopText::tr("Each of %1 %2."))
                                            .arg(hop.receivers(), visibleText(hop.reason()))};
    const QString caption = HopText::tr("%1 cannot reach %2.").arg(hop.senders(), hop.receivers());
    if (voters == 0)
        return {HopText::tr("unreachable"), caption};
    return {HopText::tr("no vote"),
            caption + HopText::tr(" That leaves %1 of %2 votes, and a strict key needs %3.")
                          .arg(voters - hop.unreachable)
                          .arg(voters)
                          .arg(voters / 2 + 1)};
}

ToldRequest::Part sendWords(const Hop& hop, bool isRead)
{
    const auto between = [&](const QString& text) { return text.arg(hop.senders(), hop.receivers()); };
    if (hop.round() == u"prepare")
        return {HopText::tr("promise?"),
                between(HopText::tr("%1 asks %2 for a promise to ignore older proposals."))};
    if (hop.round() == u"accept")
        return {HopText::tr("accept?"), between(HopText::tr("%1 asks %2 to accept its proposal."))};
    if (isRead || !hop.round().isEmpty())
        return {HopText::tr("read"), between(hop.byNumber(HopText::tr("%1 asks %2 what it holds."),
                                                          HopText::tr("%1 asks %2 what they hold.")))};
    QString caption = between(HopText::tr("%1 stores the write, and sends it to %2."));
    for (const ClientTraceStep& step : hop.steps) {
        if (step.role == ReplicaRole::Fallback && !step.owner.isEmpty())
            caption += HopText::tr(" %1 stands in for %2.").arg(step.node, step.owner);
    }
    return {HopText::tr("store"), caption};
}

ToldRequest::Part replyWords(const Hop& hop, bool isRead)
{
    if (hop.round() == u"prepare")
        return {
            HopText::tr("promise, value"),
            HopText::tr("%1 gets the promise and the present value from %2. It has a vote of its own, too.")
                .arg(hop.receivers(), hop.senders())};
    const QString done = !hop.round().isEmpty() ? voteWord(hop.steps.first())
                         : isRead               ? HopText::tr("answered")
                                                : HopText::tr("confirmed");
    return {done,
            hop.byNumber(HopText::tr("%1 has %2."), HopText::tr("%1 have %2.")).arg(hop.senders(), done)};
}

ToldRequest::Part hopWords(const Hop& hop, const ToldRequest& told, bool isRead)
{
    switch (hop.phase) {
    case Hop::Phase::Question:
        return told.question;
    case Hop::Phase::Forward:
        return {HopText::tr("forward"), HopText::tr("%1 passes the request to %2, which coordinates it.")
                                            .arg(hop.senders(), hop.receivers())};
    case Hop::Phase::Miss:
        return missWords(hop, told.voters);
    case Hop::Phase::Send:
        return sendWords(hop, isRead);
    case Hop::Phase::Reply:
        return replyWords(hop, isRead);
    case Hop::Phase::Repair:
        return {HopText::tr("repair"),
                HopText::tr("%1 sends the newer version to %2.").arg(hop.senders(), hop.receivers())};
    case Hop::Phase::Answer:
        break;
    }
    return told.answer;
}

// Returns the nodes that have stored something when this message has arrived.
QStringList nodesStoring(const Hop& hop, bool isRead)
{
    const bool carriesWrite =
        hop.phase == Hop::Phase::Send && (hop.round().isEmpty() ? !isRead : hop.round() == u"accept");
    if (carriesWrite || hop.phase == Hop::Phase::Repair)
        return hop.ends(&SlideArrow::from) + hop.ends(&SlideArrow::to);
    return hop.phase == Hop::Phase::Answer ? QStringList{hop.arrows.first().from} : QStringList();
}

QSet<QString> endsReached(const QList<SlideArrow>& arrows, const QString& client)
{
    QSet<QString> ends{client};
    for (const SlideArrow& arrow : arrows)
        ends << arrow.from << (arrow.kind == Flight::Kind::Missing ? arrow.from : arrow.to);
    ends.remove(QString());
    return ends;
}

} // namespace

QList<Slide> requestSlides(Slide before, const Holdings& after, const ToldRequest& told,
                           const Timeline& timeline)
{
    QList<Hop> hops = hopsOf(timeline, told);
    markLost(hops, before.scene);
    const bool isRead = timeline.request.op == RequestTrace::Kind::Get;
    Slide slide = std::move(before);
    QSet<QString> reached;
    for (const Hop& hop : hops)
        reached += endsReached(hop.arrows, told.client);
    if (std::ranges::any_of(slide.messages, [&](const SlideMessage& earlier) {
            return reached.intersects(endsReached(earlier.arrows, earlier.client));
        }))
        slide.messages.clear();
    slide.client(told.client, told.via).near = told.via;
    slide.isLastMessageNew = true;
    QList<Slide> slides;
    for (const Hop& hop : hops) {
        const ToldRequest::Part words = hopWords(hop, told, isRead);
        slide.messages.append({words.words, hop.arrows, told.client});
        slide.caption = {words.caption};
        for (const QString& node : nodesStoring(hop, isRead))
            slide.hold(node, after.value(node));
        if (hop.phase == Hop::Phase::Answer) {
            ShownClient& client = slide.client(told.client, told.via);
            client.tell(told.told);
            client.holds = told.holds.value_or(client.holds);
        }
        slides.append(slide);
    }
    return slides;
}

} // namespace ringmaster
