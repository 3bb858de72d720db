// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes that this process reaches through a tunnel, such as a port that ssh forwards.
//
// Every new connection to a node looks here first, so code that asks nodes goes on using their own addresses.
// The node's certificate is still verified against the node's own address. Thread-safe.
#pragma once

#include <QUrl>

#include <optional>

namespace ringmaster::tunnels {

// Tunnels begin at a port of this address.
inline constexpr QLatin1StringView entranceHost{"127.0.0.1"};

// A node may have several tunnels, of different owners. The newest is used.
void add(const QUrl& node, quint16 port);
void remove(const QUrl& node, quint16 port);

// Returns nothing if the node is reached directly.
std::optional<quint16> portFor(const QUrl& node);

} // namespace ringmaster::tunnels
