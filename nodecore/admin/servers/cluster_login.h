// SPDX-License-Identifier: GPL-3.0-or-later
// The keys in the folder of a cluster on servers. DIR/pki is a folder of "ringctl pki". The authority's key
// never reaches a server.
#pragma once

#include "nodecore/io/httpclient/credentials.h"

namespace ringmaster {

QString pkiFolderIn(const QString& folder);
// With which this machine signs in as an administrator: root's certificate, or that of a node if the cluster
// was adopted without its authority.
CredentialFiles loginFilesIn(const QString& folder);
// The file with the certificate and key of that node.
QString borrowedLoginIn(const QString& folder);
// False: this machine can neither add nor retire nodes, nor renew certificates.
bool holdsAuthority(const QString& folder);
bool isAuthoritySaved(const QString& folder);
// Copies the authority into a new or empty folder, for JobRequest::authority.
[[nodiscard]] Result<void> saveAuthority(const QString& folder, const QString& target);

} // namespace ringmaster
