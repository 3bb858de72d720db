// SPDX-License-Identifier: GPL-3.0-or-later
// One write of the change feed, and its difference from what it has replaced. That comes from the key's
// history, or else from the list of changes; the caption says which.
#pragma once

#include "nodecore/client/watch/write_filter.h"
#include "ui/pages/page.h"

class QLabel;
class QPushButton;

namespace ringmaster {

class DiffView;
class ElidedLabel;

class ChangePane : public QWidget {
    Q_OBJECT
public:
    ChangePane(const PageContext& context, QWidget* parent);

    // earlier: the key's change before it in the list; may be null.
    void showWrite(const WatchedWrite& write, const WatchedWrite* earlier);

private:
    void takeHistories(const QList<ClientKeyHistory>& histories);
    void compareWith(const std::optional<QByteArray>& before, const QString& caption);

    const PageContext m_context;
    WatchedWrite m_write;
    PendingCall m_asking;
    ElidedLabel* m_title;
    QPushButton* m_open;
    QLabel* m_facts; // the content type and the expiry
    QLabel* m_caption;
    DiffView* m_difference;
};

} // namespace ringmaster
