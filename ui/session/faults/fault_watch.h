// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the injected faults and the links of the members, and sends the requests that break and heal them.
//
// Asks each member once a second while it is on or knows of a fault, and less often if there are many.
// Otherwise it asks the members that have fault injection every few seconds, because other programs also
// inject faults. GUI thread.
#pragma once

#include "nodecore/client/faults/injection.h"
#include "ui/session/faults/fault_board.h"

#include <QObject>
#include <QTimer>

namespace ringmaster {

class Session;

class FaultWatch : public QObject {
    Q_OBJECT
public:
    // Larger clusters have too many links for a matrix; the first members are followed.
    static constexpr int mostMembers = 64;

    // session: must outlive the watch.
    FaultWatch(Session& session, QObject* parent);

    void setOn(bool on);
    // Names of the followed members, as in the session's facts.
    const QStringList& members() const { return m_members; }
    const FaultBoard& board() const { return m_board; }
    // The local nodes that are down because somebody has killed them. They are not on the board, and
    // healAll() leaves them down, so a window that closes starts no node.
    const QList<Fault>& kills() const { return m_kills; }
    Injection injection(const QString& member) const { return m_known.value(member).injection; }
    bool anyMemberHas(Injection injection) const;
    // Null if the member has not reported the link.
    const ClientLink* link(const QString& from, const QString& to) const;

    // Asks all members now. Calls done later: when the board has their answers, or after a few seconds.
    void refresh(const std::function<void()>& done);

    // Each request that fails is reported by failed().
    void send(const QList<FaultOrder>& orders);
    // Returns whether requests are under way, so that the board may soon change.
    bool isSending() const { return m_sending > 0; }
    // True if all members are followed, and take faults from this user.
    bool canSplit() const;
    // Cuts all links between these members and the others, in both directions.
    void split(const QStringList& side);
    // Heals all cut links, and leaves other faults.
    void healCuts();
    void heal(const Fault& fault);
    // Resumes paused nodes at once. The rest waits for the requests under way, because what they break is not
    // known yet.
    void healAll();
    bool isHealAllDue() const { return m_isHealAllDue; }

Q_SIGNALS:
    void changed();
    void failed(const QString& message);

private:
    struct Known {
        Injection injection = Injection::Unknown;
        QList<ClientLink> links;
        bool isReachable = false;
        bool isAsked = false;
        int orders = 0; // requests that were sent to change its faults
    };

    void takeFacts();
    void takeUser();
    bool isIdle() const { return !m_isOn && m_board.faults().isEmpty(); }
    std::chrono::milliseconds interval() const;
    void askAll();
    void ask(const QString& member);
    void askLinks(const QString& member);
    bool hasEnded(const QString& member) const;
    void takeAnswer(const QString& member, const ClientResult<QJsonObject>& answer);
    void takeReport(const QString& member, const QJsonObject& answer);
    void clearAll();
    void changeSoon();

    Session& m_session;
    bool m_isOn = false;
    QStringList m_members;
    QMap<QString, Known> m_known; // by member
    FaultBoard m_board;
    QList<Fault> m_kills;
    int m_sending = 0;
    bool m_isHealAllDue = false; // when m_sending is 0
    QTimer m_next;
    QTimer m_soon; // answers that arrive together are reported once
};

} // namespace ringmaster
