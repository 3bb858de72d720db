// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the head of a request before it is processed. Has no sockets: it gets bytes and returns a verdict.
//
// A proxy in front of a node may interpret a malformed head differently than the node, which allows request
// smuggling (RFC 9112, section 11.2). So the guard refuses everything ambiguous (sections 2.2, 5.1 and 6.3):
// line ends other than CR LF, folded fields, spaces before a colon, and a length that is repeated, signed, or
// combined with a Transfer-Encoding. The connection of a refused request is closed.
#pragma once

#include "nodecore/server/http/request.h"

namespace ringmaster {

struct HttpLimits {
    qsizetype headBytes = 48 * 1024; // the longest context token (36 KiB), and space for the rest
    int fields = 64;
    qsizetype bodyBytes = 1024 * 1024;
};

class HttpGuard {
public:
    enum class Verdict {
        NeedMore, // the head is incomplete, and correct so far
        Accept,   // request() and headBytes() are valid
        Refuse,   // refusal() is valid
    };

    explicit HttpGuard(HttpLimits limits)
        : m_limits(limits)
    {}

    // bytes: everything received since the last request. After NeedMore, call again with the same bytes
    // followed by the new ones; the guard continues where it stopped. The accepted request points into
    // `bytes`.
    Verdict judge(QByteArrayView bytes);
    // Call this before the next request. Keeps allocated memory.
    void reset();

    HttpRequest& request() { return m_request; }
    const HttpRequest& request() const { return m_request; }
    qsizetype headBytes() const { return m_headBytes; } // includes the empty line at the end
    // The limit for the body of request(). A copy of a set or a map may exceed HttpLimits::bodyBytes.
    qsizetype maxBodyBytes() const;
    const HttpRefusal& refusal() const { return m_refusal; }

private:
    Verdict refuse(ErrorWord word, const QString& message);
    Verdict malformed(const QString& message) { return refuse(ErrorWord::Malformed, message); }
    // Each of these functions returns true if the head is valid so far; otherwise it sets m_refusal.
    bool looksLikeHttp(QByteArrayView bytes);
    bool parse(QByteArrayView bytes);
    bool parseRequestLine(QByteArrayView line);
    bool parseTarget(QByteArrayView target);
    bool parseField(QByteArrayView line);
    bool noteField(const HttpField& field);
    bool noteLength(QByteArrayView value);
    bool noteTransferEncoding(QByteArrayView value);
    bool finish();

    HttpLimits m_limits;
    HttpRequest m_request;
    HttpRefusal m_refusal;
    qsizetype m_headBytes = 0;

    // State of the search for the end of the head.
    qsizetype m_start = 0;     // of the request line, after empty lines
    qsizetype m_lineStart = 0; // of the last, incomplete line
    qsizetype m_looked = 0;    // all line ends before this position are known
    int m_lines = 0;

    // State of the head that is being parsed.
    int m_minorVersion = 1;
    int m_hosts = 0;
    int m_lengths = 0;
    int m_encodings = 0;
    int m_origins = 0;
    bool m_saidClose = false;
    bool m_saidUpgrade = false;
    bool m_saidWebSocket = false;
    QByteArrayView m_absoluteHost; // host in a target of absolute form
};

} // namespace ringmaster
