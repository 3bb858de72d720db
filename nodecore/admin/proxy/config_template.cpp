// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/config_template.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster::proxy {

using namespace Qt::StringLiterals;

// Exactly one of the pointers is set.
struct ConfigTemplate::Variable {
    QByteArrayView name;
    QString TemplateValues::*ofCluster = nullptr;
    QString Backend::*ofMember = nullptr;
};

bool isPlainWord(QStringView text)
{
    return std::ranges::all_of(text, [](QChar c) {
        return (c.unicode() < 128 && c.isLetterOrNumber()) || "._-:/[]"_L1.contains(c);
    });
}

class ConfigTemplate::Parser {
public:
    Parser(QByteArray text, QString fileName)
        : m_text(std::move(text))
        , m_fileName(std::move(fileName))
    {}

    Result<std::vector<Part>> parse()
    {
        qsizetype done = 0;
        for (qsizetype open = m_text.indexOf("{{"); open >= 0; open = m_text.indexOf("{{", done)) {
            m_tagAt = open;
            const qsizetype close = m_text.indexOf("}}", open);
            const QByteArray tag = m_text.mid(open + 2, close - open - 2);
            if (close < 0 || tag.contains('\n'))
                return mistake(u"\"{{\" has no \"}}\" on its line."_s);
            const QByteArrayList words = tag.simplified().split(' ');
            const bool isValue = words.size() == 1 && words[0] != "else" && words[0] != "end";
            const Span span = isValue ? Span{open, close + 2} : withItsLine({open, close + 2});
            addText(m_text.sliced(done, span.begin - done));
            done = span.end;
            if (const Result<void> taken = isValue ? addValue(words[0]) : takeBlockTag(words); !taken)
                return std::unexpected(taken.error());
        }
        addText(m_text.sliced(done));
        if (m_blocks.empty())
            return std::move(m_top);
        m_tagAt = m_blocks.back().tagAt;
        return mistake(u"This block has no {{end}}."_s);
    }

private:
    struct Span {
        qsizetype begin = 0;
        qsizetype end = 0;
    };
    struct OpenBlock {
        Part part;
        qsizetype tagAt = 0;
        bool isAfterElse = false;
    };

    static constexpr Variable variables[] = {
        {.name = "cluster", .ofCluster = &TemplateValues::cluster},
        {.name = "listen", .ofCluster = &TemplateValues::listen},
        {.name = "listen_cert", .ofCluster = &TemplateValues::listenCert},
        {.name = "ca", .ofCluster = &TemplateValues::authority},
        {.name = "redis_listen", .ofCluster = &TemplateValues::redisListen},
        {.name = "nginx_stream_module", .ofCluster = &TemplateValues::nginxStreamModule},
        {.name = "name", .ofMember = &Backend::name},
        {.name = "address", .ofMember = &Backend::address},
        {.name = "host", .ofMember = &Backend::host},
        {.name = "port", .ofMember = &Backend::port},
        {.name = "zone", .ofMember = &Backend::zone},
        {.name = "redis_address", .ofMember = &Backend::redisAddress},
    };

    // Returns the tag's whole line if the tag stands alone on it, otherwise the tag.
    Span withItsLine(Span tag) const
    {
        const auto isBlank = [](char c) { return c == ' ' || c == '\t' || c == '\r'; };
        Span line = tag;
        while (line.begin > 0 && isBlank(m_text[line.begin - 1]))
            --line.begin;
        while (line.end < m_text.size() && isBlank(m_text[line.end]))
            ++line.end;
        const bool isAlone = (line.begin == 0 || m_text[line.begin - 1] == '\n') &&
                             (line.end == m_text.size() || m_text[line.end] == '\n');
        return isAlone ? Span{line.begin, std::min(line.end + 1, m_text.size())} : tag;
    }

    std::unexpected<Error> mistake(const QString& message) const
    {
        const QByteArray before = m_text.first(m_tagAt);
        const qsizetype column = QString::fromUtf8(before.sliced(before.lastIndexOf('\n') + 1)).size() + 1;
        return failure(ErrorCode::Malformed,
                       u"%1:%2:%3: %4"_s.arg(m_fileName, QString::number(before.count('\n') + 1),
                                             QString::number(column), message));
    }

    std::vector<Part>& currentParts()
    {
        if (m_blocks.empty())
            return m_top;
        OpenBlock& block = m_blocks.back();
        return block.isAfterElse ? block.part.otherwise : block.part.body;
    }

    bool isInLoop() const
    {
        return std::ranges::any_of(
            m_blocks, [](const OpenBlock& block) { return block.part.kind == Part::Kind::ForMembers; });
    }

    Result<const Variable*> variableNamed(const QByteArray& name) const
    {
        QStringList known;
        for (const Variable& variable : variables) {
            known.append(QString::fromLatin1(variable.name));
            if (variable.name != QByteArrayView(name))
                continue;
            if (variable.ofMember && !isInLoop())
                return mistake(u"\"%1\" exists only within {{for members}}."_s.arg(known.last()));
            return &variable;
        }
        return mistake(u"There is no variable \"%1\". The variables are: %2."_s.arg(
            QString::fromUtf8(name.left(40)), known.join(u", "_s)));
    }

    void addText(const QByteArray& text)
    {
        if (!text.isEmpty())
            currentParts().push_back({.text = text});
    }

    Result<void> addValue(const QByteArray& name)
    {
        return variableNamed(name).transform([this](const Variable* variable) {
            currentParts().push_back({.kind = Part::Kind::Value, .variable = variable});
        });
    }

    Result<void> takeBlockTag(const QByteArrayList& words)
    {
        const QByteArray tag = words.join(' ');
        if (tag == "end")
            return endBlock();
        if (tag == "else")
            return beginElse();
        if (tag == "for members" && isInLoop())
            return mistake(u"{{for members}} cannot stand within another one."_s);
        if (tag == "for members")
            return beginBlock({.kind = Part::Kind::ForMembers});
        if (words.size() != 2 || words[0] != "if")
            return mistake(
                u"A tag is {{VARIABLE}}, {{if VARIABLE}}, {{else}}, {{for members}} or {{end}}."_s);
        return variableNamed(words[1]).and_then([this](const Variable* variable) {
            return beginBlock({.kind = Part::Kind::If, .variable = variable});
        });
    }

    Result<void> beginBlock(Part part)
    {
        if (std::ssize(m_blocks) == maxDepth)
            return mistake(u"At most %1 blocks may stand within each other."_s.arg(maxDepth));
        m_blocks.push_back({.part = std::move(part), .tagAt = m_tagAt});
        return {};
    }

    Result<void> beginElse()
    {
        if (m_blocks.empty() || m_blocks.back().part.kind != Part::Kind::If || m_blocks.back().isAfterElse)
            return mistake(u"This {{else}} has no {{if}}."_s);
        m_blocks.back().isAfterElse = true;
        return {};
    }

    Result<void> endBlock()
    {
        if (m_blocks.empty())
            return mistake(u"This {{end}} has no {{if}} or {{for members}}."_s);
        Part part = std::move(m_blocks.back().part);
        m_blocks.pop_back();
        currentParts().push_back(std::move(part));
        return {};
    }

    const QByteArray m_text;
    const QString m_fileName;
    qsizetype m_tagAt = 0; // the place of mistakes
    std::vector<Part> m_top;
    std::vector<OpenBlock> m_blocks; // the innermost one last
};

class ConfigTemplate::Renderer {
public:
    explicit Renderer(const TemplateValues& values)
        : m_values(values)
    {}

    // member: null outside a loop.
    Result<void> render(const std::vector<Part>& parts, const Backend* member)
    {
        for (const Part& part : parts) {
            if (const Result<void> rendered = render(part, member); !rendered)
                return rendered;
        }
        return {};
    }

    const QByteArray& output() const { return m_output; }

private:
    Result<void> render(const Part& part, const Backend* member)
    {
        switch (part.kind) {
        case Part::Kind::Text:
            return append(part.text);
        case Part::Kind::Value:
            return appendWord(valueOf(*part.variable, member));
        case Part::Kind::If:
            return render(valueOf(*part.variable, member).isEmpty() ? part.otherwise : part.body, member);
        case Part::Kind::ForMembers:
            break;
        }
        for (const Backend& each : m_values.members) {
            if (const Result<void> rendered = render(part.body, &each); !rendered)
                return rendered;
        }
        return {};
    }

    const QString& valueOf(const Variable& variable, const Backend* member) const
    {
        return variable.ofMember ? member->*variable.ofMember : m_values.*variable.ofCluster;
    }

    Result<void> appendWord(const QString& word)
    {
        if (!isPlainWord(word))
            return failure(ErrorCode::Malformed,
                           u"\"%1\" cannot be put into a configuration, which takes only letters, digits "
                           "and . _ - : / [ ]"_s.arg(word.left(200)));
        return append(word.toLatin1());
    }

    Result<void> append(const QByteArray& bytes)
    {
        if (m_output.size() + bytes.size() > maxOutputBytes)
            return failure(ErrorCode::TooLarge,
                           u"The configuration would be larger than %1 MiB."_s.arg(maxOutputBytes >> 20));
        m_output += bytes;
        return {};
    }

    const TemplateValues& m_values;
    QByteArray m_output;
};

Result<ConfigTemplate> ConfigTemplate::parse(const QByteArray& text, const QString& fileName)
{
    if (text.size() > maxBytes)
        return failure(ErrorCode::TooLarge, u"%1: A template has at most %2 KiB."_s.arg(
                                                fileName, QString::number(maxBytes >> 10)));
    return Parser(text, fileName).parse().transform([](std::vector<Part> parts) {
        ConfigTemplate parsed;
        parsed.m_parts = std::move(parts);
        return parsed;
    });
}

Result<QByteArray> ConfigTemplate::render(const TemplateValues& values) const
{
    Renderer renderer(values);
    return renderer.render(m_parts, nullptr).transform([&renderer] { return renderer.output(); });
}

QByteArray ConfigTemplate::firstLineOf(const std::vector<Part>& parts)
{
    constexpr qsizetype leastBytes = 6; // any file may have a "#"
    for (const Part& part : parts) {
        const QByteArray text = part.kind == Part::Kind::Text ? part.text : firstLineOf(part.body);
        for (const QByteArray& line : text.split('\n')) {
            if (line.trimmed().size() >= leastBytes)
                return line.trimmed();
        }
    }
    return {};
}

bool ConfigTemplate::resembles(const QByteArray& file) const
{
    const QByteArray line = firstLineOf(m_parts);
    return !line.isEmpty() && file.contains(line);
}

} // namespace ringmaster::proxy
