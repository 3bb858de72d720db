// SPDX-License-Identifier: GPL-3.0-or-later
// Asks all members of a cluster in parallel for what a ClusterSurvey holds. Asynchronous, on one thread.
#pragma once

#include "nodecore/admin/rolling/cluster_survey.h"
#include "nodecore/client/member_calls.h"

namespace ringmaster {

class Surveyor : public QObject {
public:
    // members: those to ask first; members that appear in their answers are asked from the next survey on.
    explicit Surveyor(const QList<MemberSnapshot>& members);

    // Calls done from the event loop when all members have answered or failed, unless the surveyor is
    // destroyed first. REQUIRES: a member that has not left the ring.
    void survey(std::function<void(const ClusterSurvey&)> done);
    // REQUIRES: a survey has listed the member.
    NodeClient& clientOf(const QString& member) { return m_clients.of(member); }

private:
    struct Round;
    using Take = std::function<void(MemberSurvey&, const ClientResult<QJsonObject>&)>;

    void follow(const QList<MemberSnapshot>& members);
    void askMember(const std::shared_ptr<Round>& round, const QString& name);
    void askForState(const std::shared_ptr<Round>& round, const QString& name);
    void askForRing(const std::shared_ptr<Round>& round, const QString& name);
    void ask(const std::shared_ptr<Round>& round, const QString& name, const QString& path, Take take);

    MemberClients m_clients;
};

} // namespace ringmaster
