// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_feed.h"

#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/pages/live/scene_news.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/words.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/scene/range_moves.h"
#include "ui/widgets/updates/update_words.h"

namespace ringmaster {
namespace {

constexpr std::chrono::seconds sameHomecoming{4};
constexpr qsizetype mostStreams = 120;
constexpr qsizetype mostHomecomingsTold = 3;

TransferCause::Time steadyNow()
{
    return TransferCause::Time(QDeadlineTimer::current().deadline());
}

} // namespace

LiveFeed::LiveFeed(Session& session, ScenePlayer& player)
    : m_session(session)
    , m_player(player)
    , m_requests(session)
    , m_transfers(session, nullptr)
{
    connect(&session, &Session::factsChanged, this, &LiveFeed::showFacts);
    connect(&session, &Session::selectionChanged, this, &LiveFeed::tellOfKey);
    connect(&session, &Session::keyTyped, this, &LiveFeed::tellOfKey);
    connect(&session.clients(), &UserClients::changed, this, &LiveFeed::showFacts);
    connect(&session.faults(), &FaultWatch::changed, this, &LiveFeed::showFacts);
    connect(&session.source(), &ClusterSource::eventReceived, this, &LiveFeed::takeEvent);
    connect(&m_transfers, &TransferWatch::changed, this, &LiveFeed::showFacts);
    connect(&m_requests, &RequestFollower::played, this, [this](const ScenePlay& play) {
        // Only the user's requests wait for their turn: a late play may be drawn over a changed cluster.
        const bool mustWait =
            play.weight == ScenePlay::Weight::Whole && m_player.history().busyUntilMs() > m_player.nowMs();
        if (mustWait && !play.isUsers())
            return;
        m_player.play(play);
        if (play.isUsers() && !m_keyNews.isEmpty() && m_session.keyAnswers().differsBetweenSides())
            m_player.markAfterPlays({}, {m_keyNews, Health::Warning});
    });
    showFacts();
}

void LiveFeed::setDensity(const QList<double>& density)
{
    m_density = density;
    showFacts();
}

void LiveFeed::showFacts()
{
    ClusterScene scene = sceneOf(m_session.facts());
    scene.canCut = m_session.faults().canSplit();
    scene.ring.density = m_density;
    if (m_session.facts().snapshot.members.size() > FaultWatch::mostMembers)
        scene.ring.lines.append({tr("Hints, links and requests are those of a few nodes.")});
    addStreams(scene);
    if (m_session.facts().availability.isWhole() && scene.ring.lines.size() <= 2 &&
        std::ranges::all_of(scene.nodes, &ShownNode::isRunning) && !m_session.selectedKey())
        scene.ring.lines.append(
            {tr("Each key has a place on this ring, and each colour marks the places of one node.")});
    addCopies(scene.nodes);
    m_shownNodes = scene.nodes;
    m_shownClients = scene.clients = clients();
    if (m_session.source().phase() == ClusterSource::Phase::Running) {
        for (const ShownNode& node : std::as_const(scene.nodes)) {
            const ShownNode* before = m_latest.node(node.name);
            if (before != nullptr && before->isRunning() && !node.isRunning())
                m_homecomings.remove(node.name); // each outage counts its own hints
        }
        tellOfChanges(std::exchange(m_latest, scene));
    }
    m_player.show(scene);
}

void LiveFeed::tellOfChanges(const ClusterScene& before)
{
    QList<SceneMark> news = newsBetween(before, m_latest);
    if (const ScenePlay moved = rangesPlay(before.ring, m_latest.ring); !moved.moves.isEmpty()) {
        m_player.play(moved);
        m_movedRanges = moved.sentence.text;
        m_rangesAreNews.setRemainingTime(moved.lengthMs());
        if (news.isEmpty())
            news.append({tr("ranges"), {}});
    }
    // The new state of the node is often seen a moment after the new ring.
    if (!news.isEmpty() && !m_rangesAreNews.hasExpired())
        news.last().sentence.text =
            QStringList{news.last().sentence.text, m_movedRanges}.join(u' ').trimmed();
    for (const SceneMark& mark : std::as_const(news)) {
        m_player.mark(mark.label, mark.sentence);
        if (mark.sentence.tone == Health::Good)
            tellOfHints();
    }
}

void LiveFeed::followCause()
{
    const bool isCopying = !m_transfers.flows().flows.isEmpty();
    m_cause.follow(m_session.facts(), isCopying, steadyNow());
    if (std::exchange(m_wasCopying, isCopying) || !isCopying)
        return;
    m_awaitsProgress = true;
    m_session.source().client().progress(this, [this](const ClientResult<ClientProgress>& progress) {
        m_awaitsProgress = false;
        if (progress && progress->changing)
            m_cause.noteChangingRing(steadyNow());
        showFacts();
    });
}

void LiveFeed::addStreams(ClusterScene& scene)
{
    followCause();
    const RingFlows& moving = m_transfers.flows();
    if (moving.flows.isEmpty())
        return;
    for (const RingFlow& flow : moving.flows.mid(0, mostStreams))
        scene.streams.append(
            {{flow.from, flow.to},
             static_cast<double>(flow.keys) / static_cast<double>(flow.keys + flow.keysLeft)});
    if (m_awaitsProgress)
        return;
    // A key may come from several replicas, so there are more copies than keys.
    QString words = tr("%1: %2 sent.").arg(m_cause.words(), counted(moving.keys, tr("copy"), tr("copies")));
    if (const auto leftMs = static_cast<qint64>(moving.leftMs.value_or(0)); leftMs >= 1000)
        words += tr(" About %1 left.").arg(durationWords(leftMs));
    scene.ring.lines.insert(std::min<qsizetype>(1, scene.ring.lines.size()), {words});
}

void LiveFeed::addCopies(QList<ShownNode>& nodes) const
{
    const KeyProbe& key = m_session.keyAnswers();
    const KeyClocks clocks = probedClocks(key, m_session.facts());
    const QList<ClientPlacement::Replica> replicas = key.placement().value_or(ClientPlacement()).replicas;
    QStringList typedPrimaries;
    const std::optional<Key>& typed = m_session.typedKey();
    for (const int member : typed ? primariesOf(m_session.facts(), *typed) : QList<int>())
        typedPrimaries.append(m_session.facts().snapshot.members.at(member).name);
    for (ShownNode& node : nodes) {
        node.role = typedPrimaries.contains(node.name) ? tr("primary") : QString();
        node.copies.clear();
        const auto replica = std::ranges::find(replicas, node.name, &ClientPlacement::Replica::node);
        if (typed || replica == replicas.end())
            continue;
        node.role = replica->role == ReplicaRole::Fallback ? tr("fallback") : tr("primary");
        if (!node.isRunning() || !replica->siblings)
            continue;
        for (const ClientSibling& copy : replica->siblings.value_or(QList<ClientSibling>()))
            node.copies.append({.value = copyWords(copy, key), .clock = clocks.of(copy.dot)});
        if (node.copies.isEmpty())
            node.copies.append({.value = tr("no copy")});
    }
}

QList<ShownClient> LiveFeed::clients() const
{
    const ClusterFacts& facts = m_session.facts();
    const QByteArray selected = m_session.selectedKey() ? m_session.selectedKey()->bytes() : QByteArray();
    QList<ShownClient> shown;
    for (const UserPort* port : m_session.clients().all()) {
        ShownClient& client = shown.emplaceBack(ShownClient{port->name(), port->through()});
        if (client.near.isEmpty() && facts.sides.size() > 1)
            client.near = facts.sides.first().members.first();
        client.isActing = port == &m_session.port();
        const UserPort::Held& held = port->held();
        if (const Result<Key> key = Key::fromBytes(held.key)) {
            const KeyClocks clocks = clocksOnCluster(*key, {.copies = {held.versions}}, facts);
            for (const ClientSibling& version : held.versions)
                client.holds.append(
                    {valueWords(version), clocks.of(version.dot),
                     held.key == selected && !m_session.typedKey() ? QString() : briefBytes(held.key)});
        }
        if (const UserPort::Told& told = port->told();
            !told.key.isEmpty() && told.key == (held.versions.isEmpty() ? selected : held.key))
            client.tell({told.words, told.tone});
    }
    return shown;
}

void LiveFeed::tellOfJoin(const QString& key, crdt::Type kind)
{
    const KeyProbe& answers = m_session.keyAnswers();
    const auto keepsHints = [](const NodeRow& row) { return row.hints > 0; };
    m_keyNews.clear();
    if (answers.differsBetweenSides()) {
        if (std::exchange(m_joiningKey, key) != key)
            m_player.markAfterPlays(
                {},
                {tr("%1 is a %2, so each side can update it. Heal joins their updates, without a conflict.")
                     .arg(key, UpdateWords::kind(kind))});
    } else if (m_joiningKey == key && answers.isSettled() &&
               std::ranges::none_of(m_session.facts().nodes, keepsHints)) {
        m_joiningKey.clear();
        m_player.markAfterPlays(tr("joined"),
                                {tr("%1 has merged by itself: %2.")
                                     .arg(key, UpdateWords::amount(answers.value()->siblings.first())),
                                 Health::Good});
    }
}

void LiveFeed::tellOfKey()
{
    const KeyProbe& answers = m_session.keyAnswers();
    QList<ShownNode> nodes = m_shownNodes;
    addCopies(nodes);
    if (nodes != m_shownNodes || clients() != m_shownClients)
        showFacts();
    const QString key = answers.key() ? visibleBytes(answers.key()->bytes()) : QString();
    if (const std::optional<crdt::Type> kind = mergingKindOf(answers))
        return tellOfJoin(key, *kind);
    m_joiningKey.clear();
    const qsizetype versions = answers.value() ? answers.value()->siblings.size() : 0;
    QString news;
    if (answers.differsBetweenSides())
        news = sidesWithNews(m_session).size() > 1
                   ? tr("%1 was written on both sides, and neither writer saw the other. After Heal it will "
                        "have versions to merge.")
                         .arg(key)
                   : tr("Only one side has the latest write of %1. Write it on the other side too, and you "
                        "get a conflict.")
                         .arg(key);
    else if (versions > 1)
        news = tr("%1 has %2 versions, whose writers did not see each other. All are kept until somebody "
                  "merges them.")
                   .arg(key)
                   .arg(versions);
    const bool isMerged =
        std::exchange(m_conflictKey, versions > 1 ? key : QString()) == key && versions == 1;
    if (std::exchange(m_keyNews, news) != news && !news.isEmpty())
        m_player.markAfterPlays({}, {news, Health::Warning});
    else if (isMerged && news.isEmpty())
        m_player.markAfterPlays(tr("merged"), {tr("%1 has one version again.").arg(key), Health::Good});
}

void LiveFeed::takeEvent(const QJsonObject& event)
{
    if (valueOf<EventType>(event.value(field::type).toString()) != EventType::Hints)
        return;
    const QString keeper = event.value(field::node).toString();
    const QString owner = event.value(field::owner).toString();
    const qint64 hints = event.value(field::returned).toInteger();
    if (hints <= 0 || m_latest.node(keeper) == nullptr || m_latest.node(owner) == nullptr)
        return;
    Homecoming& home = m_homecomings[owner];
    if (home.isRecent.hasExpired())
        home = {};
    home.isRecent.setRemainingTime(sameHomecoming);
    home.hints += hints;
    if (!home.keepers.contains(keeper))
        home.keepers.append(keeper);
    home.keepers.sort();
    // Hints go home in many batches. While one flock is in the air, it stands for the next ones too.
    const bool isInTheAir =
        std::ranges::any_of(m_player.history().playingAt(m_player.nowMs()), [&](const Playing& each) {
            if (each.play->weight != ScenePlay::Weight::Aside || each.play->flights.isEmpty())
                return false;
            const Flight& last = each.play->flights.last();
            return last.from == keeper && last.to == owner && each.ms < last.beginsMs;
        });
    if (!isInTheAir)
        m_player.play(hintsPlay(keeper, owner, hints));
    tellOfHints();
}

// Hints usually arrive a moment before their owner is known to be up, and their sentence says more.
void LiveFeed::tellOfHints()
{
    QStringList sentences;
    for (auto home = m_homecomings.begin(); home != m_homecomings.end(); ++home) {
        if (!home->isRecent.hasExpired())
            sentences.append(tr("%1 came home to %2, from %3.")
                                 .arg(counted(home->hints, tr("hint"), tr("hints")), home.key(),
                                      groupWords(home->keepers)));
    }
    if (sentences.isEmpty() || !m_keyNews.isEmpty())
        return;
    sentences = sentences.mid(0, mostHomecomingsTold);
    if (!m_rangesAreNews.hasExpired())
        sentences.prepend(m_movedRanges);
    m_player.mark(tr("hints"), {sentences.join(u' '), Health::Good});
}

} // namespace ringmaster
