// SPDX-License-Identifier: GPL-3.0-or-later
// Asks all members for the first keys of an interval, and answers such questions of others.
//
// A round ends when its NameTally suffices. While a member is away, a key may exist only as a hint on any
// node, so the round then waits for every reachable member. Like a read, it begins anew when the ring
// changes. It also asks again for a moment if members have refused, as they do until they learn of a change.
#pragma once

#include "nodecore/engine/index/index_builder.h"
#include "nodecore/engine/index/name_tally.h"
#include "nodecore/engine/index/row_copies.h"
#include "nodecore/engine/request/operation.h"

#include <functional>
#include <map>
#include <vector>

namespace ringmaster {

class NameRounds {
public:
    struct Answer {
        Candidates found = {};
        RowCopies copies = {};
    };
    struct Question {
        KeyInterval keys; // not empty
        KeyOrder order = KeyOrder::Ascending;
        int limit = 1; // at most wire::maxNames
        RequestOptions options;
        OperationTime time;
        std::function<void(RequestResult<Answer>)> done; // called once, perhaps before ask() returns
    };

    NameRounds(const IndexPorts& ports, IndexBuilder& builder)
        : m_ports(ports)
        , m_builder(builder)
    {}

    void ask(Question question);

    void handle(NodeId from, const wire::NamesRequest& request);
    void handle(NodeId from, wire::NamesReply reply);
    void linkLost(NodeId node);
    void ringChanged();

private:
    struct Round {
        Question question;
        wire::NamesRequest request;
        TimerId deadline;
        NameTally tally = {};
        Answer answer = {};
    };
    enum class Wait : quint8 { GoesOn, IsOver };

    std::vector<NameQuorum> quorumsOf(const Question& question) const;
    void askMembers(Round& round);
    void askSelf(const wire::NamesRequest& request);
    void conclude(wire::RequestId id, Wait wait);
    void retryOrFail(Question question, QuorumReport report, Wait wait);
    Round take(wire::RequestId id);
    std::vector<wire::RequestId> running() const;

    const IndexPorts& m_ports;
    IndexBuilder& m_builder;
    Preloader m_preloader{m_ports.store};
    std::map<wire::RequestId, Round> m_rounds;
};

} // namespace ringmaster
