// SPDX-License-Identifier: GPL-3.0-or-later
// Turns a recording into the bytes of its file.
#pragma once

#include "nodecore/lab/recording/recording.h"

#include <QByteArray>

namespace ringmaster::recording {

// Cuts texts and lists to the limits in recording.h. If the events exceed the limits of a file, the file ends
// with the last event that fits, and counts as cut short. REQUIRES: the events ascend by time.
QByteArray fileOf(const Recording& recording);

} // namespace ringmaster::recording
