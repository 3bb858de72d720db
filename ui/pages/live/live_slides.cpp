// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_slides.h"

#include "ui/pages/live/key_in_split.h"
#include "ui/session/words.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/scene/request_words.h"
#include "ui/widgets/slides/request_slides.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qsizetype mostLiveSlides = 400;
constexpr qsizetype mostSlidesBehind = 24;  // beyond that, other clients' requests are left out
constexpr qsizetype mostNodesWithCards = 6; // of more, only those with a copy or a trouble get one

QString keyOnSlide(const QByteArray& key)
{
    return slideValue(visibleBytes(key).toUtf8());
}

Holdings liveHoldings(const ClusterScene& scene, const KeyProbe& key)
{
    Holdings holdings;
    for (const ClientPlacement::Replica& replica : key.placement().value_or(ClientPlacement()).replicas) {
        if (!replica.siblings)
            continue;
        HeldRow row{keyOnSlide(key.key()->bytes()), {}};
        for (const ClientSibling& copy : *replica.siblings) {
            row.values.append(copyWords(copy, key));
            row.versions.append(copy.dot);
        }
        if (row.values.isEmpty())
            row.values.append(LiveSlides::tr("no copy"));
        holdings[replica.node].append(row);
    }
    for (const ShownNode& node : scene.nodes) {
        if (node.caption.tone != Health::Unknown || (!key.key() && scene.nodes.size() <= mostNodesWithCards))
            holdings[node.name].append({{}, {node.caption.text}, node.caption.tone});
        if (!node.hints.isEmpty())
            holdings[node.name].append({{}, {keptHintsWords(node)}, Health::Warning});
    }
    return holdings;
}

// Without news, the caption says what clients can do.
bool hasNews(const Slide& slide)
{
    return slide.caption != slide.scene.ring.lines.value(0);
}

ToldRequest liveRequest(const ScenePlay& play, const ClusterSnapshot& cluster)
{
    const ClientTrace& request = play.timeline->request;
    const bool isOk = request.outcome == RequestTrace::Outcome::Ok;
    const QString what = LiveSlides::tr("%1 of %2").arg(requestNoun(request), keyOnSlide(request.key));
    return {.client = play.isUsers() ? play.client : LiveSlides::tr("Client"),
            .via = request.node,
            .question = {requestNoun(request), LiveSlides::tr("%1 gets a %2.").arg(request.node, what)},
            .answer = {isOk ? LiveSlides::tr("done") : LiveSlides::tr("failed"),
                       (isOk ? LiveSlides::tr("The %1 has its quorum, and is answered.")
                             : LiveSlides::tr("The %1 fails."))
                           .arg(what)},
            .told = {what, isOk ? Health::Good : Health::Bad},
            .voters = cluster.strict.covers(request.key) ? cluster.replicas : 0};
}

} // namespace

LiveSlides::LiveSlides(Session& session, SlideDeck& deck)
    : m_session(session)
    , m_deck(deck)
    , m_feed(session, m_player)
{
    m_deck.restart(slideNow());
    m_feed.setWatched(true);
    // Queued, so that a slide has the scene that its news is about.
    connect(&m_player, &ScenePlayer::markAdded, this, &LiveSlides::tell, Qt::QueuedConnection);
    connect(&m_player, &ScenePlayer::playAdded, this, &LiveSlides::takePlay);
    connect(&session, &Session::factsChanged, this, &LiveSlides::refresh, Qt::QueuedConnection);
    connect(&session, &Session::selectionChanged, this, &LiveSlides::refresh, Qt::QueuedConnection);
}

Slide LiveSlides::slideNow() const
{
    const Slide& last = m_deck.slides().last();
    Slide slide = last;
    slide.scene = m_player.scene();
    if (!hasNews(last) || !haveSameStates(slide.scene, last.scene)) {
        slide.caption = slide.scene.ring.lines.value(0);
        slide.messages.clear();
    }
    // Hints may arrive a moment before the picture knows that their way is open.
    QList<SlideArrow> hints = m_hintsAreNews.hasExpired() ? QList<SlideArrow>() : m_hints;
    hints.removeIf([&](const SlideArrow& arrow) { return isCutOff(arrow, slide.scene); });
    if (!hints.isEmpty())
        slide.messages = {{tr("hints"), hints}};
    for (const ShownClient& client : std::as_const(slide.scene.clients))
        slide.client(client.name, client.near).holds = client.holds;
    slide.title = slide.scene.ring.headline;
    slide.holdings = liveHoldings(slide.scene, m_session.keyAnswers());
    slide.clocks = probedClocks(m_session.keyAnswers(), m_session.facts()).byDot();
    slide.replicas = m_session.facts().snapshot.replicas;
    slide.readQuorum = m_session.facts().snapshot.readQuorum;
    slide.writeQuorum = m_session.facts().snapshot.writeQuorum;
    slide.key.reset();
    if (const std::optional<Key>& key = m_session.selectedKey())
        slide.key = {keyOnSlide(key->bytes()), positionIn(m_session.facts(), *key)};
    return slide;
}

void LiveSlides::refresh()
{
    const Slide now = slideNow();
    const Slide& last = m_deck.slides().last();
    if (now.key != last.key) {
        m_heldBefore = {};
        m_hasJustChanged.setRemainingTime(std::chrono::seconds(1));
    } else if (now.holdings != last.holdings && m_hasJustChanged.hasExpired()) {
        m_heldBefore = last.holdings;
        m_hasJustChanged.setRemainingTime(std::chrono::seconds(1));
    }
    // News keep the picture that they were about.
    if (hasNews(last) && !hasNews(now))
        add({now});
    else if (!m_awaitsCopies.hasExpired() && now.key == last.key)
        m_deck.replaceLast(m_retell(now));
    else
        m_deck.replaceLast({now});
}

void LiveSlides::tell(const RingLine& sentence)
{
    Slide slide = slideNow();
    const Slide& last = m_deck.slides().last();
    if (sentence.text == slide.caption.text)
        return;
    slide.caption = {sentence.text};
    const bool countsHintsAgain =
        sentence.tone == Health::Good && !m_hintsAreNews.hasExpired() && last.title == slide.title;
    if (hasNews(last) && !countsHintsAgain)
        add({slide});
    else
        m_deck.replaceLast({slide});
}

void LiveSlides::takePlay(const ScenePlay& play)
{
    if (play.weight == ScenePlay::Weight::Aside && !play.flights.isEmpty()) {
        if (m_hintsAreNews.hasExpired())
            m_hints.clear();
        m_hintsAreNews.setRemainingTime(std::chrono::seconds(3));
        const SlideArrow arrow{Flight::Kind::Hint, play.flights.first().from, play.flights.first().to};
        if (!m_hints.contains(arrow))
            m_hints.append(arrow);
    }
    if (play.timeline && (play.isUsers() || m_deck.slidesAhead() <= mostSlidesBehind))
        takeRequest(play);
}

void LiveSlides::takeRequest(const ScenePlay& play)
{
    m_hintsAreNews = {};
    Slide before = slideNow();
    const Slide now = before;
    if (!m_hasJustChanged.hasExpired())
        before.holdings = m_heldBefore;
    const ToldRequest told = liveRequest(play, m_session.facts().snapshot);
    m_retell = [before, told, play](const Slide& after) {
        Slide whole = before;
        whole.clocks = after.clocks;
        QList<Slide> slides = requestSlides(whole, after.holdings, told, *play.timeline);
        whole.holdings = after.holdings;
        whole.clients = slides.last().clients;
        whole.messages = slides.last().messages;
        whole.caption = play.sentence;
        return slides << whole;
    };
    add(m_retell(now));
    m_awaitsCopies.setRemainingTime(std::chrono::seconds(2));
}

void LiveSlides::add(const QList<Slide>& slides)
{
    m_awaitsCopies = {};
    m_deck.append(slides);
    m_deck.keepLatest(mostLiveSlides);
}

} // namespace ringmaster
