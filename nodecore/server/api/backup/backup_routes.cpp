// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/backup/backup_routes.h"

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/backup_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/secret_refusal.h"

#include <QMessageAuthenticationCode>

namespace ringmaster {

namespace {

struct BackupPorts {
    Inspector inspector;
    const KeyService& keys;
    const NodeHealth& node;
    const StrictService& strict;
    qsizetype maxBodyBytes;
};

// Equal on the nodes of one cluster that see the same rings.
QByteArray stampOf(const BackupPorts& ports)
{
    return QByteArray::number(ports.node.rings().digest() ^ ports.keys.secrets().digest(), 16);
}

// Clusters may have the same name, but never the same secret. The id does not reveal the secret.
QByteArray clusterIdOf(const QByteArray& secret)
{
    return QMessageAuthenticationCode::hash("cluster id", secret, QCryptographicHash::Sha256)
        .first(8)
        .toHex();
}

std::optional<Error> whyNoSource(const BackupPorts& ports)
{
    if (std::optional<Error> refusal = ports.node.refusalOfClients())
        return refusal;
    return ports.inspector.whyNoBackupSource();
}

void sendDescription(const BackupPorts& ports, const Result<void>& votesFinished, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    JsonWriter json;
    json.beginObject();
    json.textField(field::node, ports.node.config().name);
    json.name(field::clusterIds);
    json.beginArray();
    for (const QByteArray& secret : ports.keys.secrets().all())
        json.text(clusterIdOf(secret));
    json.endArray();
    json.textField(field::stamp, stampOf(ports));
    json.integerField(field::maxBodyBytes, ports.maxBodyBytes);
    if (const quint64 version = ports.strict.highestStrictVersion(); version != 0)
        json.integerField(strict_word::version, static_cast<qint64>(version));
    if (const std::optional<Error> why = whyNoSource(ports)) {
        json.textField(field::noSourceBecause, why->message);
    } else if (!votesFinished) {
        json.textField(field::noSourceBecause, votesFinished.error().message);
        json.booleanField(field::readable, true);
    }
    json.endObject();
    reply.send({.body = json.take()});
}

// A backup begins with this request to each member. Its pages then have all strict writes up to now.
void describeSource(const BackupPorts& ports, ApiRequest&, const HttpReply& reply)
{
    ports.strict.finishOpenVotes(
        [ports, reply](const Result<void>& finished) { sendDescription(ports, finished, reply); });
}

std::optional<Error> whyNotAdmitted(const BackupPorts& ports, const QByteArray& stamp)
{
    if (std::optional<Error> why = whyNoSource(ports))
        return why;
    if (stamp != stampOf(ports))
        return Error{ErrorCode::Conflict, QStringLiteral("The ring has changed. Read the segment again.")};
    return std::nullopt;
}

// Returns the request's segment, if this node can be read now and sees the rings that the backup expects.
Result<int> admittedSegment(const BackupPorts& ports, const ApiRequest& request)
{
    const std::optional<int> segment = request.parameters.number(parameter::segment);
    if (!segment || !request.parameters.has(parameter::stamp))
        return failure(ErrorCode::Malformed,
                       QStringLiteral("Give the parameters \"segment\" and \"stamp\"."));
    if (const std::optional<Error> why = whyNotAdmitted(ports, request.parameters.bytes(parameter::stamp)))
        return std::unexpected(*why);
    return *segment;
}

void sendBinary(const HttpReply& reply, ByteWriter& bytes)
{
    reply.send({.contentType = "application/octet-stream", .body = bytes.take()});
}

void listSlotHashes(const BackupPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<int> segment = admittedSegment(ports, request);
    if (!segment)
        return reply.fail(segment.error());
    ByteWriter bytes(sizeof(SlotHashes));
    for (const quint64 hash : ports.inspector.ownedHashes(*segment))
        bytes.u64(hash);
    sendBinary(reply, bytes);
}

Result<SlotChoice> slotChoiceIn(const ApiRequest& request)
{
    if (!request.parameters.has(parameter::choice))
        return SlotChoice().set();
    const QByteArray digits = request.parameters.bytes(parameter::choice);
    if (digits.size() != slotsPerSegment || digits.count('0') + digits.count('1') != slotsPerSegment)
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("The parameter \"choice\" needs a 0 or 1 for each of the segment's %1 slots.")
                .arg(slotsPerSegment));
    return SlotChoice(digits.toStdString());
}

struct SetsRequest {
    Holding holding;
    SlotChoice choice;
    ObjectCursor from;
};

Result<SetsRequest> setsRequestIn(const BackupPorts& ports, const ApiRequest& request)
{
    const Result<int> segment = admittedSegment(ports, request);
    if (!segment)
        return std::unexpected(segment.error());
    const auto holding = valueOf<Holding>(QString::fromLatin1(request.parameters.bytes(parameter::holding)));
    if (!holding)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The parameter \"holding\" has to be hints, unowned or owned."));
    const QByteArray word = request.parameters.bytes(parameter::cursor);
    const Result<ObjectCursor> from =
        word.isEmpty() ? ObjectCursor{slotOfSegment(*segment, 0), std::nullopt} : decodeCursor(word);
    if (!from)
        return std::unexpected(from.error());
    if (segmentOf(from->slot) != *segment)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The parameter \"cursor\" belongs to another segment."));
    return slotChoiceIn(request).transform([&](const SlotChoice& choice) {
        return SetsRequest{*holding, choice, *from};
    });
}

void listSets(const BackupPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<SetsRequest> asked = setsRequestIn(ports, request);
    if (!asked)
        return reply.fail(asked.error());
    ports.inspector.loadSets(
        asked->holding, asked->choice, asked->from, [ports, reply, asked, stamp = stampOf(ports)] {
            if (const std::optional<Error> why = whyNotAdmitted(ports, stamp))
                return reply.fail(*why);
            const Result<PageOfSets> page = ports.inspector.sets(asked->holding, asked->choice, asked->from);
            if (!page)
                return reply.fail(page.error());
            ByteWriter bytes;
            bytes.bytes(page->next ? encodeCursor(*page->next) : QByteArray());
            writeRecords(bytes, page->records);
            sendBinary(reply, bytes);
        });
}

} // namespace

Routes backupRoutes(const Inspector& inspector, const KeyService& keys, const NodeHealth& node,
                    const StrictService& strict, qsizetype maxBodyBytes)
{
    const BackupPorts ports{inspector, keys, node, strict, maxBodyBytes};
    const ParameterRule stamp = bytesParameter(parameter::stamp);
    const ParameterRule segment = numberParameter(parameter::segment, 0, segmentCount - 1);
    // The audit log gets the request for the stamp, with which a backup begins, but not its thousand pages.
    return {
        {HttpMethod::Get, route::backup.data(), Permission::Operate, handledBy(describeSource, ports)},
        audited(RouteAudit::Never, {HttpMethod::Get,
                                    route::backupHashes.data(),
                                    Permission::Operate,
                                    handledBy(listSlotHashes, ports),
                                    {stamp, segment}}),
        audited(RouteAudit::WithKeys,
                {HttpMethod::Get,
                 route::backupSets.data(),
                 Permission::Operate,
                 handledBy(listSets, ports),
                 {stamp, segment, bytesParameter(parameter::holding), bytesParameter(parameter::choice),
                  bytesParameter(parameter::cursor)}}),
    };
}

} // namespace ringmaster
