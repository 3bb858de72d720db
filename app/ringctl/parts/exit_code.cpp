// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/exit_code.h"

#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/servers/cluster_record.h"

#include <QDir>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr auto refusedOption = "option_refused"_L1;

} // namespace

ClientError inOptions(ClientError error)
{
    if (error.word == ErrorWord::Conflict)
        error.message.replace(u"with overwrite=true"_s,
                              u"with \"ringctl put --replace\" or \"ringctl delete\""_s);
    if (error.word != ErrorWord::Malformed)
        return error;
    for (const auto& [parameter, option] : {std::pair{u"The parameter \"r\""_s, u"--quorum"_s},
                                            {u"The parameter \"w\""_s, u"--quorum"_s},
                                            {u"The parameter \"timeout_ms\""_s, u"--timeout"_s},
                                            {u"The parameter \"limit\""_s, u"--limit"_s},
                                            {u"The parameter \"prefix\""_s, u"--prefix"_s},
                                            {u"The parameter \"cursor\""_s, u"--cursor"_s},
                                            {u"X-Ring-Context"_s, u"--context"_s}}) {
        if (!error.message.contains(parameter))
            continue;
        error.message.replace(parameter, option);
        error.word = ApiWord<ErrorWord>(refusedOption);
        break;
    }
    return error;
}

ExitCode exitCodeFor(const ClientError& error)
{
    if (error.tls != TlsProblem::None)
        return ExitCode::Untrusted;
    if (error.status == 0)
        return ExitCode::NoAnswer;
    if (error.word == ErrorWord::Unauthenticated)
        return ExitCode::Unauthenticated;
    if (error.word == ErrorWord::Forbidden)
        return ExitCode::Forbidden;
    if (error.word.text() == refusedOption)
        return ExitCode::Usage;
    if (error.word == ErrorWord::Absent)
        return ExitCode::Absent;
    if (error.word == ErrorWord::QuorumNotMet || error.word == ErrorWord::DeadlinePassed)
        return ExitCode::Quorum;
    const bool isConflict = error.word == ErrorWord::Conflict || error.word == ErrorWord::PreconditionFailed;
    return isConflict ? ExitCode::Conflict : ExitCode::Failed;
}

QString adviceFor(const ClientError& error)
{
    switch (error.tls) {
    case TlsProblem::UnknownAuthority:
        return u"Give the certificate of the cluster's authority, ca.crt, with --ca or RINGCTL_CA."_s;
    case TlsProblem::NodeCertificate:
        return u"Use an address that the certificate names, or give the node a valid one: see \"ringctl pki --help\"."_s;
    case TlsProblem::ClientCertificate:
        return u"Use a certificate from \"ringctl pki issue DIR --user NAME\" of this cluster's authority."_s;
    case TlsProblem::NodeWithoutTls:
    case TlsProblem::NodeNeedsTls:
        return u"Correct the address in --url or RINGCTL_URL."_s;
    case TlsProblem::None:
        break;
    }
    if (error.word == ErrorWord::Unauthenticated)
        return u"Sign in with --user NAME, with --cert FILE, or with a token in RINGCTL_TOKEN."_s;
    if (error.status == 0)
        return adviceToStart() + hintOfClustersOnServers();
    return {};
}

QString adviceToStart()
{
    return u"Start a cluster with \"ringctl cluster start\", or give its address with --url or RINGCTL_URL."_s;
}

QString hintOfClustersOnServers()
{
    QStringList names = QDir(serversFolder()).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    names.removeIf([](const QString& name) { return !ClusterRecord::isIn(defaultRecordFolder(name)); });
    return names.isEmpty() ? QString()
                           : u" For a cluster on servers, add --dir %1."_s.arg(names.join(u" or --dir "_s));
}

ExitCode exitCodeFor(const Error& error)
{
    switch (error.code) {
    case ErrorCode::Malformed:
    case ErrorCode::TooLarge:
        return ExitCode::Usage;
    case ErrorCode::Conflict:
    case ErrorCode::Foreign:
    case ErrorCode::Newer:
        return ExitCode::Conflict;
    default:
        return ExitCode::Failed;
    }
}

} // namespace ringmaster::ctl
