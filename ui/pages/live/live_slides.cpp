// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_slides.h"

#include "ui/session/key_names.h"
#include "ui/session/words.h"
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
    return slideValue(shownKeyName(key).toUtf8());
}

// A placement has only the dots of the copies; the values come from the reads.
QString copyOnSlide(const ClientSibling& copy, const KeyProbe& key)
{
    if (copy.deleted)
        return LiveSlides::tr("tombstone");
    QList<ClientSibling> known = key.value().value_or(ClientValue()).siblings + key.oldCopies();
    for (const LetteredVersion& version : key.sideVersions())
        known.append(version.sibling);
    const auto found = std::ranges::find(known, copy.dot, &ClientSibling::dot);
    return found == known.end() ? LiveSlides::tr("another version") : slideValue(found->value);
}

Holdings liveHoldings(const ClusterScene& scene, const KeyProbe& key)
{
    Holdings holdings;
    for (const ClientPlacement::Replica& replica : key.placement().value_or(ClientPlacement()).replicas) {
        if (!replica.siblings)
            continue;
        QStringList values;
        for (const ClientSibling& copy : *replica.siblings)
            values.append(copyOnSlide(copy, key));
        holdings[replica.node].append({keyOnSlide(key.key()->bytes()),
                                       values.isEmpty() ? QStringList{LiveSlides::tr("no copy")} : values});
    }
    for (const ShownNode& node : scene.nodes) {
        if (node.caption.tone != Health::Unknown || (!key.key() && scene.nodes.size() <= mostNodesWithCards))
            holdings[node.name].append({{}, {node.caption.text}, node.caption.tone});
        if (!node.hints.isEmpty())
            holdings[node.name].append({{}, {keptHintsWords(node)}, Health::Warning});
    }
    return holdings;
}

ToldRequest liveRequest(const ScenePlay& play, const ClusterSnapshot& cluster)
{
    const ClientTrace& request = play.timeline->request;
    const bool isOk = request.outcome == RequestTrace::Outcome::Ok;
    const QString what = LiveSlides::tr("%1 of %2").arg(requestNoun(request), keyOnSlide(request.key));
    return {.client = play.isUsers ? LiveSlides::tr("You") : LiveSlides::tr("Client"),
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
    Slide first = slideNow();
    first.caption = first.scene.ring.lines.value(0);
    m_deck.restart(first);
    m_feed.setWatched(true);
    // Queued, so that a slide has the scene that its news is about, and the slide before it does not.
    connect(&m_player, &ScenePlayer::markAdded, this, &LiveSlides::tell, Qt::QueuedConnection);
    connect(&m_player, &ScenePlayer::playAdded, this, &LiveSlides::takePlay);
    connect(&session, &Session::factsChanged, this, &LiveSlides::refresh, Qt::QueuedConnection);
    connect(&session, &Session::selectionChanged, this, &LiveSlides::refresh, Qt::QueuedConnection);
}

Slide LiveSlides::slideNow() const
{
    Slide slide = m_deck.slides().last();
    slide.scene = m_player.scene();
    slide.title = slide.scene.ring.headline;
    slide.holdings = liveHoldings(slide.scene, m_session.keyAnswers());
    slide.key.reset();
    if (const std::optional<Key>& key = m_session.selectedKey())
        slide.key = {keyOnSlide(key->bytes()), positionIn(m_session.facts(), *key)};
    return slide;
}

void LiveSlides::refresh()
{
    const Slide now = slideNow();
    const Slide& last = m_deck.slides().last();
    if (now.holdings != last.holdings && m_hasJustChanged.hasExpired()) {
        m_heldBefore = last.holdings;
        m_hasJustChanged.setRemainingTime(std::chrono::seconds(1));
    }
    m_deck.replaceLast(now);
}

void LiveSlides::tell(const RingLine& sentence)
{
    Slide slide = slideNow();
    const Slide& last = m_deck.slides().last();
    if (sentence.text == last.caption.text)
        return;
    slide.caption = {sentence.text};
    if (!m_hints.isEmpty())
        slide.messages = {{tr("hints"), std::exchange(m_hints, {})}};
    else if (slide.title != last.title)
        slide.messages.clear();
    const auto showsHints = [](const Slide& each) {
        return !each.messages.isEmpty() && each.messages.first().client.isEmpty();
    };
    if (showsHints(slide) && showsHints(last) && sentence.tone == Health::Good) // they come in many batches
        return m_deck.replaceLast(slide);
    add({slide});
}

void LiveSlides::takePlay(const ScenePlay& play)
{
    if (play.weight == ScenePlay::Weight::Aside) {
        const QList<SlideMessage>& shown = m_deck.slides().last().messages;
        if (m_hints.isEmpty() && !shown.isEmpty() && shown.first().client.isEmpty())
            m_hints = shown.first().arrows;
        const SlideArrow arrow{Flight::Kind::Hint, play.flights.first().from, play.flights.first().to};
        if (!m_hints.contains(arrow))
            m_hints.append(arrow);
    }
    if (!play.timeline || (!play.isUsers && m_deck.slidesAhead() > mostSlidesBehind))
        return;
    m_hints.clear();
    Slide slide = slideNow();
    const Holdings after = slide.holdings;
    if (!m_hasJustChanged.hasExpired())
        slide.holdings = m_heldBefore;
    const ToldRequest told = liveRequest(play, m_session.facts().snapshot);
    slide.client(told.client, told.via).near = told.via;
    QList<Slide> slides = requestSlides(slide, after, told, *play.timeline);
    slide.holdings = after;
    slide.clients = slides.last().clients;
    slide.messages = slides.last().messages;
    slide.caption = play.sentence;
    add(slides << slide);
}

void LiveSlides::add(const QList<Slide>& slides)
{
    m_deck.append(slides);
    m_deck.keepLatest(mostLiveSlides);
}

} // namespace ringmaster
