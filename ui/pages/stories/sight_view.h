// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of a story: what each node holds of its key, the hints, which links are cut, and the latest
// request.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/session/node_hues.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class SightGeometry;

class SightView : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the view.
    SightView(const Theme& theme, QWidget* parent);

    // A sight without nodes shows a sentence that says what will be seen.
    void setSight(const scenario::Sight& sight, const NodeHues& hues);
    const scenario::Sight& sight() const { return m_sight; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static QStringList notesOn(const scenario::NodeSight& node);
    QString valueWords(const scenario::VersionSight& version) const;
    QString emptyWords(const scenario::NodeSight& node) const;
    void paintLink(QPainter& painter, const SightGeometry& places, int left, int right) const;
    void paintCard(QPainter& painter, const QRectF& card, const scenario::NodeSight& node) const;
    void paintVersion(QPainter& painter, const QRect& box, const scenario::VersionSight& version) const;
    void paintCaption(QPainter& painter, const SightGeometry& places) const;

    const Theme& m_theme;
    scenario::Sight m_sight;
    NodeHues m_hues;
};

} // namespace ringmaster
