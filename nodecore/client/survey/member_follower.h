// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the report of one member up to date. Listens to the member's events, and polls it while none arrive.
// Lives on one thread.
#pragma once

#include "nodecore/client/event_stream.h"
#include "nodecore/client/survey/member_report.h"
#include "nodecore/io/httpclient/node_pool.h"

#include <functional>
#include <memory>

namespace ringmaster {

class MemberFollower : public QObject {
    Q_OBJECT
public:
    // A member that has sent nothing for so long does not count as answering.
    static constexpr SurveyTime silentAfter{2500};

    using Now = std::function<SurveyTime()>;
    // Returns false for the answer of another node at the member's address.
    using IsMember = std::function<bool(const ClusterSnapshot& view)>;

    MemberFollower(QString name, QUrl url, Now now, IsMember isMember);

    const MemberReport& report() const { return m_report; }
    const QUrl& url() const { return m_url; }
    void setUrl(const QUrl& url);
    // True if the last answer at url() came from another node than the member.
    bool hasFoundStranger() const { return m_hasFoundStranger; }
    // True after the first poll has ended.
    bool hasTried() const { return m_hasTried; }

    // Call this several times a second. isUrgent: the owner needs to know whether the member still answers.
    void turn(bool isUrgent);
    void poll();
    // Takes an answer that the owner has got from url().
    void takeView(const ClusterSnapshot& view);
    // Drops the report, and all answers that are under way.
    void forget();

Q_SIGNALS:
    void viewChanged(); // also when the member begins or ceases to answer
    void figuresChanged();
    void eventReceived(const QJsonObject& event); // has the field "node"

private:
    SurveyTime pollInterval(bool isUrgent) const;
    void takeMembers(const NodeResult& result, bool isOvertaken);
    void pollStats();
    void takeEvent(QJsonObject event);
    void noteHeard();

    QString m_name;
    QUrl m_url;
    Now m_now;
    IsMember m_isMember;
    MemberReport m_report;
    std::unique_ptr<NodePool> m_pool;
    EventStream m_stream;
    SurveyTime m_polledAt = longAgo;
    quint64 m_viewEvents = 0;
    bool m_isPolling = false;
    bool m_isPollDue = false; // as soon as the running one has ended
    bool m_hasTried = false;
    bool m_hasFoundStranger = false;
    bool m_isRefused = false; // the last answer was an error, or that of another node
};

} // namespace ringmaster
