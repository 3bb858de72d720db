// SPDX-License-Identifier: GPL-3.0-or-later
// A template of "ringctl proxy". The first line of the input is a member's name instead.
#include "nodecore/admin/proxy/config_template.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;
using fuzz::require;

namespace {

proxy::TemplateValues valuesWith(const QString& name)
{
    const proxy::Backend member{
        .name = name, .address = u"[::1]:1"_s, .host = u"::1"_s, .port = u"1"_s, .zone = {}};
    return {.cluster = name,
            .listen = u"a:1"_s,
            .listenCert = {},
            .authority = u"/ca"_s,
            .members = {member, member}};
}

// Returns the bytes that may mean something to a load balancer or a shell.
QByteArray syntaxOf(QByteArray text)
{
    return text.removeIf([](char c) { return proxy::isPlainWord(QString(QLatin1Char(c))); });
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    const QByteArray input = fuzz::viewOf(data, size).toByteArray();
    const qsizetype lineEnd = input.indexOf('\n');
    const QString name =
        u'n' +
        QString::fromUtf8(input.left(std::min<qsizetype>(lineEnd + 1, 64)).chopped(lineEnd < 0 ? 0 : 1));
    const QByteArray text = input.mid(lineEnd + 1);
    const auto parsed = proxy::ConfigTemplate::parse(text, u"file"_s);
    if (!fuzz::isUnderstood(parsed)) {
        require(parsed.error().message.startsWith(u"file:"_s), "a mistake names its file");
        return 0;
    }
    const Result<QByteArray> harmless = parsed->render(valuesWith(u"n"_s));
    require(harmless.has_value(), "a template that parses can be rendered");
    require(text.contains("{{") || *harmless == text, "text without tags stays as it is");
    const Result<QByteArray> rendered = parsed->render(valuesWith(name));
    if (fuzz::isUnderstood(rendered))
        require(syntaxOf(*rendered) == syntaxOf(*harmless), "no name adds syntax");
    return 0;
}
