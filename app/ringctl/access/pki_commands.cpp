// SPDX-License-Identifier: GPL-3.0-or-later
// pki init, issue, renew, revoke, show: a cluster's certificate authority. These commands ask no node.
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/io/tls/pki_folder.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostDays = 36500;

using Entries = QList<PkiFolder::Entry>;

Result<int> daysOf(const Invocation& in, int byDefault)
{
    return in.isSet(u"days"_s) ? in.intValue(u"days"_s, 1, mostDays) : byDefault;
}

QStringList hostsOf(const Invocation& in)
{
    return typedList(in.options->values(u"host"_s).join(u','));
}

QJsonObject jsonOf(const PkiFolder::Entry& entry)
{
    const CertificateInfo& info = entry.certificate;
    return {{u"file"_s, entry.file},
            {u"kind"_s, nameOf(info.kind)},
            {u"name"_s, info.name},
            {u"issuer"_s, info.issuer},
            {u"hosts"_s, QJsonArray::fromStringList(info.hosts)},
            {u"valid_from"_s, info.validFrom.toSecsSinceEpoch()},
            {u"expires"_s, info.expires.toSecsSinceEpoch()},
            {u"sha256"_s, QString::fromLatin1(info.fingerprint.toHex())}};
}

QStringList rowOf(const PkiFolder::Entry& entry)
{
    const CertificateInfo& info = entry.certificate;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QString left = info.expires < now ? u"EXPIRED"_s : counted(now.daysTo(info.expires), u"day"_s);
    return {entry.file,
            nameOf(info.kind),
            shown(info.name.toUtf8()),
            info.expires.toString(u"yyyy-MM-dd"_s),
            left,
            shown(info.hosts.join(u", "_s).toUtf8())};
}

// advice: follows the table; not part of the JSON.
ExitCode report(const Invocation& in, const Entries& entries, const QString& advice = {})
{
    QJsonArray objects;
    QList<QStringList> rows;
    for (const PkiFolder::Entry& entry : entries) {
        objects.append(jsonOf(entry));
        rows.append(rowOf(entry));
    }
    if (in.json)
        printJson({{u"certificates"_s, objects}});
    else
        print(table({u"FILE"_s, u"KIND"_s, u"NAME"_s, u"EXPIRES"_s, u"LEFT"_s, u"HOSTS"_s}, rows, {4}) +
              (advice.isEmpty() ? QString() : u"\n\n"_s + advice));
    return ExitCode::Ok;
}

// No certificate outlives its authority, whatever --days says.
void warnIfCutShort(const PkiFolder& folder, const PkiFolder::Entry& entry)
{
    const auto authority = certificatesInFile(folder.certificateFile(u"ca"_s));
    if (authority && entry.certificate.expires >= authority->first().expires)
        note(
            u"ringctl: warning: %1 ends with its authority, on %2, and no renewal can extend it. Replace the "
            "authority before then; the manual's page Security has the steps."_s.arg(
                entry.file, certificateTimeText(authority->first().expires)));
}

ExitCode initAuthority(const Invocation& in)
{
    const PkiFolder folder(in.arguments[0]);
    const auto authority =
        daysOf(in, PkiFolder::authorityDays).and_then([&](int days) { return folder.createAuthority(days); });
    if (!authority)
        return fail(authority.error(), in.json);
    const auto root = folder.issue(CertificateKind::User, u"root"_s, {}, PkiFolder::certificateDays);
    if (!root)
        return fail(root.error(), in.json);
    return report(in, {*authority, *root},
                  u"Keep %1 and %2 secret: each gives full control of the cluster. No node needs them.\n"
                  "Next, for each node: ringctl pki issue %3 --node NAME --host HOST"_s.arg(
                      folder.keyFile(u"ca"_s), folder.keyFile(u"root"_s), in.arguments[0]));
}

ExitCode issueOne(const Invocation& in)
{
    const bool isNode = in.isSet(u"node"_s);
    if (isNode == in.isSet(u"user"_s))
        return fail(Error{ErrorCode::Malformed, u"Give either --node NAME or --user NAME."_s}, in.json);
    if (!isNode && in.isSet(u"host"_s))
        return fail(Error{ErrorCode::Malformed, u"Only nodes have hosts: leave --host out."_s}, in.json);
    const PkiFolder folder(in.arguments[0]);
    const QString name = in.value(isNode ? u"node"_s : u"user"_s);
    const auto issued = daysOf(in, PkiFolder::certificateDays).and_then([&](int days) {
        return folder.issue(isNode ? CertificateKind::Node : CertificateKind::User, name, hostsOf(in), days);
    });
    if (!issued)
        return fail(issued.error(), in.json);
    warnIfCutShort(folder, *issued);
    const QString use = isNode ? u"ringnode --name %1 --tls-cert %2 --tls-key %3 --tls-ca %4 ..."_s
                               : u"%1 connects with: ringctl --cert %2 --key %3 --ca %4 --url https://..."_s;
    return report(in, {*issued},
                  (isNode ? u"Start the node with: "_s : QString()) +
                      use.arg(name, issued->file, folder.keyFile(name), folder.certificateFile(u"ca"_s)));
}

ExitCode renewSome(const Invocation& in)
{
    const PkiFolder folder(in.arguments[0]);
    const bool isOne = in.arguments.size() > 1;
    const QStringList names = isOne ? in.arguments.mid(1) : folder.issuedNames();
    const auto days = daysOf(in, PkiFolder::certificateDays);
    if (!days)
        return fail(days.error(), in.json);
    if (!isOne && in.isSet(u"host"_s))
        return fail(Error{ErrorCode::Malformed, u"--host needs the NAME of one node."_s}, in.json);
    if (names.isEmpty())
        return fail(Error{ErrorCode::Malformed,
                          u"%1 holds no certificate of a node or user with its key."_s.arg(in.arguments[0])},
                    in.json);
    Entries renewed;
    for (const QString& name : names) {
        auto entry = folder.renew(name, hostsOf(in), *days);
        if (!entry && !renewed.isEmpty())
            entry.error().message +=
                u" Already renewed: %1."_s.arg(names.first(renewed.size()).join(u", "_s));
        if (!entry)
            return fail(entry.error(), in.json);
        warnIfCutShort(folder, *entry);
        renewed.append(*entry);
    }
    if (const QString cluster = QDir::cleanPath(QDir(in.arguments[0]).absoluteFilePath(u".."_s));
        !isOne && ClusterRecord::isIn(cluster) && QDir(pkiFolderIn(cluster)) == QDir(in.arguments[0])) {
        report(in, renewed);
        note(
            u"ringctl: No node's certificate was renewed, because this cluster keeps them on its servers. Run \"ringctl cluster renew %1\"."_s
                .arg(dirArgument(cluster)));
        return ExitCode::Failed;
    }
    return report(
        in, renewed,
        u"The keys are unchanged. Copy each node's certificate over its --tls-cert file; the node loads "
        "it within seconds, without a restart."_s);
}

ExitCode revokeOne(const Invocation& in)
{
    const PkiFolder folder(in.arguments[0]);
    const auto revoked = folder.revoke(in.arguments[1]);
    if (!revoked)
        return fail(revoked.error(), in.json);
    return report(
        in, {*revoked},
        u"The key still works until you copy %1 over the --tls-ca file of EVERY node. Each node "
        "loads it within seconds, and ends the key's connections."_s.arg(folder.certificateFile(u"ca"_s)));
}

ExitCode showCertificates(const Invocation& in)
{
    const QString path = in.arguments[0];
    QStringList files{path};
    if (QFileInfo(path).isDir()) {
        files.clear();
        for (const QString& name : QDir(path).entryList({u"*.crt"_s}, QDir::Files, QDir::Name))
            files.append(QDir(path).filePath(name));
    }
    if (files.isEmpty())
        return fail(Error{ErrorCode::Malformed, u"%1 holds no file named *.crt."_s.arg(path)}, in.json);
    Entries entries;
    for (const QString& file : files) {
        const auto certificates = certificatesInFile(file);
        if (!certificates)
            return fail(certificates.error(), in.json);
        for (const CertificateInfo& certificate : *certificates)
            entries.append({file, certificate});
    }
    return report(in, entries);
}

QCommandLineOption daysOption(const QString& what, int byDefault)
{
    return {u"days"_s, u"Days for which %1 is valid. Default: %2."_s.arg(what).arg(byDefault), u"DAYS"_s};
}

} // namespace

QList<Command> pkiCommands()
{
    const QCommandLineOption days = daysOption(u"the certificate"_s, PkiFolder::certificateDays);
    const QCommandLineOption hosts{
        u"host"_s, u"Names and addresses under which clients reach the node, separated by commas."_s,
        u"HOST,..."_s};
    return {
        {.name = u"pki init"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"Create a certificate authority for a cluster."_s,
         .help =
             u"Writes the authority (ca.crt, ca.key) and a certificate of the administrator root (root.crt, "
             "root.key) into DIR. Then make a certificate for each node with \"ringctl pki issue DIR --node "
             "n1 --host 10.0.0.1\", and start the node with --tls-cert n1.crt --tls-key n1.key --tls-ca "
             "ca.crt."_s,
         .options = {daysOption(u"the authority"_s, PkiFolder::authorityDays)},
         .run = initAuthority,
         .asksNodes = false},
        {.name = u"pki issue"_s,
         .arguments = u"DIR"_s,
         .argumentCount = 1,
         .summary = u"Make a certificate for a node or a user."_s,
         .help =
             u"Writes NAME.crt and NAME.key into DIR, the folder of the authority. A node's certificate is "
             "valid for its --host, its name and the loopback addresses."_s,
         .options = {{u"node"_s, u"The node's name, as in \"ringnode --name\"."_s, u"NAME"_s},
                     {u"user"_s, u"The user's name."_s, u"NAME"_s},
                     hosts,
                     days},
         .run = issueOne,
         .asksNodes = false,
         .repeatable = {u"host"_s}},
        {.name = u"pki renew"_s,
         .arguments = u"DIR [NAME]"_s,
         .argumentCount = 1,
         .summary = u"Renew one certificate, or all of them."_s,
         .help =
             u"Replaces NAME.crt in DIR by a certificate for the same key, name and hosts. A running node "
             "loads its changed file by itself, but answers to a new --host only after its next start. For a cluster on servers, use \"ringctl cluster renew\": here only its users are renewed, and without NAME the exit code is 1."_s,
         .options = {hosts, days},
         .run = renewSome,
         .optionalCount = 1,
         .asksNodes = false,
         .repeatable = {u"host"_s}},
        {.name = u"pki revoke"_s,
         .arguments = u"DIR NAME"_s,
         .argumentCount = 2,
         .summary = u"Shut out the key of a node or a user, for example after a theft."_s,
         .help = u"Lists the key as revoked in DIR/ca.crt; copy that file to every node and client. This "
                 u"ends all "
                 "certificates of the key, also earlier ones. NAME.crt and NAME.key move to DIR/revoked, and "
                 "\"ringctl pki issue\" can make new ones."_s,
         .options = {},
         .run = revokeOne,
         .asksNodes = false},
        {.name = u"pki show"_s,
         .arguments = u"DIR|FILE"_s,
         .argumentCount = 1,
         .summary = u"Show whom certificates name, and when they expire."_s,
         .help = {},
         .options = {},
         .run = showCertificates,
         .asksNodes = false}};
}

} // namespace ringmaster::ctl
