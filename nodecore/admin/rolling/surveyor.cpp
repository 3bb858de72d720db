// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/surveyor.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/upgrade_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using SurveyAnswer = ClientResult<QJsonObject>;

// Returns the parsed answer. Without one the member counts as not answering.
template <class T>
std::optional<T> surveyed(MemberSurvey& member, const SurveyAnswer& answer,
                          Parsed<T> (*parse)(const QJsonObject&))
{
    Parsed<T> parsed = answer ? parse(*answer) : std::unexpected(answer.error().message);
    if (parsed)
        return std::move(*parsed);
    member.answers = false;
    member.problem = parsed.error();
    return std::nullopt;
}

} // namespace

struct Surveyor::Round {
    ClusterSurvey survey;
    std::function<void(const ClusterSurvey&)> done;
    int outstanding = 0;
    QStringList standby;
    // The view of the first member that answers.
    QUrl answeredBy;
    std::optional<ClusterSnapshot> members;
    std::optional<ClientRing> ring;
    std::optional<ClientProgress> progress;

    void takeMembers(const QString& name, const ClusterSnapshot& seen);
    void complete();
};

void Surveyor::Round::takeMembers(const QString& name, const ClusterSnapshot& seen)
{
    for (const MemberSnapshot& member : seen.members) {
        if (member.reachable)
            survey.members[name].reaches.append(member.name);
        if (member.name == name && member.state == MemberState::Standby)
            standby.append(name);
    }
}

void Surveyor::Round::complete()
{
    for (auto&& [name, member] : survey.members.asKeyValueRange())
        member.isWell = member.answers && (member.isWell || standby.contains(name));
    if (members && ring && progress) {
        survey.isRingChanging =
            progress->changing || !progress->members.isEmpty() || ring->digest != members->ringDigest;
        SnapshotBuilder builder;
        builder.setMembers(answeredBy, *members);
        builder.setRing(*ring);
        survey.snapshot = builder.snapshot();
    } else {
        survey.snapshot.problem = u"No member has reported the ring."_s;
    }
    done(survey);
}

Surveyor::Surveyor(const QList<MemberSnapshot>& members)
{
    follow(members);
}

void Surveyor::follow(const QList<MemberSnapshot>& members)
{
    const QStringList known = m_clients.names();
    for (const MemberSnapshot& member : members) {
        if (!hasLeftRing(member) && !known.contains(member.name))
            m_clients.setAddress(member.name, member.url());
    }
}

void Surveyor::survey(std::function<void(const ClusterSurvey&)> done)
{
    const auto round = std::make_shared<Round>();
    round->done = std::move(done);
    for (const QString& name : m_clients.names())
        askMember(round, name);
}

void Surveyor::askMember(const std::shared_ptr<Round>& round, const QString& name)
{
    round->survey.members[name].answers = true;
    ask(round, name, route::versions, [this, round, name](MemberSurvey& member, const SurveyAnswer& answer) {
        member.process = surveyed(member, answer, versionsFrom).value_or(ClusterVersions()).process;
        // Behind a tunnel, a member's address may lead to another node, which must not be restarted.
        if (const QString other = answer ? answer->value(field::node).toString() : name; other != name)
            member = {.problem = u"%1 answers at its address."_s.arg(other.left(maxNameLength)),
                      .process = {},
                      .reaches = {},
                      .hintsOwed = {}};
        // Only now, so that the answers of an old process cannot count for the new one.
        if (member.answers)
            askForState(round, name);
    });
}

void Surveyor::askForState(const std::shared_ptr<Round>& round, const QString& name)
{
    ask(round, name, route::health, [](MemberSurvey& member, const SurveyAnswer& answer) {
        member.isWell = answer.has_value();
        if (!answer)
            member.problem = answer.error().message;
    });
    ask(round, name, route::hints, [](MemberSurvey& member, const SurveyAnswer& answer) {
        const ClientHints hints = surveyed(member, answer, hintsFrom).value_or(ClientHints());
        for (const ClientHints::Owed& owed : hints.owed)
            member.hintsOwed.insert(owed.to, owed.hints);
    });
    ask(round, name, route::members, [this, round, name](MemberSurvey& member, const SurveyAnswer& answer) {
        const std::optional<ClusterSnapshot> seen = surveyed(member, answer, membersFrom);
        if (!seen)
            return;
        round->takeMembers(name, *seen);
        if (round->members || !seen->refusedByMembers.isEmpty())
            return;
        round->members = seen;
        round->answeredBy = clientOf(name).nodes().first();
        follow(withSchemeOf(round->answeredBy, *seen).members);
        askForRing(round, name);
    });
}

void Surveyor::askForRing(const std::shared_ptr<Round>& round, const QString& name)
{
    ask(round, name, route::ring, [round](MemberSurvey& member, const SurveyAnswer& answer) {
        round->ring = surveyed(member, answer, ringFrom);
    });
    ask(round, name, route::progress, [round](MemberSurvey& member, const SurveyAnswer& answer) {
        round->progress = surveyed(member, answer, progressFrom);
    });
}

void Surveyor::ask(const std::shared_ptr<Round>& round, const QString& name, const QString& path, Take take)
{
    ++round->outstanding;
    clientOf(name).json(path, this, [round, name, take = std::move(take)](const SurveyAnswer& answer) {
        take(round->survey.members[name], answer);
        if (--round->outstanding == 0)
            round->complete();
    });
}

} // namespace ringmaster
