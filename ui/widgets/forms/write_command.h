// SPDX-License-Identifier: GPL-3.0-or-later
// The command of ringctl that makes the write of the Write form.
#pragma once

#include "ui/session/key_value_port.h"
#include "ui/widgets/forms/value_edit.h"

#include <QStringList>

namespace ringmaster {

class ClusterSource;

// value: stands for the order's bytes, and says where they come from. options: further options of "put".
QString writeCommand(const WriteOrder& order, const ValueEdit::Content& value, const QStringList& options,
                     ClusterSource& source);

} // namespace ringmaster
