// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/web/qt_router.h"

#include "nodecore/io/httpclient/response_parser.h"
#include "nodecore/server/http/fields.h"

#include <QTcpSocket>

#include <algorithm>
#include <array>

namespace ringmaster {

namespace {

constexpr qsizetype maxQtAnswerBytes = qsizetype{16} * 1024 * 1024;

// Fields about the client's connection (RFC 9110, 7.6.1), about a body, or with credentials.
bool isKeptFromQt(QByteArrayView name)
{
    static constexpr std::array<QByteArrayView, 10> names{
        "Connection",          "Keep-Alive",     "Upgrade", "TE",
        "Transfer-Encoding",   "Content-Length", "Expect",  "Authorization",
        "Proxy-Authorization", "Cookie"};
    return std::ranges::any_of(names, [name](QByteArrayView each) { return equalsIgnoringCase(each, name); });
}

// HEAD is asked as GET, so that the answer has the body's length. The connection leaves the body out.
QByteArray headForQt(const HttpRequest& request)
{
    QByteArray head = request.isHead() ? QByteArray("GET") : request.method.toByteArray();
    head.append(' ').append(request.path);
    if (!request.query.isEmpty())
        head.append('?').append(request.query);
    head.append(" HTTP/1.1\r\n");
    for (const HttpField& field : request.fields) {
        if (!isKeptFromQt(field.name))
            head.append(field.name).append(": ").append(field.value).append("\r\n");
    }
    return head.append("\r\n");
}

// The socket from which Qt reads one request, and to which it writes the answer.
class MemorySocket final : public QTcpSocket {
public:
    MemorySocket(QByteArray request, QObject* parent)
        : QTcpSocket(parent)
        , m_unread(std::move(request))
    {
        // QAbstractSocket has no public way to open a socket without a descriptor.
        setOpenMode(QIODevice::ReadWrite);
        setSocketState(ConnectedState);
    }
    ~MemorySocket() override { setSocketState(UnconnectedState); }
    Q_DISABLE_COPY_MOVE(MemorySocket)

    HttpResponseParser& answer() { return m_answer; }

    qint64 bytesAvailable() const override { return QTcpSocket::bytesAvailable() + m_unread.size(); }
    // Qt deletes the socket after this signal, in a later turn of the event loop.
    void disconnectFromHost() override
    {
        if (state() == UnconnectedState)
            return;
        setSocketState(UnconnectedState);
        Q_EMIT disconnected();
    }

protected:
    qint64 readData(char* to, qint64 maxBytes) override
    {
        const qsizetype count = std::min<qsizetype>(maxBytes, m_unread.size());
        std::copy_n(m_unread.constData(), count, to);
        m_unread.remove(0, count);
        return count;
    }
    qint64 writeData(const char* bytes, qint64 count) override
    {
        m_answer.feed(QByteArray(bytes, count));
        return count;
    }

private:
    QByteArray m_unread;
    HttpResponseParser m_answer{maxQtAnswerBytes};
};

} // namespace

HttpListener& QtRouter::bind(std::unique_ptr<HttpListener> listener)
{
    m_listener = listener.release();
    m_server.bind(m_listener);
    return *m_listener;
}

Result<QtAnswer> QtRouter::answer(const HttpRequest& request)
{
    auto* socket = new MemorySocket(headForQt(request), m_listener);
    m_listener->addPendingConnection(socket);
    Q_EMIT socket->readyRead(); // Qt parses the request, calls the route's handler, and writes the answer
    socket->disconnectFromHost();

    HttpResponseParser& written = socket->answer();
    if (!written.finished())
        return failure(ErrorCode::Malformed,
                       QStringLiteral("This request for the web page is not valid HTTP."));
    return QtAnswer{
        .status = written.status(), .contentType = written.contentType(), .body = written.takeBody()};
}

} // namespace ringmaster
