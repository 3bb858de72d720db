// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a line of a log: time, the node's sign and name, a sign for warnings and errors, and the text with
// the searched words marked. An event has the sign of its health, and the font of sentences.
#pragma once

#include "ui/session/session.h"
#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringmaster {

class LogDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // session and theme: must outlive the delegate.
    LogDelegate(const Session& session, const Theme& theme, QObject* parent = nullptr)
        : QStyledItemDelegate(parent)
        , m_session(session)
        , m_theme(theme)
    {}
    // Repaint the view afterwards.
    void setMarked(const QString& text) { m_marked = text; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {200, 22}; }

private:
    void paintText(QPainter& painter, const QRect& box, const QString& text) const;

    const Session& m_session;
    const Theme& m_theme;
    QString m_marked;
};

} // namespace ringmaster
