// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/changes/plan_job.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

Result<std::optional<JobRequest>> jobOfPlan(const QList<RingOrder>& orders)
{
    using Kind = ChangeWish::Kind;
    const auto needsJob = [](const RingOrder& order) {
        return order.startsNode || !departingMemberOf(order).isEmpty();
    };
    const auto addsNode = [](const RingOrder& order) {
        return order.kind == Kind::Join && order.startsNode && order.tokens.isEmpty();
    };
    if (std::ranges::none_of(orders, needsJob))
        return std::nullopt;
    if (std::ranges::all_of(orders, addsNode))
        return JobRequest{.kind = JobKind::Add};
    const RingOrder& order = orders.first();
    if (orders.size() == 1 && order.kind != Kind::Join)
        return JobRequest{.kind = order.kind == Kind::Replace ? JobKind::Replace : JobKind::Retire,
                          .nodes = {departingMemberOf(order)}};
    return failure(ErrorCode::Conflict,
                   QCoreApplication::translate("PlanJob",
                                               "On servers, one plan either adds nodes, or retires or "
                                               "replaces one node. Tokens can be moved afterwards."));
}

} // namespace ringmaster
