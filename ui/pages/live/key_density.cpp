// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/key_density.h"

namespace ringmaster {
namespace {

constexpr int densityParts = 256;
constexpr std::chrono::seconds countKeysEvery{10};

} // namespace

KeyDensity::KeyDensity(Session& session)
    : m_session(session)
{
    m_next.setInterval(countKeysEvery);
    connect(&m_next, &QTimer::timeout, this, &KeyDensity::ask);
}

void KeyDensity::setOn(bool isOn)
{
    if (isOn == m_next.isActive())
        return;
    if (isOn) {
        m_next.start();
        return ask();
    }
    m_next.stop();
    m_asking.reset();
    Q_EMIT counted({});
}

void KeyDensity::ask()
{
    m_asking = std::make_unique<QObject>();
    m_session.source().askReachable<QList<qint64>>(
        m_session.facts().snapshot.members, m_asking.get(),
        [](NodeClient& member, QObject* context, auto done) { member.density(densityParts, context, done); },
        std::bind_front(&KeyDensity::take, this));
}

// Each key counts once for each replica, which changes no share.
void KeyDensity::take(const MemberAnswers<QList<qint64>>& answers)
{
    QList<double> density(densityParts);
    for (const QList<qint64>& keys : successesOf(answers)) {
        for (qsizetype part = 0; part < qMin(keys.size(), density.size()); ++part)
            density[part] += static_cast<double>(keys.at(part));
    }
    const double most = std::max(1.0, std::ranges::max(density));
    for (double& share : density)
        share /= most;
    Q_EMIT counted(density);
}

} // namespace ringmaster
