// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/source_survey.h"

#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/backup_words.h"
#include "nodecore/protocol/words/strict_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds surveyTimeout{10};

// The answer to GET /api/v1/backup.
struct SourceFacts {
    QString node;
    QStringList clusterIds;
    QByteArray stamp;
    qint64 maxBodyBytes = 0;
    qint64 strictVersion = 0;
    QString noSourceBecause;
    bool isReadable = false; // in spite of that reason
};

AddressedRequest surveyRequest(const QUrl& node, const char* path)
{
    return {node, {"GET", path, {}, {}}};
}

std::unexpected<Error> notUnderstood(const QString& node, const QString& problem)
{
    return failure(ErrorCode::Unavailable, badAnswer(node, problem).message);
}

Result<QJsonObject> answeredObject(const NodeResult& result, const QString& node)
{
    return answeredBody(result, node).and_then([&](const QByteArray& body) -> Result<QJsonObject> {
        const Parsed<QJsonObject> object = objectFrom(body);
        if (!object)
            return notUnderstood(node, object.error());
        return *object;
    });
}

Result<SourceFacts> sourceFactsFrom(const NodeResult& result, const QString& node)
{
    constexpr qsizetype maxSentence = 4096;
    const Result<QJsonObject> object = answeredObject(result, node);
    if (!object)
        return std::unexpected(object.error());
    JsonReader from(*object, JsonSource::Answer);
    SourceFacts facts{.node = from.requiredText(field::node, maxNameLength),
                      .clusterIds = object->value(field::clusterIds).toVariant().toStringList(),
                      .stamp = from.requiredText(field::stamp, maxWordLength).toLatin1(),
                      .maxBodyBytes = from.integerOr(field::maxBodyBytes, 0),
                      .strictVersion = from.integerOr(strict_word::version, 0),
                      .noSourceBecause = from.textOr(field::noSourceBecause, maxSentence, {}),
                      .isReadable = from.flagOr(field::readable, false)};
    if (facts.clusterIds.isEmpty())
        from.reject(field::clusterIds);
    if (facts.maxBodyBytes < 1)
        from.reject(field::maxBodyBytes);
    if (from.failed())
        return notUnderstood(node, *from.problem());
    return facts;
}

// The stamp is read before the members. So if the sources still have it later, the list belongs to their
// rings.
Result<SourceSurvey> askEntry(ClusterPort& port, const QUrl& entry)
{
    const QString name = entry.authority();
    const auto ask = [&](const char* path) {
        return port.exchange({surveyRequest(entry, path)}, surveyTimeout)[0];
    };
    const Result<SourceFacts> facts = sourceFactsFrom(ask(route::backup.data()), name);
    if (!facts)
        return std::unexpected(facts.error());
    const Result<QJsonObject> listed = answeredObject(ask(route::members.data()), name);
    const Result<QJsonObject> ring = answeredObject(ask(route::ring.data()), name);
    if (!listed || !ring)
        return std::unexpected(listed ? ring.error() : listed.error());
    const Parsed<ClusterSnapshot> members = membersFrom(*listed);
    if (!members)
        return notUnderstood(name, members.error());
    const std::optional<Partitioner> partitioner = partitionerNamed(members->partitioner);
    if (!partitioner)
        return notUnderstood(name, u"its partitioner is unknown"_s);
    SourceSurvey survey{.members = *members,
                        .ring = *ring,
                        .partitioner = *partitioner,
                        .clusterIds = facts->clusterIds,
                        .stamp = facts->stamp,
                        .maxBodyBytes = facts->maxBodyBytes,
                        .sources = {},
                        .missing = {}};
    for (const MemberSnapshot& member : members->members) {
        const bool isChanging = member.state == MemberState::Pending || member.state == MemberState::Leaving;
        if (hasLeftRing(member) || (member.tokens == 0 && !isChanging))
            continue;
        QUrl url = member.name == facts->node ? entry : member.url();
        url.setScheme(entry.scheme());
        if (url.host() == "0.0.0.0"_L1 || url.host() == "::"_L1)
            url.setHost(entry.host());
        survey.sources.push_back({member.name, url});
    }
    return survey;
}

// Moves the members that cannot be read from `sources` to `missing`.
Result<SourceSurvey> askSources(ClusterPort& port, SourceSurvey survey)
{
    const std::vector<SourceSurvey::Source> members = std::exchange(survey.sources, {});
    std::vector<AddressedRequest> requests;
    for (const SourceSurvey::Source& member : members)
        requests.push_back(surveyRequest(member.url, route::backup.data()));
    const std::vector<NodeResult> results = port.exchange(requests, surveyTimeout);
    for (size_t i = 0; i < members.size(); ++i) {
        const QString& name = members[i].name;
        const Result<SourceFacts> facts = sourceFactsFrom(results[i], name);
        if (!facts) {
            survey.missing.insert(name, facts.error().message);
        } else if (facts->node != name) {
            survey.missing.insert(name, u"%1 answers at the address of %2."_s.arg(facts->node, name));
        } else if (!facts->noSourceBecause.isEmpty() && !facts->isReadable) {
            survey.missing.insert(name, u"%1: %2"_s.arg(name, facts->noSourceBecause));
        } else if (facts->stamp != survey.stamp) {
            return failure(ErrorCode::Unavailable,
                           u"%1 sees another ring than the node that was asked first."_s.arg(name));
        } else {
            survey.sources.push_back(members[i]);
            if (!facts->noSourceBecause.isEmpty())
                survey.incomplete.insert(name, u"%1: %2"_s.arg(name, facts->noSourceBecause));
            survey.strictVersion = std::max(survey.strictVersion, facts->strictVersion);
            survey.maxBodyBytes = std::min<qsizetype>(survey.maxBodyBytes, facts->maxBodyBytes);
        }
    }
    if (survey.sources.empty())
        return failure(ErrorCode::Unavailable,
                       u"No member can be read. %1"_s.arg(survey.missing.values().join(u' ')).trimmed());
    return survey;
}

} // namespace

QMap<QString, QString> SourceSurvey::unreliable(QMap<QString, QString> more) const
{
    more.insert(missing);
    more.insert(incomplete);
    return more;
}

// A write of a strict key waits only for a majority, whatever W is.
int SourceSurvey::copiesOfWrite() const
{
    const int holders = std::min(members.replicas, static_cast<int>(std::ssize(sources) + missing.size()));
    return std::min(members.writeQuorum, members.strict.isEmpty() ? holders : majorityOf(size_t(holders)));
}

Result<SourceSurvey> surveyCluster(ClusterPort& port, const QList<QUrl>& nodes)
{
    Result<SourceSurvey> survey = failure(ErrorCode::Malformed, u"There is no node to ask."_s);
    for (const QUrl& entry : nodes) {
        survey = askEntry(port, entry);
        if (survey)
            return askSources(port, std::move(*survey));
    }
    return survey;
}

Result<QByteArray> askAnySource(ClusterPort& port, const SourceSurvey& target, const NodeRequest& request)
{
    constexpr std::chrono::seconds timeout{30};
    Result<QByteArray> body;
    for (const SourceSurvey::Source& node : target.sources) {
        body = answeredBody(port.exchange({{node.url, request}}, timeout)[0], node.name);
        if (body || port.isInterrupted())
            break;
    }
    return body;
}

} // namespace ringmaster
