// SPDX-License-Identifier: GPL-3.0-or-later
// One client's connection to a ClientPort: reads requests, and sends the answers of one turn of the event
// loop together. A subclass knows the protocol.
//
// While a client has too many requests in progress, or does not take its answers, nothing more is read from
// it. When it has sent all it wants to, it still gets its answers.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/stream/arrival_time.h"
#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/io/stream/memory_budget.h"

#include <QObject>

namespace ringmaster {

class ClientPort;

class ClientConnection : public QObject, private MemoryBudget::Holder, private ByteStream::User {
public:
    ~ClientConnection() override;

    // Sends what the stream accepts.
    void flush();
    // Closes the connection if the client is too slow.
    void checkDeadline(MonoTime now);
    // Takes no further request, and closes the connection once the answers are sent.
    void closeWhenSent();

protected:
    // port must outlive the connection.
    ClientConnection(ClientPort& port, std::unique_ptr<ByteStream> stream);

    // Removes one request from the front of `from` and begins it. Returns false if `from` holds no complete
    // one; it may still remove a part. Calls refuse() for bytes that are no request.
    virtual bool takeRequest(QByteArrayView& from) = 0;
    // A part of a request was removed from what was received.
    virtual bool isInRequest() const = 0;
    // The requests in progress do not permit another one now.
    virtual bool isBusy() const = 0;
    // Returns the memory that the protocol's state holds.
    virtual qint64 heldBytes() const { return 0; }
    // The client waits for messages, so the idle timeout does not apply.
    virtual bool mayStayIdle() const { return false; }

    // The client has taken answers, and isOutputFull() is false. Must not call send().
    virtual void outputTaken() {}

    bool isOutputFull() const;
    bool isOpen() const { return m_isOpen; }
    const ByteStream& clientStream() const { return *m_stream; }
    // When the request that is being taken has reached this machine, or a little earlier.
    MonoTime receivedAt() const { return m_receivedAt; }
    // Takes requests again, from the event loop, after isBusy() has become false.
    void resume();
    // Counts a request in progress. Returns false if all clients' requests together need too much memory; the
    // request must be refused then.
    [[nodiscard]] bool beginCall(qsizetype bytes);
    // A request in progress needs more memory. Returns false if there is none; else add the bytes to
    // endCall().
    [[nodiscard]] bool growCall(qsizetype bytes);
    // The request is complete; call this before send(). Continues to read if that was the reason to pause.
    void endCall(qsizetype bytes);
    int calls() const { return m_calls; }

    void send(QByteArrayView answer);
    // Logs why the client's connection is closed.
    void refuse(const QString& why);
    void close();

private:
    qint64 moved() const override { return m_moved; }
    bool isWaitedFor() const override { return isHalfWay(); }
    void cut() override { close(); }
    void account();

    void streamReadable() override;
    void streamWritable() override;
    void process(QByteArrayView received);

    bool isFull() const;
    bool isHalfWay() const;
    void progressed();
    void addMoved(qint64 bytes);
    void closeIfDone();

    ClientPort& m_port;
    std::unique_ptr<ByteStream> m_stream;
    QByteArray m_in;           // received, not yet used
    QByteArray m_out;          // answers that are being sent
    qsizetype m_sent = 0;      // of m_out
    int m_calls = 0;           // requests in progress
    qsizetype m_callBytes = 0; // of their keys and values
    bool m_isPaused = false;   // nothing is taken from the client until it is less busy
    bool m_isResuming = false; // a call of process() is posted
    qint64 m_moved = 0;        // bytes received and sent
    qint64 m_movedAtProgress = 0;
    MonoTime m_progressAt;
    ArrivalTime m_arrival;
    MonoTime m_receivedAt;
    MonoTime m_lastReadArrivedAt;
    bool m_hasEnded = false; // the client sends nothing more
    bool m_isEnding = false; // nothing more is taken from it
    bool m_isOpen = true;
};

} // namespace ringmaster
