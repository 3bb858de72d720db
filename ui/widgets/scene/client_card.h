// SPDX-License-Identifier: GPL-3.0-or-later
// The card of a client, and where it may stand: at the edge of the picture, on its node's side of a split.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/ring/label_room.h"
#include "ui/widgets/scene/cluster_scene.h"
#include "ui/widgets/scene/scene_geometry.h"

#include <QList>
#include <QRectF>
#include <QSizeF>

namespace ringmaster {

// Shows what the client holds, and as many of its latest answers as the format has lines for. foot: further
// height, for buttons.
TextCard clientCard(const ShownClient& client, const CardFormat& format, const Theme& theme, double foot = 0);
// Returns the lines that all it holds and its latest answer need.
qsizetype linesWanted(const ShownClient& client, double width, const Theme& theme);

// Returns spots, mostly along the inner edge of `area`, from which the way to the client's node crosses no
// tear. A client without a node prefers the left.
QList<LabelSpot> clientSpots(const ShownClient& client, QSizeF size, const QRectF& area,
                             const SceneGeometry& geometry);

} // namespace ringmaster
