// SPDX-License-Identifier: GPL-3.0-or-later
// How ringctl learns whom to trust and who the user is: --ca, --cert, --key, --user and their environment.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

QList<QCommandLineOption> credentialOptions();

// Returns the file of --ca or RINGCTL_CA; empty if there is none.
QString authorityFile(const Invocation& in);
// Returns true if the user has named an authority, so that an address without a scheme means https.
bool namesAuthority(const Invocation& in);

enum class PasswordPrompt { Allowed, Never };

// Makes the credentials those of every connection of this process. Does nothing unless in.nodes are https.
// Fails with Malformed if a file cannot be used, or if the options contradict each other or the address.
[[nodiscard]] Result<void> useCredentials(const Invocation& in, PasswordPrompt prompt);

} // namespace ringmaster::ctl
