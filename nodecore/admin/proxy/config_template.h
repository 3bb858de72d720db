// SPDX-License-Identifier: GPL-3.0-or-later
// The template of a load balancer's configuration. resources/manual/operating/integrations.md describes the
// language. A plain value.
//
// A template inserts only plain words, so no name or address can add a directive to the configuration.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QList>

#include <vector>

namespace ringmaster::proxy {

// A member to which the load balancer sends requests.
struct Backend {
    QString name;
    QString address; // host:port, with an IPv6 address in brackets
    QString host;    // without brackets
    QString port;
    QString zone;              // may be empty
    QString redisAddress = {}; // host:port; empty: the member names no Redis port
    friend bool operator==(const Backend&, const Backend&) = default;
};

struct TemplateValues {
    QString cluster;
    QString listen;     // host:port of the load balancer
    QString listenCert; // the file with its certificate and key; empty: it speaks plain HTTP
    QString authority;  // the file that verifies the nodes; empty: the cluster is open
    QList<Backend> members;
    QString redisListen = {}; // host:port for clients of Redis; empty: the load balancer serves only HTTP
    QString nginxStreamModule = {}; // the file that nginx must load for that; empty: none
};

// Returns true if the text has only ASCII letters, digits and . _ - : / [ ]
bool isPlainWord(QStringView text);

class ConfigTemplate {
public:
    static constexpr qsizetype maxBytes = 64 * 1024;
    static constexpr qsizetype maxOutputBytes = 16 * 1024 * 1024;
    static constexpr int maxDepth = 8; // of blocks within blocks

    // Fails with TooLarge, or with Malformed and a message that begins with "fileName:LINE:COLUMN: ". All
    // branches are checked, so a template that parses has no mistake that only some cluster would reveal.
    [[nodiscard]] static Result<ConfigTemplate> parse(const QByteArray& text, const QString& fileName);

    // Fails with Malformed if an inserted value is no plain word, and with TooLarge above maxOutputBytes.
    [[nodiscard]] Result<QByteArray> render(const TemplateValues& values) const;

    // True if the file has the template's first words.
    bool resembles(const QByteArray& file) const;

private:
    struct Variable;
    struct Part {
        enum class Kind { Text, Value, If, ForMembers };
        Kind kind = Kind::Text;
        QByteArray text = {};
        const Variable* variable = nullptr; // of Value and If
        std::vector<Part> body = {};
        std::vector<Part> otherwise = {}; // after {{else}}
    };
    class Parser;
    class Renderer;

    static QByteArray firstLineOf(const std::vector<Part>& parts);

    std::vector<Part> m_parts;
};

} // namespace ringmaster::proxy
