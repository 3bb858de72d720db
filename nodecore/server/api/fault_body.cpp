// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/fault_body.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;
using std::chrono::milliseconds;

namespace {

// Nothing if there was no error.
using Problem = std::optional<QString>;

void readCut(JsonReader& reader, QLatin1StringView name, std::optional<bool>& out, std::optional<bool>& in)
{
    const auto cut = reader.oneOf(name, {u"out"_s, u"in"_s, u"both"_s, u"none"_s});
    if (!cut)
        return;
    out = *cut == "out"_L1 || *cut == "both"_L1;
    in = *cut == "in"_L1 || *cut == "both"_L1;
}

Problem readLink(const QJsonValue& value, FaultBody::Link& to)
{
    if (!value.isObject())
        return u"each of \"links\" has to be an object with a \"peer\""_s;
    JsonReader reader(value.toObject(), JsonSource::Request, u"in \"links\""_s);
    const auto peer = reader.text(field::peer);
    if (!peer || peer->isEmpty())
        reader.fail(u"each of \"links\" needs a \"peer\": a member's name or id"_s);
    to.peer = peer.value_or(QString());
    to.delay = reader.time(field::delayMs, milliseconds(0), FaultBody::maxDelay);
    to.loss = reader.number(field::loss, 0, 1);
    readCut(reader, field::cut, to.cutOut, to.cutIn);
    readCut(reader, field::udpCut, to.datagramsCutOut, to.datagramsCutIn);
    return reader.problem();
}

Problem readLinks(const QJsonArray& array, FaultBody& to)
{
    if (array.size() > FaultBody::maxLinks)
        return u"\"links\" has more than %1 entries"_s.arg(FaultBody::maxLinks);
    QSet<QString> seen;
    for (const QJsonValue& value : array) {
        FaultBody::Link link;
        if (auto problem = readLink(value, link))
            return problem;
        if (seen.contains(link.peer))
            return u"a \"peer\" is in \"links\" twice"_s;
        seen.insert(link.peer);
        to.links.push_back(std::move(link));
    }
    return std::nullopt;
}

Problem readDisk(const QJsonObject& object, FaultBody& to)
{
    JsonReader reader(object, JsonSource::Request, u"in \"disk\""_s);
    to.diskSlow = reader.time(field::slowMs, milliseconds(0), FaultBody::maxDelay);
    to.diskFull = reader.flag(field::full);
    return reader.problem();
}

Problem readBody(const QJsonObject& object, FaultBody& to)
{
    if (object.isEmpty())
        return u"it contains no fault"_s;
    JsonReader reader(object, JsonSource::Request);
    to.clear = reader.flag(field::clear).value_or(false);
    to.pause = reader.time(field::pauseMs, milliseconds(1), FaultBody::maxPause);
    to.clockJump = reader.time(field::clockJumpMs, -FaultBody::maxClockJump, FaultBody::maxClockJump);
    const auto links = reader.array(field::links);
    const auto disk = reader.object(field::disk);
    if (auto problem = reader.problem())
        return problem;
    if (links) {
        if (auto problem = readLinks(*links, to))
            return problem;
    }
    return disk ? readDisk(*disk, to) : std::nullopt;
}

} // namespace

LinkFault FaultBody::Link::changed(LinkFault from) const
{
    from.delay = delay.value_or(from.delay);
    from.loss = loss.value_or(from.loss);
    from.cutOut = cutOut.value_or(from.cutOut);
    from.cutIn = cutIn.value_or(from.cutIn);
    from.datagramsCutOut = datagramsCutOut.value_or(from.datagramsCutOut);
    from.datagramsCutIn = datagramsCutIn.value_or(from.datagramsCutIn);
    return from;
}

DiskFault FaultBody::changed(DiskFault from) const
{
    from.slow = diskSlow.value_or(from.slow);
    from.full = diskFull.value_or(from.full);
    return from;
}

Result<FaultBody> parseFaultBody(const QByteArray& json)
{
    if (json.size() > FaultBody::maxBytes)
        return failure(ErrorCode::TooLarge,
                       u"The description of faults may have at most %1 bytes. Nothing was changed."_s.arg(
                           FaultBody::maxBytes));
    FaultBody body;
    Problem problem;
    if (const auto object = bodyObject(json))
        problem = readBody(*object, body);
    else
        problem = object.error();
    if (problem)
        return failure(ErrorCode::Malformed,
                       u"The faults are invalid: %1. Nothing was changed."_s.arg(*problem));
    return body;
}

} // namespace ringmaster
