// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/proxy/proxy_options.h"

#include "app/common/file_bytes.h"
#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/keys/export_stream.h"
#include "nodecore/admin/proxy/built_in_templates.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/io/tls/certificate.h"
#include "nodecore/io/tls/proxy_certificate.h"
#include "nodecore/io/tls/trust_anchor.h"

#include <QFileInfo>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> badProxyOption(const QString& message)
{
    return failure(ErrorCode::Malformed, message);
}

Result<proxy::ConfigTemplate> templateOf(const Invocation& in)
{
    if (in.isSet(u"format"_s) == in.isSet(u"template"_s))
        return badProxyOption(u"Give either --format haproxy, --format nginx, or --template FILE."_s);
    if (in.isSet(u"format"_s))
        return proxy::builtInTemplate(in.value(u"format"_s));
    const QString path = in.value(u"template"_s);
    const Result<QByteArray> text = cli::bytesOfFile(path, proxy::ConfigTemplate::maxBytes);
    if (!text)
        return badProxyOption(text.error().message);
    return proxy::ConfigTemplate::parse(*text, path);
}

// Returns the absolute path, because the load balancer has another working directory. Empty stays empty.
Result<QString> pathForProxy(const QString& option, const QString& path)
{
    if (path.isEmpty())
        return path;
    const QFileInfo file(path);
    if (!file.isFile())
        return badProxyOption(u"%1: there is no file \"%2\"."_s.arg(option, path));
    if (!proxy::isPlainWord(file.absoluteFilePath()))
        return badProxyOption(
            u"%1: the path \"%2\" would need quotes in a configuration. Use one of letters, "
            "digits and . _ - /"_s.arg(option, file.absoluteFilePath()));
    return file.absoluteFilePath();
}

// Returns the file that the load balancer is to trust. An intermediate authority needs a marked copy.
Result<QString> anchorFileFor(const Invocation& in, const QString& authority)
{
    const QByteArray marked =
        authority.isEmpty() ? QByteArray()
                            : markedPemOf(trustAnchorsIn(readPemFile(authority).value_or(QByteArray())));
    if (marked.isEmpty())
        return authority;
    const QString copy = (in.isSet(u"output"_s) ? in.value(u"output"_s) : authority) + u".trusted.pem"_s;
    return writeDurably(copy, marked).and_then([&] { return pathForProxy(u"--output"_s, copy); });
}

// Like a node, the load balancer is not open to the network unless the user says so.
Result<QString> listenAddressOf(const Invocation& in, const QString& option, bool isProtected)
{
    const QString text = in.value(option);
    const Result<HostPort> address = HostPort::parse(text);
    if (!address || address->port == 0 || QHostAddress(address->host).isNull() || !proxy::isPlainWord(text))
        return badProxyOption(u"--%1 must be a numeric address and a port, such as 127.0.0.1:8100 or "
                              "[::]:443, not \"%2\"."_s.arg(option, text));
    const QHostAddress host(address->host);
    if (!host.isLoopback() && !isProtected && !in.isSet(u"insecure"_s))
        return badProxyOption(
            u"--%1 %2 can be reached from the network, where %3. Add --insecure if you trust everybody "
            "on that network."_s.arg(
                option, text,
                usesTls(in.nodes.first())
                    ? u"passwords and tokens would not be encrypted without --listen-cert"_s
                    : u"anybody could read, change and delete all data of this open cluster"_s));
    return HostPort{host.toString(), address->port}.toString();
}

// Distributions build the part of nginx that passes on TCP as a module, which a configuration must name.
QString nginxStreamModule()
{
    for (const QString& folder : {u"/usr/lib/nginx/modules"_s, u"/usr/lib64/nginx/modules"_s}) {
        if (const QFileInfo file(folder + u"/ngx_stream_module.so"_s); file.isFile())
            return file.filePath();
    }
    return {};
}

Result<proxy::TemplateValues> templateValuesOf(const Invocation& in)
{
    const bool isClosed = usesTls(in.nodes.first());
    if (isClosed && !namesAuthority(in))
        return badProxyOption(u"The load balancer verifies the nodes of a closed cluster with the cluster's "
                              "authority. Give its ca.crt with --ca or RINGCTL_CA."_s);
    const Result<QString> authority = pathForProxy(u"--ca"_s, isClosed ? authorityFile(in) : QString());
    const Result<QString> certificate = pathForProxy(u"--listen-cert"_s, in.value(u"listen-cert"_s));
    if (!authority || !certificate)
        return std::unexpected(authority ? certificate.error() : authority.error());
    // Often only the load balancer may read its key.
    if (!certificate->isEmpty() && QFileInfo(*certificate).isReadable()) {
        if (const Result<void> fit = checkProxyCertificate(*certificate, *authority); !fit)
            return badProxyOption(u"--listen-cert: "_s + fit.error().message);
    }
    const Result<QString> anchors = anchorFileFor(in, *authority);
    if (!anchors)
        return std::unexpected(anchors.error());
    const bool isProtected = isClosed && !certificate->isEmpty();
    const Result<QString> listen = listenAddressOf(in, u"listen"_s, isProtected);
    const Result<QString> redisListen =
        in.isSet(u"redis-listen"_s) ? listenAddressOf(in, u"redis-listen"_s, isProtected) : QString();
    if (!listen || !redisListen)
        return std::unexpected(listen ? redisListen.error() : listen.error());
    if (*listen == *redisListen)
        return badProxyOption(u"--listen and --redis-listen need different ports."_s);
    return proxy::TemplateValues{.cluster = {},
                                 .listen = *listen,
                                 .listenCert = *certificate,
                                 .authority = *anchors,
                                 .members = {},
                                 .redisListen = *redisListen,
                                 .nginxStreamModule = nginxStreamModule()};
}

// An earlier run's file is replaced without --overwrite.
Result<void> mayReplaceOutput(const Invocation& in, const proxy::ConfigTemplate& configTemplate)
{
    QFile file(in.value(u"output"_s));
    if (file.open(QIODevice::ReadOnly) &&
        configTemplate.resembles(file.read(proxy::ConfigTemplate::maxBytes)))
        return {};
    return mayWriteTo(file.fileName(), in);
}

Result<proxy::InstallerOptions> installerOptionsOf(const Invocation& in,
                                                   const proxy::ConfigTemplate& configTemplate)
{
    const QString output = in.value(u"output"_s);
    if (output == "-"_L1) {
        if (in.isSet(u"watch"_s) || in.isSet(u"exec"_s) || in.json)
            return badProxyOption(u"--watch, --exec and --json need --output FILE."_s);
        return proxy::InstallerOptions{};
    }
    const QFileInfo file(output);
    if (output.isEmpty() || (file.exists() && !file.isFile()) || !QFileInfo(file.absolutePath()).isDir())
        return badProxyOption(u"--output must name a file in an existing folder, not \"%1\"."_s.arg(output));
    if (in.isSet(u"template"_s) && file == QFileInfo(in.value(u"template"_s)))
        return badProxyOption(u"--output would replace the template. Name another file."_s);
    if (const Result<void> allowed = mayReplaceOutput(in, configTemplate); !allowed)
        return std::unexpected(allowed.error());
    return in.intValue(u"exec-timeout"_s, 1, 3600).transform([&](int seconds) {
        return proxy::InstallerOptions{
            .path = output, .command = in.value(u"exec"_s), .commandTimeout = std::chrono::seconds(seconds)};
    });
}

} // namespace

QList<QCommandLineOption> proxyOptionSpecs()
{
    return {
        {u"format"_s, u"Use the built-in template for this load balancer."_s, u"haproxy|nginx"_s},
        {u"template"_s, u"Use a template of your own. Start from a copy of one in /usr/share/ringmaster."_s,
         u"FILE"_s},
        {u"output"_s,
         u"The file to write (default -: the standard output). Replacing one that lacks the first words of "
         u"the "
         "template takes --overwrite."_s,
         u"FILE"_s, u"-"_s},
        overwriteOption(),
        {u"watch"_s, u"Keep running, and write the file again when members come and go."_s},
        {u"exec"_s,
         u"Run this shell command at the start and after each change, to reload the load balancer."_s,
         u"CMD"_s},
        {u"exec-timeout"_s, u"Kill CMD after so many seconds (default 30)."_s, u"S"_s, u"30"_s},
        {u"listen"_s, u"Where the load balancer listens (default 127.0.0.1:8100)."_s, u"ADDRESS:PORT"_s,
         u"127.0.0.1:8100"_s},
        {u"redis-listen"_s, u"Where it listens for clients of Redis (default: nowhere)."_s,
         u"ADDRESS:PORT"_s},
        {u"listen-cert"_s,
         u"The load balancer speaks TLS, with the certificate and the key in this PEM file. Never give it "
         "those of a node."_s,
         u"FILE"_s},
        {u"insecure"_s, u"Allow listening beyond loopback for an open cluster, or without --listen-cert."_s}};
}

Result<ProxyOptions> proxyOptionsOf(const Invocation& in)
{
    const Result<proxy::ConfigTemplate> configTemplate = templateOf(in);
    if (!configTemplate)
        return std::unexpected(configTemplate.error());
    const Result<proxy::InstallerOptions> installer = installerOptionsOf(in, *configTemplate);
    if (!installer)
        return std::unexpected(installer.error());
    return templateValuesOf(in).transform([&](const proxy::TemplateValues& values) {
        return ProxyOptions{.configTemplate = *configTemplate,
                            .values = values,
                            .installer = *installer,
                            .watches = in.isSet(u"watch"_s)};
    });
}

} // namespace ringmaster::ctl
