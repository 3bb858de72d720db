// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a draft and its forecast up to date: asks the cluster's plan API after each edit, and again when the
// ring, the reachable members or the number of keys have changed. Changes nothing in the cluster. GUI thread.
#pragma once

#include "ui/flows/changes/plan_draft.h"
#include "ui/flows/changes/plan_forecast.h"
#include "ui/session/session.h"

namespace ringmaster {

class PlanEditor : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype mostUndos = 100;

    // session must outlive the editor.
    explicit PlanEditor(Session& session, QObject* parent = nullptr);

    // The editor follows the cluster only while it is active. Edits work at any time.
    void setActive(bool isActive);

    const PlanDraft& draft() const { return m_draft; }
    const PlanForecast& forecast() const { return m_forecast; }
    // False while forecast().plan belongs to an earlier draft or an earlier ring, or the cluster gave no
    // plan.
    bool isPlanned() const { return m_isPlanned; }
    // Returns why the draft cannot be committed, for people; empty if nothing is known against it.
    QString obstacle() const;
    // Returns the name of the node that addNode() would add; empty if the draft is full.
    QString nextJoiner() const;
    bool canUndo() const { return !m_earlier.isEmpty(); }

    void put(const RingOrder& order);
    void addNode();
    // Lets a member leave, or removes it if it is gone. If the draft adds the node or takes it off the ring,
    // drops that order instead.
    void toggle(const QString& node);
    void drop(const QString& node);
    // Gives a member or a joiner these tokens. tokens: ascending, at least one.
    void placeTokens(const QString& node, const QList<Slot>& tokens);
    void moveToken(const QString& node, Slot from, Slot to);
    void throwAway(); // can be undone
    void undo();
    // Empties the draft, and forgets the earlier ones.
    void reset();

Q_SIGNALS:
    void changed();
    void refused(const QString& why); // an edit has changed nothing

private:
    void edit(PlanDraft draft);
    void replan();
    void follow();
    void ask();
    void take(const ClientResult<ClientPlan>& answer);

    Session& m_session;
    bool m_isActive = false;
    PlanDraft m_draft;
    QList<PlanDraft> m_earlier;
    PlanForecast m_forecast;
    bool m_isPlanned = false;
    QString m_refusal;              // the cluster's
    bool m_isWorthRetrying = false; // no node answered, or the node was busy
    qint64 m_keysWhenAsked = 0;     // of all members
    // A node makes only a few plans at once, so at most one request is in flight.
    bool m_isAsking = false;
    bool m_isAnswerOutdated = false; // of the request in flight
};

} // namespace ringmaster
