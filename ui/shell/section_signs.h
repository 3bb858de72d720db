// SPDX-License-Identifier: GPL-3.0-or-later
// The names and icons of the window's sections.
#pragma once

#include "ui/pages/page.h"

class QPainter;

namespace ringmaster {

QString sectionId(PageSection section); // for object names: "cluster"
QString sectionName(PageSection section);
// Draws the icon in lines of one colour. box: square.
void drawSectionSign(QPainter& painter, const QRectF& box, PageSection section, const QColor& colour);

} // namespace ringmaster
