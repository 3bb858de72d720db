// SPDX-License-Identifier: GPL-3.0-or-later
// Asks every member that may hold data the same question again and again, and keeps the latest answers. Also
// asks members that the others cannot reach, because the window may still reach them. GUI thread.
#pragma once

#include "ui/session/session.h"

#include <QTimer>

#include <map>

namespace ringmaster {

template <class Answer>
class MemberPoll {
public:
    using Ask = std::function<void(NodeClient& member, QObject* context, ClientCallback<Answer> done)>;

    // session must outlive the poll. changed: called once for answers that arrive together.
    MemberPoll(Session& session, const std::function<void()>& changed)
        : m_session(session)
    {
        m_report.setSingleShot(true);
        m_report.setInterval(reportDelay);
        QObject::connect(&m_report, &QTimer::timeout, &m_report, changed);
        QObject::connect(&m_next, &QTimer::timeout, &m_next, [this] { askAll(); });
    }

    // Drops all answers. A large cluster is asked less often than `interval`.
    void start(std::chrono::milliseconds interval, Ask ask)
    {
        stop();
        m_ask = std::move(ask);
        m_context = std::make_unique<QObject>();
        const std::chrono::milliseconds least = m_session.facts().snapshot.members.size() * timePerMember;
        m_next.start(std::max(interval, least));
        askAll();
    }

    void stop()
    {
        m_next.stop();
        m_context.reset();
        m_answers.clear();
        m_roundsWaited.clear();
        m_isSettled = false;
    }

    // By member. Lacks members whose last call has failed or is overdue.
    const std::map<QString, Answer>& answers() const { return m_answers; }
    // False until every member has answered, has failed or is overdue for the first time.
    bool isSettled() const { return m_isSettled; }

private:
    static constexpr std::chrono::milliseconds reportDelay{30};
    static constexpr std::chrono::milliseconds timePerMember{40};
    static constexpr int overdueRounds = 2;

    void askAll()
    {
        QStringList names;
        for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
            if (!hasLeftRing(member) || member.mayGiveBack)
                names.append(member.name);
        }
        std::erase_if(m_answers, [&](const auto& answer) { return !names.contains(answer.first); });
        for (const QString& name : std::as_const(names)) {
            const auto [waited, isNew] = m_roundsWaited.try_emplace(name, 0);
            if (isNew)
                m_ask(m_session.source().clientOf(name), m_context.get(),
                      [this, name](ClientResult<Answer> answer) { take(name, std::move(answer)); });
            else if (++waited->second == overdueRounds)
                giveUpOn(name);
        }
    }

    void giveUpOn(const QString& name)
    {
        m_answers.erase(name);
        m_isSettled = true;
        report();
    }

    void take(const QString& name, ClientResult<Answer> answer)
    {
        m_roundsWaited.erase(name);
        if (answer)
            m_answers.insert_or_assign(name, std::move(*answer));
        else
            m_answers.erase(name);
        m_isSettled = m_isSettled || m_roundsWaited.empty();
        report();
    }

    void report()
    {
        if (!m_report.isActive())
            m_report.start();
    }

    Session& m_session;
    Ask m_ask;
    std::map<QString, Answer> m_answers;
    std::map<QString, int> m_roundsWaited; // for each call that is under way
    bool m_isSettled = false;
    QTimer m_next;
    QTimer m_report;
    std::unique_ptr<QObject> m_context; // of all calls; deleting it cancels them
};

} // namespace ringmaster
