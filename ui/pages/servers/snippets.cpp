// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/snippets.h"

#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool signsIn(const SnippetTarget& target)
{
    return target.node.scheme() == u"https";
}

QString keyUrl(const SnippetTarget& target, const QString& key)
{
    return target.node.toString(QUrl::RemovePath | QUrl::FullyEncoded) + u"/api/v1/kv/"_s + key;
}

// A string of JSON is also one of Python and of JavaScript.
QString literalOf(const QString& text)
{
    const QByteArray array = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array.sliced(1, array.size() - 2));
}

QString tokenForShell(const SnippetTarget& target)
{
    return target.token.isEmpty() ? u"\"$RINGCTL_TOKEN\""_s : shellQuoted(target.token);
}

// The token goes through a pipe, because other users can see a command line.
QString curlSnippet(const SnippetTarget& target)
{
    const QString url = u"url="_s + shellQuoted(keyUrl(target, u"hello-curl"_s));
    if (!signsIn(target))
        return url + u"\ncurl -sS -X PUT --data-binary hello \"$url\"\ncurl -sS \"$url\"\n"_s;
    const bool hasAuthority = !target.authority.isEmpty();
    return u"%1\n%2token=%3\nring() {\n  echo \"Authorization: Bearer $token\" |\n    curl -sS%4 -H @- "
           u"\"$@\"\n}\n"
           "ring -X PUT --data-binary hello \"$url\"\nring \"$url\"\n"_s.arg(
               url, hasAuthority ? u"ca=%1\n"_s.arg(shellQuoted(target.authority)) : QString(),
               tokenForShell(target), hasAuthority ? u" --cacert \"$ca\""_s : QString());
}

QString pythonSnippet(const SnippetTarget& target)
{
    const QString url = literalOf(keyUrl(target, u"hello-python"_s));
    const QString calls = u"urlopen(Request(url, b\"hello\", headers, method=\"PUT\")%1)\n"
                          "answer = json.load(urlopen(Request(url, headers=headers)%1))\n"
                          "print([sibling[\"value\"] for sibling in answer[\"siblings\"]])\n"_s;
    const QString urllib = u"from urllib.request import Request, urlopen\n\n"_s;
    if (!signsIn(target))
        return u"import json\n%1url = %2\nheaders = {}\n"_s.arg(urllib, url) + calls.arg(QString());
    const bool hasToken = !target.token.isEmpty();
    return u"import json, %1ssl\n%2url = %3\nheaders = {\"Authorization\": \"Bearer \" + %4}\n"
           "tls = ssl.create_default_context(%5)\n"_s.arg(
               hasToken ? QString() : u"os, "_s, urllib, url,
               hasToken ? literalOf(target.token) : u"os.environ[\"RINGCTL_TOKEN\"]"_s,
               target.authority.isEmpty() ? QString() : u"cafile="_s + literalOf(target.authority)) +
           calls.arg(u", context=tls"_s);
}

// The fetch() of Node.js takes no authority.
QString javaScriptSnippet(const SnippetTarget& target)
{
    QStringList options;
    if (signsIn(target) && !target.authority.isEmpty())
        options << u"ca: require(\"node:fs\").readFileSync(%1)"_s.arg(literalOf(target.authority));
    if (signsIn(target))
        options << u"headers: { Authorization: \"Bearer \" + %1 }"_s.arg(
            target.token.isEmpty() ? u"process.env.RINGCTL_TOKEN"_s : literalOf(target.token));
    return u"const url = %1;\nconst options = {%2};\n"
           "const call = (method, body) => new Promise((resolve, reject) =>\n"
           "  require(\"node:%3\").request(url, { ...options, method }, resolve).on(\"error\", "
           "reject).end(body)\n"
           ").then(require(\"node:stream/consumers\").json);\n"
           "call(\"PUT\", \"hello\").then(() => call(\"GET\")).then(console.log);\n"_s.arg(
               literalOf(keyUrl(target, u"hello-js"_s)),
               options.isEmpty() ? QString() : u"\n  "_s + options.join(u",\n  "_s) + u",\n"_s,
               signsIn(target) ? u"https"_s : u"http"_s);
}

QString redisSnippet(const SnippetTarget& target)
{
    if (target.redisAddress.isEmpty())
        return {};
    const QUrl address(u"redis://"_s + target.redisAddress);
    QStringList words{u"redis-cli"_s, u"-h"_s, address.host(), u"-p"_s, QString::number(address.port())};
    if (signsIn(target))
        words << u"--tls"_s;
    if (signsIn(target) && !target.authority.isEmpty())
        words << u"--cacert"_s << target.authority;
    const QString login =
        signsIn(target) ? u"export REDISCLI_AUTH=%1\n"_s.arg(tokenForShell(target)) : QString();
    return u"%1%2 SET hello-redis hello\n%2 GET hello-redis\n"_s.arg(login, shellCommand(words));
}

} // namespace

QString snippetOf(SnippetKind kind, const SnippetTarget& target)
{
    switch (kind) {
    case SnippetKind::Curl:
        return curlSnippet(target);
    case SnippetKind::Python:
        return pythonSnippet(target);
    case SnippetKind::JavaScript:
        return javaScriptSnippet(target);
    case SnippetKind::Redis:
        break;
    }
    return redisSnippet(target);
}

} // namespace ringmaster
