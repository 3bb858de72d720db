// SPDX-License-Identifier: GPL-3.0-or-later
// index add, list and remove.
#pragma once

#include "app/ringctl/parts/command.h"

#include <QByteArrayList>

namespace ringmaster::ctl {

QList<Command> indexCommands();

QString indexedPrefixesLine(const QByteArrayList& prefixes);

} // namespace ringmaster::ctl
