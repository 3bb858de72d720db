// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/lab/followed_cluster.h"

#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/lab/check/continuity.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

ClientResult<std::unique_ptr<LiveSurvey>> followedCluster(const Invocation& in)
{
    if (const auto members = membersOf(in); !members)
        return std::unexpected(members.error());
    auto survey = std::make_unique<LiveSurvey>(in.nodes);
    const auto hasRing = [&survey] {
        return check::replicasIn(survey->snapshot()) > 0 && !survey->snapshot().tokens.isEmpty();
    };
    QEventLoop loop;
    QObject::connect(survey.get(), &LiveSurvey::changed, &loop, [&] {
        if (hasRing())
            loop.quit();
    });
    QTimer::singleShot(std::chrono::seconds(10), &loop, &QEventLoop::quit);
    survey->start();
    loop.exec();
    if (hasRing())
        return survey;
    ClientError error;
    error.word = ErrorWord::Unavailable;
    error.message = u"The cluster has no ring yet. Nothing was written."_s;
    return std::unexpected(error);
}

void noteLeftKeys(const QByteArray& prefix)
{
    note(u"ringctl: Some keys could not be removed. Remove them with \"ringctl delete --prefix %1\"."_s.arg(
        QString::fromLatin1(prefix)));
}

} // namespace ringmaster::ctl
