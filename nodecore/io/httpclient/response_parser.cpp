// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/response_parser.h"

#include <algorithm>
#include <boost/beast/http/basic_parser.hpp>

namespace ringmaster {

namespace {

namespace beast = boost::beast;
namespace http = beast::http;

constexpr qsizetype maxChunkFramingBytes = 8 * 1024; // a size line, or the last one with all trailers

} // namespace

// One answer, which may be an interim one (1xx).
class HttpResponseParser::Message : public http::basic_parser<false> {
public:
    explicit Message(qsizetype maxBodyBytes)
    {
        header_limit(maxHeadBytes);
        body_limit(static_cast<std::uint64_t>(maxBodyBytes));
    }

    bool expectsBodyBytes() const { return is_header_done() && (!chunked() || m_chunkLeft > 0); }

    int status = 0;
    bool isHttp11 = false;
    QByteArray contentType;
    QByteArray body;

private:
    using Text = beast::string_view;
    using Code = beast::error_code;

    void on_response_impl(int number, Text, int version, Code& code) override
    {
        status = number;
        isHttp11 = version == 11;
        if (status < 100 || status > 599)
            code = http::error::bad_status;
    }
    void on_field_impl(http::field name, Text, Text value, Code& code) override
    {
        if (name == http::field::content_type && !is_header_done())
            contentType = QByteArray(value.data(), std::ssize(value));
        else if (name == http::field::transfer_encoding && !beast::iequals(value, "chunked"))
            code = http::error::bad_transfer_encoding;
        else if (name == http::field::content_length && value.find(',') != Text::npos)
            code = http::error::bad_content_length;
    }
    std::size_t on_body_impl(Text bytes, Code&) override
    {
        body.append(bytes.data(), std::ssize(bytes));
        return bytes.size();
    }
    void on_chunk_header_impl(std::uint64_t size, Text, Code&) override { m_chunkLeft = size; }
    std::size_t on_chunk_body_impl(std::uint64_t, Text bytes, Code& code) override
    {
        m_chunkLeft -= bytes.size();
        return on_body_impl(bytes, code);
    }
    void on_request_impl(http::verb, Text, Text, int, Code&) override {}
    void on_header_impl(Code&) override {}
    void on_body_init_impl(const boost::optional<std::uint64_t>&, Code&) override {}
    void on_finish_impl(Code&) override {}

    std::uint64_t m_chunkLeft = 0;
};

HttpResponseParser::HttpResponseParser(qsizetype maxBodyBytes)
    : m_maxBodyBytes(maxBodyBytes)
    , m_message(std::make_unique<Message>(maxBodyBytes))
{}

HttpResponseParser::~HttpResponseParser() = default;

void HttpResponseParser::reset()
{
    m_message = std::make_unique<Message>(m_maxBodyBytes);
    m_problem.clear();
    m_unparsed.clear();
    m_searched = 0;
}

void HttpResponseParser::feed(const QByteArray& bytes)
{
    if (failed())
        return;
    m_unparsed.append(bytes);
    QByteArrayView rest = m_unparsed;
    while (!failed() && rest.size() > m_searched) {
        if (finished())
            m_problem = QStringLiteral("there are bytes after the end of the answer");
        else
            rest = rest.sliced(parsePiece(rest));
    }
    if (failed() || rest.isEmpty())
        m_unparsed.clear();
    else
        m_unparsed.remove(0, m_unparsed.size() - rest.size());
}

// Gives Beast the next piece, and returns the number of bytes that Beast has consumed. A piece is a whole
// head, a whole line between chunks, or bytes of the body. Beast has no limit for those lines, and its
// verdict on part of a head or a line can depend on where the bytes were cut.
qsizetype HttpResponseParser::parsePiece(QByteArrayView bytes)
{
    if (!m_message->expectsBodyBytes()) {
        const bool isHead = !m_message->is_header_done();
        const QByteArrayView ending = isHead ? QByteArrayView("\r\n\r\n") : QByteArrayView("\r\n");
        const qsizetype at = bytes.indexOf(ending, std::max<qsizetype>(0, m_searched - ending.size() + 1));
        m_searched = at < 0 ? bytes.size() : at + ending.size();
        if (m_searched > (isHead ? maxHeadBytes : maxChunkFramingBytes))
            m_problem = isHead ? QStringLiteral("the head of the answer is too large")
                               : QStringLiteral("a line of the chunked answer is too long");
        if (at < 0 || failed())
            return 0;
        bytes.truncate(m_searched);
        if (isHead && (bytes.contains("\r\n ") || bytes.contains("\r\n\t"))) { // Beast would join the lines
            m_problem = QStringLiteral("a header of the answer continues on a second line");
            return 0;
        }
    }
    beast::error_code code;
    const auto used =
        static_cast<qsizetype>(m_message->put(boost::asio::const_buffer(bytes.data(), bytes.size()), code));
    m_searched = std::max<qsizetype>(0, m_searched - used);
    if (code == http::error::body_limit)
        m_problem = QStringLiteral("the body of the answer is too large");
    else if (code && (code != http::error::need_more || !m_message->is_header_done()))
        m_problem = QStringLiteral("the answer is not HTTP (%1)").arg(QString::fromStdString(code.message()));
    else if (m_message->is_done() && m_message->status < 200)
        m_message = std::make_unique<Message>(m_maxBodyBytes);
    return used;
}

void HttpResponseParser::end()
{
    if (failed() || finished())
        return;
    beast::error_code code;
    if (m_message->need_eof())
        m_message->put_eof(code);
    else
        m_problem = QStringLiteral("the connection ended in the middle of the answer");
}

bool HttpResponseParser::finished() const
{
    return !failed() && m_message->is_done();
}

int HttpResponseParser::status() const
{
    return m_message->status;
}

bool HttpResponseParser::keepAlive() const
{
    return m_message->isHttp11 && m_message->keep_alive();
}

const QByteArray& HttpResponseParser::contentType() const
{
    return m_message->contentType;
}

QByteArray HttpResponseParser::takeBody()
{
    return std::move(m_message->body);
}

} // namespace ringmaster
