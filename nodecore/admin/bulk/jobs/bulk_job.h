// SPDX-License-Identifier: GPL-3.0-or-later
// The driver of every job on many keys. It begins work while there is room, repeats requests by one rule,
// counts the outcomes, and ends once, also after a cancel. ringctl and the window only show its report.
//
// A dry run makes the same reads and decisions as the real one, and writes nothing.
//
// Asynchronous, on one thread. A slot of a signal may call cancel(), but must not delete the job.
#pragma once

#include "nodecore/admin/bulk/retries.h"
#include "nodecore/admin/bulk/write_limits.h"

#include <QStringList>

namespace ringmaster {

struct BulkOptions {
    std::chrono::milliseconds patience = usualPatience;
    bool isDryRun = false;
    bool keepsGoing = true; // false: the first failure ends the job
};

struct BulkFailure {
    QByteArray key = {}; // empty if a line is no record
    qint64 line = 0;     // of a file; 0: none
    ClientError error = {};
};

struct BulkReport {
    static constexpr qsizetype mostNamed = 1000;

    qint64 done = 0;    // keys; in a dry run, those that would be done
    qint64 skipped = 0; // keys that needed nothing
    qint64 failed = 0;
    double share = 0;                   // of the work, 0 to 1
    QList<BulkFailure> failures;        // the first ones
    std::optional<ClientError> problem; // why the job has ended early, apart from a failed key
    QStringList warnings;               // sentences
    bool isCancelled = false;

    bool isComplete() const { return failed == 0 && !problem && !isCancelled; }
};

class BulkJob : public QObject {
    Q_OBJECT
public:
    // nodes: take the requests in turns. If one fails, its requests go to the others.
    BulkJob(const QList<QUrl>& nodes, BulkOptions options);

    // Call this once. Emits nothing before it returns.
    void begin();
    // Begins nothing more, and repeats nothing. What is under way still ends, and finished() follows.
    void cancel();

    bool isFinished() const { return m_phase == Phase::Finished; }
    const BulkOptions& options() const { return m_options; }
    const BulkReport& report() const { return m_report; }

Q_SIGNALS:
    void progressed();
    // A request waits for another attempt.
    void retrying(const ringmaster::ClientError& error);
    void failed(const ringmaster::BulkFailure& failure);
    void finished(); // once

protected:
    // True if the job needs limits(). They are asked for before open().
    virtual bool needsLimits() const { return m_options.isDryRun; }
    // Prepares the work. It may call stopFor().
    virtual void open() {}
    // Begins as much as there is room and input for. Returns false if nothing more will ever begin.
    virtual bool beginMore() = 0;
    virtual bool isIdle() const = 0; // nothing is under way
    virtual double share() const = 0;
    // Runs when the job is stopped, cancelled or has failed. beginMore() is not called afterwards.
    virtual void closeInput() {}
    // Runs before finished(), if open() has run.
    virtual void conclude() {}

    // Call this when something has ended, or when input has arrived.
    void advance();
    void addFailure(const BulkFailure& failure);
    void stop();
    void stopFor(const ClientError& problem);
    bool isStopped() const { return m_isStopped; }

    const QList<QUrl>& nodes() const { return m_nodes; }
    NodeClient& client() { return m_client; }
    Retries& retries() { return m_retries; }
    const WriteLimits& limits() const { return m_limits; }
    BulkReport& tally() { return m_report; }

private:
    enum class Phase : quint8 { New, Open, Finished };
    void start();
    void step();

    const QList<QUrl> m_nodes;
    const BulkOptions m_options;
    NodeClient m_client;
    Retries m_retries;
    WriteLimits m_limits;
    BulkReport m_report;
    Phase m_phase = Phase::New;
    bool m_isStopped = false;
    bool m_isStepDue = false;
};

// Returns done ÷ all, or 0 if `all` is unknown.
double shareOf(qint64 done, qint64 all);

} // namespace ringmaster
