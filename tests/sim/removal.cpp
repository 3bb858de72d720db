// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/removal.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;
using Kind = RemovalAct::Kind;

// A node ends as soon as it learns of its removal.
constexpr Duration lookAtRemovalEvery = 10ms;
constexpr Duration insistEvery = 500ms;
// After this many refusals, other changes of the ring are cancelled: they may be waiting for the dead member.
constexpr int patientTries = 10;

const char* nameOf(Kind kind)
{
    switch (kind) {
    case Kind::Kill:
        return "is killed";
    case Kind::Restart:
        return "comes back";
    case Kind::Remove:
        return "removal requested";
    case Kind::Cancel:
        return "cancellation of the removal requested";
    }
    return "";
}

Fault drawCut(int member, int nodes, Duration begins, SeededRandom& random)
{
    Fault cut;
    cut.kind = FaultKind::Partition;
    cut.begins = begins;
    cut.lasts = random.between(2500ms, 8s);
    cut.side = {member};
    if (nodes > 3 && random.chance(0.5))
        cut.side.push_back((member + 1 + static_cast<int>(random.below(quint64(nodes - 1)))) % nodes);
    return cut;
}

} // namespace

Removal drawRemoval(int nodes, Duration within, SeededRandom& random)
{
    Removal removal;
    removal.member = static_cast<int>(random.below(quint64(nodes)));
    const Duration begins = random.between(0ns, within / 2);
    const auto add = [&](Kind kind, Duration after) {
        removal.acts.push_back({kind, after, static_cast<int>(random.below(quint64(nodes)))});
        return after;
    };
    const auto way = random.below(10);
    removal.isForGood = way < 4;
    if (way < 7)
        add(Kind::Kill, begins);
    else
        removal.cut = drawCut(removal.member, nodes, begins, random);
    Duration last = begins + (removal.cut ? 1500ms : 50ms);
    const auto orders = 1 + random.below(3);
    for (quint64 i = 0; i < orders; ++i) {
        last = add(Kind::Remove, last + random.between(0ns, 1500ms));
        if (random.chance(0.35))
            (void)add(Kind::Cancel, last + random.between(0ns, random.chance(0.5) ? 50ms : 1500ms));
    }
    if (way >= 4 && way < 7) // before, during or after the removal
        add(Kind::Restart, begins + random.between(100ms, random.chance(0.5) ? 2s : 8s));
    std::stable_sort(removal.acts.begin(), removal.acts.end(),
                     [](const RemovalAct& a, const RemovalAct& b) { return a.when < b.when; });
    return removal;
}

Removal drawOtherRemoval(const Removal& one, int nodes, Duration within, SeededRandom& random)
{
    Removal other = drawRemoval(nodes, within, random);
    while (other.isForGood || other.cut || other.member == one.member)
        other = drawRemoval(nodes, within, random);
    return other;
}

void makeSimultaneous(Removal& one, Removal& other, int nodes, Duration within, SeededRandom& random)
{
    const Duration killed = random.between(within / 8, within / 3);
    const Duration asked = killed + random.between(100ms, 1s);
    const Duration askedAgain = asked + random.between(100ms, 1s);
    for (Removal* removal : {&one, &other}) {
        removal->acts = {{Kind::Kill, killed, 0}};
        for (const Duration when : {asked, askedAgain})
            removal->acts.push_back({Kind::Remove, when + random.between(0ns, 200us),
                                     static_cast<int>(random.below(quint64(nodes)))});
        if (random.chance(0.4))
            removal->acts.push_back({Kind::Restart, askedAgain + random.between(1ms, 6s), 0});
    }
}

Removal drawAbsence(int nodes, Duration longerThan, SeededRandom& random)
{
    Removal removal;
    removal.member = static_cast<int>(random.below(quint64(nodes)));
    const Duration begins = random.between(0ns, 2s);
    const Duration lasts = longerThan + random.between(0ns, 8s);
    const auto way = random.below(4);
    removal.isForGood = way == 0;
    if (way < 2)
        removal.acts.push_back({Kind::Kill, begins, 0});
    else
        removal.cut =
            Fault{.kind = FaultKind::Partition, .begins = begins, .lasts = lasts, .side = {removal.member}};
    if (way == 1)
        removal.acts.push_back({Kind::Restart, begins + lasts, 0});
    return removal;
}

QString describe(const Removal& removal)
{
    QStringList lines;
    if (removal.replacementStarts)
        lines << QStringLiteral("at %1 ms a replacement for %2 starts")
                     .arg(std::chrono::duration<double, std::milli>(*removal.replacementStarts).count())
                     .arg(nodeName(removal.member));
    for (const RemovalAct& act : removal.acts) {
        lines << QStringLiteral("at %1 ms %2 %3%4")
                     .arg(std::chrono::duration<double, std::milli>(act.when).count())
                     .arg(nodeName(removal.member), QLatin1String(nameOf(act.kind)),
                          act.kind == Kind::Kill && removal.isForGood ? QStringLiteral(" for good")
                                                                      : QString());
    }
    return lines.join(QStringLiteral("\n  "));
}

RemovalActor::RemovalActor(VirtualCluster& cluster, const std::optional<Removal>& removal,
                           const History& history, Trace& trace, std::function<void(int)> ended)
    : m_cluster(cluster)
    , m_removal(removal)
    , m_history(history)
    , m_trace(trace)
    , m_ended(std::move(ended))
{}

void RemovalActor::say(const QString& what)
{
    m_trace.line(m_cluster.queue(), QStringLiteral("REMOVAL %1 %2").arg(nodeName(m_removal->member), what));
}

void RemovalActor::begin()
{
    if (!m_removal)
        return;
    for (const RemovalAct& one : m_removal->acts)
        m_cluster.queue().after(one.when, [this, &one] { act(one); });
    if (m_removal->replacementStarts)
        m_cluster.queue().after(*m_removal->replacementStarts, [this] { startReplacement(); });
    lookWhoIsRemoved();
}

// The last node is configured as the replacement.
void RemovalActor::startReplacement()
{
    const int replacement = m_cluster.size() - 1;
    if (m_isHealed || m_cluster.isUp(replacement))
        return;
    say(QStringLiteral("has a replacement: ") + nodeName(replacement));
    m_began = m_began.value_or(m_history.steps());
    m_cluster.start(replacement);
}

void RemovalActor::kill()
{
    const int member = m_removal->member;
    const bool wasUp = m_cluster.isUp(member);
    m_cluster.crash(member);
    if (wasUp)
        m_ended(member);
}

void RemovalActor::act(const RemovalAct& act)
{
    if (m_isHealed)
        return;
    const int member = m_removal->member;
    say(QLatin1String(nameOf(act.kind)));
    switch (act.kind) {
    case Kind::Kill:
        m_isAway = true;
        return kill();
    case Kind::Restart:
        m_isAway = false;
        if (m_over.count(member) == 0)
            m_cluster.start(member);
        return;
    case Kind::Remove:
        if (ask(act))
            m_isCancelled = false;
        return;
    case Kind::Cancel:
        if (ask(act))
            m_isCancelled = true;
        return;
    }
}

// Asks one node after another until one accepts, because the nodes' views may differ.
bool RemovalActor::ask(const RemovalAct& act)
{
    const NodeId member = nodeIdOf(m_removal->member);
    for (int i = 0; i < m_cluster.size(); ++i) {
        const int asked = (act.firstAsked + i) % m_cluster.size();
        const bool isItself = asked == m_removal->member;
        if ((isItself && act.kind == Kind::Remove) || !m_cluster.isUp(asked) || m_cluster.isPaused(asked))
            continue;
        Node& node = m_cluster.node(asked);
        const Result<void> done = act.kind == Kind::Remove ? node.ringChanges().remove(member)
                                  : isItself               ? node.ringChanges().cancel()
                                                           : node.ringChanges().cancelRemoval(member);
        m_cluster.touched(asked);
        say(QStringLiteral("%1, says %2: %3")
                .arg(QLatin1String(nameOf(act.kind)), nodeName(asked),
                     done ? QStringLiteral("done") : done.error().message));
        if (done && act.kind == Kind::Remove)
            m_began = m_began.value_or(m_history.steps());
        if (done)
            return true;
    }
    return false;
}

// True if any node sees a REMOVED member.
bool RemovalActor::somebodyIsRemoved() const
{
    for (int i = 0; i < m_cluster.size(); ++i) {
        const std::vector<MemberView> members =
            m_cluster.isUp(i) ? m_cluster.node(i).status().members().members : std::vector<MemberView>();
        if (std::any_of(members.begin(), members.end(),
                        [](const MemberView& view) { return view.member.state == MemberState::Removed; }))
            return true;
    }
    return false;
}

// Looks at all nodes: an automatic removal may hit another member.
void RemovalActor::lookWhoIsRemoved()
{
    constexpr int looksBetween = 5; // the check is expensive, and a removal takes longer than this
    if (!m_anyWasRemoved && m_looks++ % looksBetween == 0)
        m_anyWasRemoved = somebodyIsRemoved();
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (!m_cluster.isUp(i) || !m_cluster.node(i).isDismissed())
            continue;
        say(QStringLiteral("complete: %1 is REMOVED, has handed over its data, and ends").arg(nodeName(i)));
        const bool wasWrittenOff = m_cluster.node(i).status().stats().totals.objects > 0;
        m_over.emplace(i, wasWrittenOff ? Handover().completed : m_history.steps());
        m_cluster.crash(i);
        m_ended(i);
    }
    m_cluster.queue().after(lookAtRemovalEvery, [this] { lookWhoIsRemoved(); });
}

bool RemovalActor::mustStayDown(int node) const
{
    return m_over.count(node) > 0 || (m_isAway && m_removal->member == node);
}

void RemovalActor::heal()
{
    m_isHealed = true;
    if (!m_isAway)
        return;
    m_isAway = m_removal->isForGood && !m_isCancelled;
    if (m_isAway)
        insist(0);
}

bool RemovalActor::isRemovedForAll() const
{
    bool isKnown = false; // all nodes that know the member may be down
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (!m_cluster.isUp(i))
            continue;
        for (const MemberView& view : m_cluster.node(i).status().members().members) {
            if (view.member.name != nodeName(m_removal->member))
                continue;
            if (view.member.state != MemberState::Removed)
                return false;
            isKnown = true;
        }
    }
    return isKnown;
}

void RemovalActor::insist(int tries)
{
    if (isRemovedForAll())
        return;
    const RemovalAct again{Kind::Remove, {}, tries};
    if (!ask(again) && tries > 0 && tries % patientTries == 0) {
        for (int i = 0; i < m_cluster.size(); ++i) {
            if (!m_cluster.isUp(i))
                continue;
            (void)m_cluster.node(i).ringChanges().cancel();
            m_cluster.touched(i);
        }
    }
    m_cluster.queue().after(insistEvery, [this, tries] { insist(tries + 1); });
}

} // namespace ringmaster::sim
