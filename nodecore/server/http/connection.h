// SPDX-License-Identifier: GPL-3.0-or-later
// A client's connection: reads and checks each request completely, passes it to the listener's handler, and
// writes the answer. After a valid WebSocket handshake the connection ends, and a WebSocket continues with
// its stream.
//
// A connection handles one request at a time and parses the next one after the answer has been written, so
// pipelined requests are answered in order. It holds at most a head, a body and an answer, and a budget
// limits the memory of all connections together. The HttpListener keeps the list of connections; a
// connection deletes itself after it is closed.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/request/correlation_id.h"
#include "nodecore/io/stream/arrival_time.h"
#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/server/http/answer.h"
#include "nodecore/server/http/chunks.h"
#include "nodecore/server/http/guard.h"
#include "nodecore/server/http/http_login.h"
#include "nodecore/server/http/output.h"
#include "nodecore/server/http/route_meter.h"

#include <QObject>

namespace ringmaster {

class HttpListener;

// Common properties of all answers to a request.
struct ReplyStyle {
    ErrorShape errors = jsonError;
    CorrelationId correlation = {}; // repeated in the answer's head
    RouteMeter* meter = nullptr;    // counts the answer; must outlive the connection
    MonoTime began = {};
    bool isStatusOnly = false;                     // the body of the answer is left out
    std::function<void(int status)> answered = {}; // may be empty
};

class HttpConnection : public QObject, private MemoryBudget::Holder, private ByteStream::User {
public:
    HttpConnection(HttpListener& listener, std::unique_ptr<ByteStream> stream);
    ~HttpConnection() override;

    // The request that waits for its answer. Its views are valid until the handler returns.
    HttpRequest& request() { return m_guard.request(); }
    // Number of that request; answers to other requests are ignored.
    quint64 requestSerial() const { return m_serial; }
    void answer(quint64 serial, const HttpAnswer& answer);
    // Applies to the request that waits for its answer. Each new request starts with the default.
    void setStyle(const ReplyStyle& style) { m_style = style; }
    const ReplyStyle& style() const { return m_style; }

    ClientWatch clientWatch() const { return m_login.watcher(); }
    // True if the client has closed the connection, or only its sending side.
    bool hasClientFinished() const { return m_peerIsDone; }

    // For answers in parts; see HttpStream. beginStream() returns false if no parts can follow.
    bool beginStream(quint64 serial, HttpAnswer first, std::function<void()> onSent);
    bool isStreaming() const { return m_onPartSent && m_state != State::Closed; }
    bool awaitsPart() const { return m_state == State::Streaming; }
    void sendPart(QByteArray bytes);
    void endStream();

    // Writes as much of the answer as the stream accepts. Called by the listener at the end of a turn.
    void flush();
    // Closes the connection if its deadline has passed.
    void checkDeadline(MonoTime now);
    // True from the end of a request's head until its answer is sent.
    bool hasRequestInProgress() const;

private:
    enum class State {
        Head,      // between requests, or reading a head
        Login,     // the head is complete, and its credentials are being checked
        Body,      // reading a body of known length
        Chunks,    // reading a body in chunks
        Handling,  // the handler is processing the request
        Writing,   // writing the answer
        Streaming, // a part of the answer is sent, and the handler has no further one yet
        Lingering, // everything is sent; received bytes are discarded
        Closed,
    };

    // An answer may take bodyTimeout for each part of this size.
    static constexpr qsizetype slowestProgress = 64 * 1024;

    qint64 moved() const override { return m_moved; }
    bool isWaitedFor() const override
    {
        return m_state != State::Handling && m_state != State::Login && m_state != State::Streaming;
    }
    void cut() override;
    void account();
    void setHandled(qsizetype bytes);

    void streamReadable() override;
    void streamWritable() override { flush(); }
    void receiveAhead();
    void receiveBody();
    // Returns the number of received bytes, 0 if there are none. Remembers the end of the stream, and closes
    // a broken connection.
    qsizetype receive(QByteArray& into, qsizetype most);
    void discardInput();

    void process();
    bool advance(); // one step; returns true if another may follow at once
    bool isReading() const;
    bool judgeHead();
    bool beginRequest();
    bool admit();
    bool takePrincipal();
    bool beginBody();
    void sendContinue();
    void feedChunks();
    void dispatch();
    void consume(qsizetype bytes);

    void refuse(const HttpRefusal& refusal);
    // Uses the error format of the requested path if that is known.
    HttpAnswer refusalAnswer(const HttpRefusal& refusal);
    static HttpRefusal noMemoryLeft();
    void write(const HttpAnswer& answer, bool withBody, bool keepAlive);
    void finishAnswer();
    void linger();
    void handOver();
    void drop();

    HttpListener& m_listener;
    std::unique_ptr<ByteStream> m_stream; // null after a WebSocket has taken it
    State m_state = State::Head;
    HttpGuard m_guard;
    HttpLogin m_login;
    QByteArray m_browserFields; // for the head of the answer
    std::optional<ChunkDecoder> m_chunks;
    QByteArray m_in;             // received but not processed
    QByteArray m_head;           // of the request whose body is being read
    QByteArray m_body;           // of that request
    HttpOutput m_output;         // the answer that is being written
    qint64 m_moved = 0;          // bytes received and sent
    qsizetype m_bodyHandled = 0; // size of the body that the handler is using
    MonoTime m_deadline;
    ArrivalTime m_arrival;
    MonoTime m_receivedAt; // of the first bytes of the next request
    MonoTime m_lastReadArrivedAt;
    quint64 m_serial = 1;
    ReplyStyle m_style;
    std::function<void()> m_onPartSent; // empty unless the answer is a stream that has not ended
    qsizetype m_sentAtDeadline = -slowestProgress;
    bool m_isFlushPending = false;
    bool m_headBegan = false;
    bool m_isHeadRequest = false;
    bool m_isWriteRequest = false;
    bool m_keepAlive = true;
    bool m_peerIsDone = false; // the client will send nothing more
};

} // namespace ringmaster
