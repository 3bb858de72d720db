// SPDX-License-Identifier: GPL-3.0-or-later
// Describes the faults that are injected into a node.
#pragma once

#include <QJsonObject>

namespace ringmaster {

// faults: an answer of /api/v1/faults. Returns "messages to n1 are lost; disk full"; empty if there is no
// fault.
QString faultsText(const QJsonObject& faults);

} // namespace ringmaster
