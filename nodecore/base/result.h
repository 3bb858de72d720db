// SPDX-License-Identifier: GPL-3.0-or-later
// Errors as values. Functions that can fail return a Result; no exception leaves a module.
#pragma once

#include <QString>

#include <expected>

namespace ringmaster {

// Kinds of errors, with the names that the HTTP API uses. The order is part of the peer protocol, so add new
// ones at the end.
enum class ErrorCode : quint8 {
    Malformed,          // the input is invalid; the sender must change it
    Absent,             // the requested thing does not exist
    Conflict,           // it contradicts the present state: another name, another cluster, an old version
    TooLarge,           // above a limit
    QuorumNotMet,       // too few replicas answered
    DeadlinePassed,     // the time ran out; nothing else is known
    Unavailable,        // not possible now; may work later
    ReadOnly,           // the store accepts no writes now, for example on a full disk
    Damaged,            // stored bytes are not what was written
    Foreign,            // valid, but of another owner: another program's file, another cluster's node
    Newer,              // made by a newer version of the program
    Internal,           // a programming error that was contained
    PreconditionFailed, // the key does not meet the condition of a conditional write
};

struct Error {
    ErrorCode code = ErrorCode::Internal;
    // One or two sentences for people: what happened, to what, what was kept, what to do next.
    QString message;

    friend bool operator==(const Error&, const Error&) = default;
};

template <class T>
using Result = std::expected<T, Error>;

inline std::unexpected<Error> failure(ErrorCode code, QString message)
{
    return std::unexpected(Error{code, std::move(message)});
}

} // namespace ringmaster
