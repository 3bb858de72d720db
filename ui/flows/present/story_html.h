// SPDX-License-Identifier: GPL-3.0-or-later
// A story as one HTML page that needs no other file and no network. resources/present has its frame.
//
// Each slide is painted twice, for a wide and for an upright screen. The page holds each distinct SVG element
// once, and a slide lists the numbers of its elements.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/slides/slide.h"

#include <QByteArray>

#include <optional>

namespace ringmaster {

inline constexpr qsizetype mostHtmlBytes = 2'000'000;

// note: a sentence that the page shows below the slides; may be empty. Returns nothing if the page would have
// more than mostBytes. REQUIRES: there is a slide.
std::optional<QByteArray> storyHtml(const QList<Slide>& slides, const Theme& theme, const QString& note,
                                    qsizetype mostBytes);

} // namespace ringmaster
