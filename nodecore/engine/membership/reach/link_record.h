// SPDX-License-Identifier: GPL-3.0-or-later
// Measures this node's link with one peer: the last round trip time and the last problem. The caller passes
// the time in.
#pragma once

#include "nodecore/base/types.h"

#include <QString>

#include <optional>

namespace ringmaster {

class LinkRecord {
public:
    struct RoundTrip {
        Duration took{0};
        MonoTime at;
        quint64 number = 0; // number of measurements, including this one
    };
    struct Problem {
        QString text; // for example "Connection refused"
        MonoTime at;
    };

    // A question was sent over the link. Only one question is measured at a time.
    void asked(quint32 question, MonoTime now);
    // The answer to a question arrived. Links keep the order of messages, so the answer to a later question
    // shows that the measured one was lost. Returns the round trip time, if the question was the measured
    // one.
    std::optional<Duration> answered(quint32 question, MonoTime now);
    void failed(const QString& why, MonoTime now) { m_problem = {why, now}; }

    // Returns true if another question would give new information. Limits the questions to a peer to 50 per
    // second, however often this is called.
    bool isWorthAsking(MonoTime now) const;
    // The last measured round trip.
    const std::optional<RoundTrip>& roundTrip() const { return m_roundTrip; }
    // The last problem since the first answer, or since the start if no answer has arrived.
    const std::optional<Problem>& problem() const { return m_problem; }

private:
    struct Question {
        quint32 number;
        MonoTime askedAt;
    };
    std::optional<Question> m_underWay; // the question that is being measured
    std::optional<MonoTime> m_lastAsked;
    std::optional<RoundTrip> m_roundTrip;
    std::optional<Problem> m_problem;
};

} // namespace ringmaster
