// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/live_acts.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merging_value.h"
#include "ui/pages/live/split_dialog.h"
#include "ui/session/access/permissions.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/scene/cluster_scene.h"

#include <QActionGroup>
#include <QMenu>

namespace ringmaster {

LiveActs::LiveActs(const PageContext& context, Page& page)
    : m_context(context)
    , m_session(context.session)
    , m_page(page)
    , m_samples(context.session)
    , m_traffic(context.session)
    , m_tour(context.session, m_traffic)
    , m_split(addAct(QStringLiteral("splitNetwork"), tr("Split the network…"), tr("Ctrl+Shift+X"),
                     [this] {
                         SplitDialog::ask(runningNodes(), &m_page,
                                          [this](const QStringList& side) { cut(side); });
                     }))
    , m_heal(addAct(QStringLiteral("healNetwork"), tr("Heal the network"), tr("Ctrl+Shift+E"),
                    [this] { m_session.faults().healCuts(); }))
    , m_addSamples(addAct(
          QStringLiteral("addSamples"), tr("Add sample data"), {},
          [this] {
              confirm(
                  tr("Add sample data"),
                  tr("%1 keys that begin with sample:cart: are written, and stay.").arg(SampleData::carts),
                  [this] { m_samples.add(); });
          }))
    , m_toggleTraffic(addAct(QStringLiteral("toggleTraffic"), {}, tr("Ctrl+Shift+T"),
                             [this] { setTraffic(m_traffic.rate() > 0 ? 0 : Traffic::usualRate); }))
    , m_showTour(addAct(QStringLiteral("showFailover"), tr("Show me failover"), {},
                        [this] { m_tour.start(FailoverTour::Pace::Waits); }))
    , m_offer(new QAction(this))
{
    m_offer->setShortcut(QKeySequence(tr("Ctrl+.")));
    page.addAction(m_offer);
    connect(m_offer, &QAction::triggered, this, [this] {
        if (const Offer offer = nextOffer(); offer.take)
            offer.take();
    });
    connect(&m_session, &Session::factsChanged, this, &LiveActs::follow);
    connect(&m_session, &Session::selectionChanged, this, &LiveActs::follow);
    connect(&m_session.faults(), &FaultWatch::changed, this, &LiveActs::follow);
    connect(&m_samples, &SampleData::changed, this, &LiveActs::follow);
    connect(&m_traffic, &Traffic::changed, this, &LiveActs::follow);
    connect(&m_tour, &FailoverTour::changed, this, &LiveActs::follow);
    connect(&m_samples, &SampleData::said, this, context.say);
    connect(&m_traffic, &Traffic::said, this, context.say);
    connect(&m_tour, &FailoverTour::ended, this, [this](const QString& sentence, const QString& leftovers) {
        m_leftovers = leftovers;
        Q_EMIT tourEnded(QStringList{sentence, leftovers}.join(u' ').trimmed());
        follow();
    });
    follow();
}

// The acts work from every page, and lead to this one: nothing is broken out of sight.
QAction* LiveActs::addAct(const QString& name, const QString& text, const QString& keys,
                          const std::function<void()>& run)
{
    auto* action = new QAction(text, &m_page);
    action->setObjectName(name);
    action->setShortcut(QKeySequence(keys));
    action->setProperty("clusterMenu", true);
    connect(action, &QAction::triggered, this, [this, run] {
        if (!m_page.isVisible())
            m_context.openPage(QStringLiteral("live"), {});
        run();
    });
    m_page.addAction(action);
    return action;
}

QMenu* LiveActs::makeTrafficMenu(QWidget* parent)
{
    auto* menu = new QMenu(parent);
    auto* rates = new QActionGroup(menu);
    for (const int rate : {0, 2, Traffic::usualRate, 200, 1000}) {
        QAction* choice = menu->addAction(rate == 0 ? tr("Off, and remove its keys")
                                                    : tr("%1 requests a second").arg(grouped(rate)),
                                          this, [this, rate] { setTraffic(rate); });
        choice->setCheckable(true);
        rates->addAction(choice);
        connect(menu, &QMenu::aboutToShow, choice, [this, choice, rate] {
            choice->setChecked(m_traffic.rate() == rate);
            setAllowed(choice, rate == 0 ? QString() : whyNotWrite(m_session.source(), m_traffic.prefix()));
        });
    }
    return menu;
}

void LiveActs::setTraffic(int perSecond)
{
    if (perSecond == 0 || m_traffic.rate() > 0)
        return m_traffic.setRate(perSecond);
    confirm(tr("Start traffic"),
            tr("The window reads and writes keys that begin with %1, and removes them afterwards.")
                .arg(QString::fromLatin1(m_traffic.prefix())),
            [this, perSecond] { m_traffic.setRate(perSecond); });
}

void LiveActs::cut(const QStringList& side)
{
    confirm(tr("Cut off %1").arg(groupWords(side)),
            tr("Clients may notice failed requests and conflicts until you heal the network. No acknowledged "
               "write is lost."),
            [this, side] {
                m_session.faults().split(side);
                m_context.say(
                    tr("Cutting the links. The picture shows the split as soon as the nodes notice it."));
            });
}

void LiveActs::confirm(const QString& what, const QString& consequence, const std::function<void()>& act)
{
    if (m_session.mark().production)
        DangerPrompt::ask({tr("%1?").arg(what), consequence, what}, m_session.mark(), &m_page, act);
    else
        act();
}

QStringList LiveActs::runningNodes() const
{
    QStringList names;
    for (const NodeRow& row : m_session.facts().nodes) {
        if (const MemberSnapshot* member = m_session.facts().member(row.name);
            member && member->reachable && !row.isFormer)
            names.append(row.name);
    }
    return names;
}

bool LiveActs::isFirstMinute() const
{
    const ClusterFacts& facts = m_session.facts();
    return !m_session.mark().production && facts.sides.size() == 1 && !m_tour.isRunning() &&
           m_traffic.isIdle() && std::ranges::all_of(facts.nodes, [](const NodeRow& row) {
               return row.keys == 0 && row.state == NodeState::Up;
           });
}

LiveActs::Offer LiveActs::offerWriteOn(int side)
{
    const std::optional<Key>& key = m_session.selectedKey();
    if (!key)
        return {};
    const QStringList members = m_session.facts().sides.at(side).members;
    const QList<UserPort*> clients = m_session.clients().all();
    qsizetype there = -1; // one of two clients that stands on this side already
    for (qsizetype at = 0; clients.size() > 1 && at < clients.size(); ++at)
        there = members.contains(clients.at(at)->through()) ? at : there;
    const QString node = there >= 0 ? clients.at(there)->through() : members.first();
    const bool merges = mergingKindOf(m_session.keyAnswers()).has_value();
    const QString text = merges ? tr("Update the key through %1…") : tr("Write the key through %1…");
    return {text.arg(node), [this, node, there, merges, chosen = *key] {
                if (there >= 0) {
                    m_session.clients().actAs(there);
                } else {
                    m_session.port().setThrough(node);
                    m_guidedThrough = node;
                }
                m_context.writeKey(chosen);
                m_context.say(merges ? tr("Type a change, and press Send update.")
                                     : tr("Change the value, and press Write data."));
            }};
}

LiveActs::Offer LiveActs::nextOffer()
{
    if (m_tour.isRunning())
        return {tr("Stop the tour"), [this] { m_tour.stop(); }};
    const ClusterFacts& facts = m_session.facts();
    const KeyProbe& key = m_session.keyAnswers();
    const bool hasVersions = key.key() && key.value() && areInConflict(key.value()->siblings);
    if (hasVersions && !key.differsBetweenSides() && isUtf8(key.key()->bytes()))
        return {tr("Merge…"), [this, name = textFromUtf8(key.key()->bytes())] {
                    m_context.openPage(QStringLiteral("conflicts"), name);
                }};
    if (m_session.mark().production || !facts.managesProcesses)
        return {};
    const auto away =
        std::ranges::find_if(facts.nodes, [](const NodeRow& row) { return row.inRing && canStart(row); });
    const auto startAway = [&] {
        return Offer{tr("Start %1").arg(away->name),
                     [this, name = away->name] { m_context.commandNode(NodeAct::Start, name); }};
    };
    if (m_session.source().isOnServers()) // sample keys stay, so only a local cluster gets them unasked
        return away != facts.nodes.end() ? startAway() : Offer();
    if (const std::optional<int> side = m_guide.nextSide(m_session))
        return offerWriteOn(*side);
    if (!sidesWithNews(m_session).isEmpty())
        return {}; // Heal stands on the tear
    if (facts.sides.size() > 1) {
        if (!allKnowOfSplit(facts) || !m_samples.cartOf({}))
            return {};
        const int quorum = SampleData::quorumFor(facts.sides.at(1), facts);
        const QString text = tr("Write a sample key on both sides");
        return {quorum < facts.snapshot.writeQuorum ? tr("%1, with W=%2").arg(text).arg(quorum) : text,
                [this] { m_samples.writeOnBothSides(); }};
    }
    if (away != facts.nodes.end() && away->hints > 0)
        return startAway();
    if (away != facts.nodes.end() && facts.snapshot.connected && m_samples.cartOf({away->name}))
        return {tr("Write a sample key of %1").arg(away->name),
                [this, name = away->name] { m_samples.writeKeyOf(name); }};
    return {};
}

void LiveActs::follow()
{
    if (m_session.facts().sides.size() == 1 &&
        std::exchange(m_guidedThrough, {}) == m_session.port().through())
        m_session.port().setThrough({});
    const FaultWatch& faults = m_session.faults();
    const bool isConnected = m_session.facts().snapshot.connected;
    const bool mayCut = faults.canSplit();
    m_split->setEnabled(mayCut && runningNodes().size() > 1);
    m_split->setToolTip(plainToolTip(
        mayCut ? tr("Cuts the network between some nodes and the others. You can also drag a "
                    "line across the picture.")
               : tr("Needs an admin, and at most 64 nodes that all run with --enable-fault-injection.")));
    m_heal->setEnabled(
        std::ranges::any_of(faults.board().faults(), [](const Fault& fault) { return fault.link.isCut; }));
    setAllowed(m_toggleTraffic,
               m_traffic.rate() > 0 ? QString() : whyNotWrite(m_session.source(), m_traffic.prefix()));
    setAllowed(m_addSamples, whyNotWrite(m_session.source(), "sample:cart:"),
               isConnected && !m_samples.isBusy());
    m_toggleTraffic->setText(m_traffic.rate() > 0 ? tr("Stop the traffic") : tr("Start traffic"));
    m_showTour->setEnabled(!m_tour.isRunning() && m_tour.whyNot().isEmpty());
    m_showTour->setToolTip(plainToolTip(
        m_showTour->isEnabled()
            ? tr("Kills a node under load, and starts it again. It waits for you after each step.")
            : m_tour.whyNot()));
    m_guide.follow(m_session);
    const Offer offer = nextOffer();
    m_offer->setText(offer.text);
    m_offer->setEnabled(offer.take != nullptr);
    Q_EMIT changed();
    if (m_ended && isIdle()) // the tour tells of its leftovers after it has stopped running
        QTimer::singleShot(0, this, [this, done = std::exchange(m_ended, nullptr)] { done(m_leftovers); });
}

void LiveActs::end(const Ended& done)
{
    m_leftovers.clear();
    m_ended = done;
    m_tour.stop();
    m_traffic.setRate(0);
    follow();
}

} // namespace ringmaster
