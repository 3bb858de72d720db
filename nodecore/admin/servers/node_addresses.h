// SPDX-License-Identifier: GPL-3.0-or-later
// Decides at which of its server's addresses a node listens.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster {

// False only if the server has told its addresses, and this one is not among them.
bool mayHaveAddress(const ServerStatus& server, const QString& address);
// True if the server answers, and no longer has an address of the node. The job Start then moves the node.
bool hasLostAddress(const NodeRecord& node, const ServerStatus& server);
// Returns the server's address in the network of the lost one; empty if it has none.
QString successorOfAddress(const QString& lost, const ServerStatus& server);
bool isPublicAddress(const QString& address);
// True if the process was started with other addresses than the record has.
bool listensElsewhere(const NodeRecord& node, const ProcessStatus& process);

bool isHostName(const QString& text); // and not a numeric address
// typed: an address, or a DNS name, whose lookup blocks. Returns an empty string if a name leads to none of
// the server's own addresses, as behind NAT.
QString numericAddressOf(const QString& typed, const ServerStatus& server);

} // namespace ringmaster
