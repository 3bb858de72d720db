// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/status_report.h"

#include "app/ringctl/cluster/version_report.h"
#include "app/ringctl/health/verdict.h"
#include "app/ringctl/keys/index_commands.h"
#include "app/ringctl/keys/strict_commands.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/change_report.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/protocol/words/reach_words.h"
#include "nodecore/protocol/words/store_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <QDateTime>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString stateText(const MemberSnapshot& member, const NetworkReport& network)
{
    // Whether such a member can be reached does not matter.
    if (hasLeftRing(member))
        return member.state.text();
    if (member.reachable)
        return member.state.text() + (!member.takesWrites    ? u", takes no writes"_s
                                      : member.isBeingFilled ? u", refilling"_s
                                                             : QString());
    const bool isCutOff = !network.sentence.isEmpty() && network.isRunning(member.name);
    if (member.isAwaited && !isCutOff)
        return u"no contact yet"_s;
    return (isCutOff ? u"runs, unreachable for %1 s"_s : u"unreachable for %1 s"_s)
        .arg(QString::number(static_cast<double>(member.unreachableMs) / 1000, 'f', 0));
}

// "zone east, capacity 2"; empty for the defaults.
QString placeText(const MemberSnapshot& member)
{
    QStringList parts;
    if (!member.zone.isEmpty())
        parts.append(u"zone %1"_s.arg(member.zone));
    if (member.capacity != 1)
        parts.append(u"capacity %1"_s.arg(member.capacity));
    return parts.join(u", "_s);
}

// Until a member's first message arrives, its counts are 0 and mean nothing.
QString keysText(const MemberSnapshot& member)
{
    const bool isKnown = member.reachable || member.keys > 0 || hasLeftRing(member);
    return isKnown ? QString::number(member.keys) : u"?"_s;
}

QStringList rowOf(const MemberSnapshot& member, const StatusReport& report, bool showsBuilds)
{
    QStringList row{member.name,
                    stateText(member, report.network),
                    member.httpAddress,
                    keysText(member),
                    QString::number(100.0 * member.primarySlots / slotCount, 'f', 1) + u" %"_s,
                    QString::number(member.requestsPerSecond, 'f', 1)};
    if (showsBuilds)
        row += {member.version, protocolsText(report.versions, member.name),
                report.builds.value(member.name, u"?"_s)};
    return row << placeText(member);
}

// True if the members that answer run one build, and no upgrade is under way.
bool hasOneBuild(const StatusReport& report)
{
    QSet<QString> builds;
    for (const MemberSnapshot& member : report.snapshot.members) {
        if (member.reachable && !hasLeftRing(member))
            builds.insert(member.version + u' ' + report.builds.value(member.name));
    }
    return builds.size() == 1 && report.versions && upgradeText(*report.versions).isEmpty();
}

} // namespace

bool StatusReport::isWhole() const
{
    return availability.isWhole() && snapshot.refusedByMembers.isEmpty() && !stores.awaitsAcceptance() &&
           !health.keepsClientsOut();
}

QString StatusReport::text(const Invocation& in) const
{
    const bool showsBuilds = !in.isBrief() || !hasOneBuild(*this);
    QList<QStringList> rows;
    qsizetype hidden = 0;
    for (const MemberSnapshot& member : snapshot.members) {
        if (hasLeftRing(member) && !in.isSet(u"all"_s))
            ++hidden;
        else
            rows.append(rowOf(member, *this, showsBuilds));
    }
    QStringList head{u"NODE"_s, u"STATE"_s, u"ADDRESS"_s, u"KEYS"_s, u"OWNS"_s, u"REQ/S"_s};
    if (showsBuilds)
        head += {u"VERSION"_s, u"PROTOCOL"_s, u"BUILD"_s};
    if (!in.isBrief() ||
        std::ranges::any_of(rows, [](const QStringList& row) { return !row.last().isEmpty(); }))
        head.append(u"PLACE"_s);
    const QString protocol =
        versions && showsBuilds ? u", peer protocol %1"_s.arg(versions->inUse) : QString();
    QStringList parts{u"cluster %1, N=%2 R=%3 W=%4%5, as %6 sees it"_s.arg(snapshot.cluster)
                          .arg(snapshot.replicas)
                          .arg(snapshot.readQuorum)
                          .arg(snapshot.writeQuorum)
                          .arg(protocol, snapshot.answeredBy),
                      table(head, rows, {3, 4, 5})};
    if (!snapshot.strict.isEmpty())
        parts.append(strictPrefixesLine(snapshot.strict));
    if (!snapshot.indexed.isEmpty())
        parts.append(indexedPrefixesLine(snapshot.indexed));
    if (hidden > 0)
        parts.append(
            u"not listed: %1 in state LEFT or REMOVED (use --all)"_s.arg(counted(hidden, u"member"_s)));
    if (!snapshot.refusedByMembers.isEmpty())
        parts.append(u"No member accepts %1, so %1 serves no requests: use another node. %2"_s.arg(
            snapshot.answeredBy, snapshot.refusedByMembers));
    else if (!network.sentence.isEmpty())
        parts.append(network.sentence);
    else if (!availability.isWhole() || !health.doubtsService) // the quorums alone do not prove service
        parts.append(availability.sentence);
    parts += stores.lines();
    parts += security.lines(QDateTime::currentSecsSinceEpoch());
    parts += integrations.lines();
    parts += backlogs.lines();
    if (const QString upgrade = versions ? upgradeText(*versions) : QString(); !upgrade.isEmpty())
        parts.append(upgrade);
    parts.append(verdictText(health));
    if (const QString transfers = transfersText(progress); !transfers.isEmpty())
        parts.append(u'\n' + transfers);
    return parts.join(u'\n');
}

QJsonObject StatusReport::json() const
{
    QJsonArray members;
    for (const MemberSnapshot& member : snapshot.members) {
        QJsonObject entry{{u"name"_s, member.name},
                          {u"state"_s, member.state.text()},
                          {u"reachable"_s, member.reachable},
                          {u"awaited"_s, member.isAwaited},
                          {u"takes_writes"_s, member.takesWrites},
                          {u"unreachable_ms"_s, member.unreachableMs},
                          {u"http"_s, member.httpAddress},
                          {u"peer"_s, member.peerAddress},
                          {u"zone"_s, member.zone},
                          {u"capacity"_s, member.capacity},
                          {NodeSecurity::objectName, security.json(member.name)},
                          {u"keys"_s, member.keys},
                          {u"primary_slots"_s, member.primarySlots},
                          {u"version"_s, member.version}};
        if (builds.contains(member.name))
            entry.insert(field::build, builds.value(member.name));
        addProtocols(entry, versions, member.name);
        integrations.addTo(entry, member.name);
        backlogs.addTo(entry, member.name);
        stores.addTo(entry, member.name);
        network.addTo(entry, member.name);
        members.append(entry);
    }
    QJsonObject object{{u"cluster"_s, snapshot.cluster},
                       {u"answered_by"_s, snapshot.answeredBy},
                       {u"replicas"_s, snapshot.replicas},
                       {u"read_quorum"_s, snapshot.readQuorum},
                       {u"write_quorum"_s, snapshot.writeQuorum},
                       {u"refused_by_members"_s, snapshot.refusedByMembers},
                       {u"members"_s, members},
                       {u"unreadable_slots"_s, availability.unreadableSlots},
                       {u"unwritable_slots"_s, availability.unwritableSlots},
                       {reach_word::unlistableSlots, availability.unlistableSlots},
                       {u"stood_in_slots"_s, availability.stoodInSlots},
                       {u"summary"_s, availability.sentence},
                       {range_word::indexedPrefixes, prefixesJson(snapshot.indexed)},
                       {u"sides"_s, network.sidesJson()},
                       {u"health"_s, toJson(health)}};
    if (availability.strictSlots) {
        object.insert(strict_word::prefixes, strictPrefixesJson(snapshot.strict));
        object.insert(strict_word::slotsServed, *availability.strictSlots);
        object.insert(reach_word::strictKeysUnwritableSlots, availability.strictUnwritableSlots);
    }
    if (!network.sentence.isEmpty())
        object.insert(u"network"_s, network.sentence);
    if (const QString id = stores.clusterId(); !id.isEmpty())
        object.insert(store_word::clusterId, id);
    if (versions)
        object.insert(field::protocolInUse, versions->inUse);
    if (const QJsonArray transfers = transfersJson(progress); !transfers.isEmpty())
        object.insert(u"transfers"_s, transfers);
    return object;
}

QString StatusReport::fingerprint() const
{
    QStringList parts{snapshot.cluster, snapshot.refusedByMembers, availability.sentence,
                      integrations.fingerprint(), network.fingerprint()};
    parts += backlogs.fingerprint();
    for (const Finding& finding : health.findings)
        parts += finding.identity();
    parts += indexedPrefixesLine(snapshot.indexed);
    parts += stores.lines();
    parts += security.lines(QDateTime::currentSecsSinceEpoch());
    for (const MemberSnapshot& member : snapshot.members)
        parts += {member.name,
                  member.state.text(),
                  member.httpAddress,
                  QString::number(member.primarySlots),
                  member.version,
                  protocolsText(versions, member.name),
                  builds.value(member.name),
                  placeText(member),
                  member.reachable ? u"reachable"_s : QString(),
                  member.takesWrites ? u"takes writes"_s : QString(),
                  member.isBeingFilled ? u"refilling"_s : QString(),
                  member.isAwaited ? u"awaited"_s : QString()};
    return parts.join(u'\n');
}

} // namespace ringmaster::ctl
