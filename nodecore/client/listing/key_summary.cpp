// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/key_summary.h"

#include "nodecore/client/client_json.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/listing_words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Parsed<KeySummary> keySummaryFrom(const QJsonObject& object)
{
    return placementFrom(object).and_then([&object](const ClientPlacement& placement) {
        JsonReader from(object.value(field::summary).toObject(), JsonSource::Answer, field::summary);
        from.require(field::siblings);
        const qint64 ttl = from.integer(field::ttlS, 0, maxTtl.count()).value_or(0);
        KeySummary summary{.placement = placement,
                           .siblings = from.smallIntegerOr(field::siblings, 0),
                           .bytes = from.integerOr(field::bytes, 0),
                           .preview = from.bytes(field::preview).value_or(QByteArray()).left(maxPreviewBytes),
                           .ttl = std::chrono::seconds(ttl),
                           .contentType = contentTypeFrom(from)};
        for (const QJsonValue node : from.object().value(field::behind).toArray())
            summary.behind.append(node.toString());
        return finished(from, std::move(summary));
    });
}

} // namespace

bool KeySummary::isAbsent() const
{
    using Replica = ClientPlacement::Replica;
    const auto hasAnswered = [](const Replica& replica) { return replica.siblings.has_value(); };
    const auto hasCopy = [](const Replica& replica) {
        return replica.siblings && !replica.siblings->isEmpty();
    };
    return siblings == 0 && (std::ranges::all_of(placement.replicas, hasAnswered) ||
                             std::ranges::any_of(placement.replicas, hasCopy));
}

void askKeySummary(NodeClient& client, const Key& key, QObject* context, ClientCallback<KeySummary> done)
{
    const QString path = route::filled(route::placement, QString::fromLatin1(pathSegment(key.bytes()))) +
                         u"?preview=%1"_s.arg(KeySummary::previewBytes);
    client.json(path, context, parsedBy<KeySummary>(keySummaryFrom, std::move(done)));
}

} // namespace ringmaster
