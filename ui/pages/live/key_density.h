// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys in equal parts of the ring every few seconds, while it is on. GUI thread.
#pragma once

#include "ui/session/session.h"

namespace ringmaster {

class KeyDensity : public QObject {
    Q_OBJECT
public:
    // session: must outlive this object.
    explicit KeyDensity(Session& session);

    void setOn(bool isOn);

Q_SIGNALS:
    // See RingPicture::density; empty when it is switched off.
    void counted(const QList<double>& density);

private:
    void ask();
    void take(const MemberAnswers<QList<qint64>>& answers);

    Session& m_session;
    QTimer m_next;
    std::unique_ptr<QObject> m_asking; // deleting it drops the answers
};

} // namespace ringmaster
