// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/access/credential_options.h"

#include "app/ringctl/access/password_prompt.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/io/httpclient/keyring.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString optionOrVariable(const Invocation& in, const QString& option, const char* variable)
{
    return in.isSet(option) ? in.value(option) : qEnvironmentVariable(variable);
}

// A command such as watch outlives its certificate. While the files do not fit together, as in the middle of
// a renewal, the previous credentials stay.
void reloadWhenChanged(const CredentialFiles& files, const QByteArray& authorization)
{
    const auto changeTimes = [files] {
        return std::pair(QFileInfo(files.authority).metadataChangeTime(),
                         QFileInfo(files.certificate).metadataChangeTime());
    };
    auto* timer = new QTimer(QCoreApplication::instance());
    timer->callOnTimeout([=, loaded = changeTimes()]() mutable {
        if (const auto times = changeTimes();
            times != loaded && Credentials::load(files, authorization).transform(keyring::setDefault))
            loaded = times;
    });
    timer->start(std::chrono::seconds(1));
}

Result<QByteArray> passwordAuthorization(const QString& user, PasswordPrompt prompt)
{
    if (!qEnvironmentVariableIsEmpty("RINGCTL_PASSWORD"))
        return basicAuthorization(user, qEnvironmentVariable("RINGCTL_PASSWORD"));
    if (prompt == PasswordPrompt::Never)
        return QByteArray();
    return askPassword(u"Password of %1: "_s.arg(user),
                       u"Set RINGCTL_PASSWORD, or use a token in RINGCTL_TOKEN."_s)
        .and_then([&](const QString& password) { return basicAuthorization(user, password); });
}

// Only one proof is sent. The command line wins over the environment, and a token over a certificate there.
Result<SharedCredentials> credentialsOf(const Invocation& in, PasswordPrompt prompt)
{
    CredentialFiles files;
    // The files of --dir take the place of those in the environment, which may be another cluster's.
    const CredentialFiles kept = in.shell ? loginFilesIn(in.folder) : CredentialFiles();
    files.authority = in.shell && !in.isSet(u"ca"_s) ? kept.authority : authorityFile(in);
    const auto withFiles = [&files](const QByteArray& authorization) {
        reloadWhenChanged(files, authorization);
        return Credentials::load(files, authorization);
    };
    if (in.isSet(u"user"_s)) {
        if (in.isSet(u"cert"_s))
            return failure(ErrorCode::Malformed, u"Give either --user or --cert."_s);
        // Report a wrong --ca or name before the user has typed a password for nothing.
        if (const auto checked = basicAuthorization(in.value(u"user"_s), {}).and_then([&](const QByteArray&) {
                return Credentials::load(files);
            });
            !checked)
            return checked;
        return passwordAuthorization(in.value(u"user"_s), prompt).and_then(withFiles);
    }
    if (qEnvironmentVariableIsSet("RINGCTL_TOKEN") && !in.isSet(u"cert"_s)) {
        const QString token = qEnvironmentVariable("RINGCTL_TOKEN").trimmed();
        // A failed $(ringctl token create) leaves it empty, and RINGCTL_CERT may have more rights.
        if (token.isEmpty())
            return failure(ErrorCode::Malformed,
                           u"RINGCTL_TOKEN is set, but empty. Put a token into it, or unset it."_s);
        return bearerAuthorization(token).and_then(withFiles);
    }
    if (in.shell && !in.isSet(u"cert"_s) && !in.isSet(u"key"_s)) {
        files.certificate = kept.certificate;
        files.key = kept.key;
        return withFiles({});
    }
    files.certificate = optionOrVariable(in, u"cert"_s, "RINGCTL_CERT");
    // RINGCTL_KEY belongs to RINGCTL_CERT, not to another certificate on the command line.
    if (in.isSet(u"key"_s) || !in.isSet(u"cert"_s))
        files.key = optionOrVariable(in, u"key"_s, "RINGCTL_KEY");
    if (files.certificate.isEmpty() && in.isSet(u"key"_s))
        return failure(ErrorCode::Malformed,
                       u"--key is the private key of a certificate; give that with --cert."_s);
    return withFiles({});
}

} // namespace

QList<QCommandLineOption> credentialOptions()
{
    return {
        {u"ca"_s,
         u"Certificate of the authority of a closed cluster; an address without a scheme is then https. "
         "Default: $RINGCTL_CA, or the system's authorities."_s,
         u"FILE"_s},
        {u"cert"_s,
         u"Sign in with this certificate. Default: the access token in $RINGCTL_TOKEN, or $RINGCTL_CERT."_s,
         u"FILE"_s},
        {u"key"_s, u"Private key of the certificate. Default: $RINGCTL_KEY, or the .key file beside it."_s,
         u"FILE"_s},
        {u"user"_s, u"Sign in as this user, with $RINGCTL_PASSWORD or a password that ringctl asks for."_s,
         u"NAME"_s}};
}

QString authorityFile(const Invocation& in)
{
    return optionOrVariable(in, u"ca"_s, "RINGCTL_CA");
}

bool namesAuthority(const Invocation& in)
{
    return !authorityFile(in).isEmpty();
}

Result<void> useCredentials(const Invocation& in, PasswordPrompt prompt)
{
    if (usesTls(in.nodes.value(0)))
        return credentialsOf(in, prompt).transform(keyring::setDefault);
    for (const QCommandLineOption& option : credentialOptions()) {
        if (in.isSet(option.names().first()))
            return failure(ErrorCode::Malformed,
                           u"--%1 needs an https:// address in --url. Nothing was sent to %2, which is not "
                           "encrypted."_s.arg(option.names().first(), in.nodes.value(0).toString()));
    }
    return {};
}

} // namespace ringmaster::ctl
