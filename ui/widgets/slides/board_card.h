// SPDX-License-Identifier: GPL-3.0-or-later
// Sets a slide's board in type, and tells it to screen readers.
#pragma once

#include "ui/widgets/slides/board.h"
#include "ui/widgets/slides/slide_cards.h"

namespace ringmaster {

// Returns a card of this size, in the largest type in which the board fits.
TextCard boardCard(const SlideBoard& board, QSizeF size, const Theme& theme);

QString boardWords(const SlideBoard& board);

} // namespace ringmaster
