// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what the user can do on a page, for the command palette. It walks the widgets, so a page registers
// nothing and can forget nothing.
#pragma once

#include "ui/shell/command_palette.h"
#include "ui/shell/page_deck.h"

namespace ringmaster {

// Returns an entry for each action of the page and of its widgets, and for each button that is no mere
// choice. An entry opens the page first. refuse: called with the entry's text if the act is then not
// possible.
QList<PaletteEntry> pageCommands(PageDeck& deck, const PageDeck::Entry& entry,
                                 const std::function<void(const QString&)>& refuse);

} // namespace ringmaster
