// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a family tree from top to bottom: a card for each version, and an arrow to the version that has
// replaced it.
#pragma once

#include "ui/widgets/slides/board.h"
#include "ui/widgets/slides/slide_cards.h"

namespace ringmaster {

// The card is wider than `width` only if one clock is.
TextCard familyCard(const FamilyTree& family, double width, const SlideCards& cards);

} // namespace ringmaster
