// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/finding.h"

#include "nodecore/protocol/health/health_json.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

std::optional<FindingSeverity> ClusterHealth::severity() const
{
    if (findings.isEmpty())
        return std::nullopt;
    return std::ranges::max(findings, {}, &Finding::severity).severity;
}

bool ClusterHealth::keepsClientsOut() const
{
    return std::ranges::any_of(findings, [](const Finding& finding) {
        return finding.code == FindingCode::PortClosed && finding.severity == FindingSeverity::Critical;
    });
}

QJsonObject toJson(const Finding& finding)
{
    const Remedy& remedy = finding.remedy;
    return {{u"code"_s, finding.code.text()},
            {u"severity"_s, textOf(finding.severity)},
            {u"subjects"_s, QJsonArray::fromStringList(finding.subjects)},
            {u"since"_s, health_json::of(finding.since)},
            {u"title"_s, finding.title},
            {u"effect"_s, finding.effect},
            {u"planned"_s, finding.isPlanned},
            {u"remedy"_s, QJsonObject{{u"action"_s, remedy.action.text()},
                                      {u"targets"_s, QJsonArray::fromStringList(remedy.targets)},
                                      {u"advice"_s, remedy.advice},
                                      {u"loses_data"_s, remedy.losesData}}}};
}

QJsonObject toJson(const ClusterHealth& health)
{
    QJsonArray findings;
    for (const Finding& finding : health.findings)
        findings.append(toJson(finding));
    const FindingSeverity gravest = health.severity().value_or(FindingSeverity::Notice);
    return {{u"cluster"_s, health.cluster},
            {u"observer"_s, health.observer},
            {u"time"_s, health_json::of(health.time)},
            {u"status"_s, gravest == FindingSeverity::Notice ? u"ok"_s : textOf(gravest)},
            {u"verdict"_s, health.verdict},
            {u"findings"_s, findings},
            {u"in_order"_s, health.inOrder},
            {u"dismissed"_s, QJsonArray::fromStringList(health.dismissed)},
            {u"doubts_service"_s, health.doubtsService}};
}

std::optional<Finding> findingFrom(const QJsonObject& object)
{
    using namespace health_json;
    const QJsonValue remedy = object["remedy"_L1];
    // A severity of a later release is at least worth a look.
    const Finding finding{
        .code = ApiWord<FindingCode>(text(object["code"_L1])),
        .severity = valueOf<FindingSeverity>(text(object["severity"_L1])).value_or(FindingSeverity::Warning),
        .subjects = texts(object["subjects"_L1]),
        .since = health_json::time(object["since"_L1]),
        .title = text(object["title"_L1]),
        .effect = text(object["effect"_L1]),
        .remedy = {.action = ApiWord<RemedyAction>(text(remedy["action"_L1])),
                   .targets = texts(remedy["targets"_L1]),
                   .advice = text(remedy["advice"_L1]),
                   .losesData = remedy["loses_data"_L1].toBool()},
        .isPlanned = object["planned"_L1].toBool()};
    if (finding.code.isEmpty() || finding.title.isEmpty())
        return std::nullopt;
    return finding;
}

std::optional<ClusterHealth> healthFrom(const QJsonObject& object)
{
    using namespace health_json;
    ClusterHealth health{.cluster = text(object["cluster"_L1]),
                         .observer = text(object["observer"_L1]),
                         .time = health_json::time(object["time"_L1]),
                         .verdict = text(object["verdict"_L1]),
                         .findings = {},
                         .inOrder = text(object["in_order"_L1]),
                         .dismissed = texts(object["dismissed"_L1]),
                         .doubtsService = object["doubts_service"_L1].toBool()};
    const QJsonValue findings = object["findings"_L1];
    if (!health.time.isValid() || !findings.isArray() || findings.toArray().size() > mostItems)
        return std::nullopt;
    for (const auto& value : findings.toArray()) {
        const std::optional<Finding> finding = findingFrom(value.toObject());
        if (!finding)
            return std::nullopt;
        health.findings.append(*finding);
    }
    return health;
}

} // namespace ringmaster
