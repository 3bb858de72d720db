// SPDX-License-Identifier: GPL-3.0-or-later
// The kinds of errors in the API, and their HTTP statuses.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

enum class ErrorWord : quint8 {
    Malformed,
    Unauthenticated,
    Forbidden,
    Absent,
    MethodNotAllowed,
    TooSlow, // the rest of the request did not arrive in time
    Conflict,
    TooFarBehind, // the change feed cannot continue at a token
    PreconditionFailed,
    TooLarge,
    TooManyAttempts,
    HeadTooLarge,
    QuorumNotMet,
    Unavailable,
    ReadOnly,
    DeadlinePassed,
    Damaged,
    Internal,
    NoAnswer,  // reported only by clients: no node answered
    BadAnswer, // reported only by clients: the answer is not from a Ringmaster node
    TlsFailed, // reported only by clients: no trusted connection could be made
};

struct ErrorWordRow {
    ErrorWord value;
    QLatin1StringView word;
    int status;
};

template <>
inline constexpr auto wordsOf<ErrorWord> = std::to_array<ErrorWordRow>({
    {ErrorWord::Malformed, QLatin1StringView("malformed"), 400},
    {ErrorWord::Unauthenticated, QLatin1StringView("unauthenticated"), 401},
    {ErrorWord::Forbidden, QLatin1StringView("forbidden"), 403},
    {ErrorWord::Absent, QLatin1StringView("absent"), 404},
    {ErrorWord::MethodNotAllowed, QLatin1StringView("method_not_allowed"), 405},
    {ErrorWord::TooSlow, QLatin1StringView("too_slow"), 408},
    {ErrorWord::Conflict, QLatin1StringView("conflict"), 409},
    {ErrorWord::TooFarBehind, QLatin1StringView("too_far_behind"), 410},
    {ErrorWord::PreconditionFailed, QLatin1StringView("precondition_failed"), 412},
    {ErrorWord::TooLarge, QLatin1StringView("too_large"), 413},
    {ErrorWord::TooManyAttempts, QLatin1StringView("too_many_attempts"), 429},
    {ErrorWord::HeadTooLarge, QLatin1StringView("head_too_large"), 431},
    {ErrorWord::QuorumNotMet, QLatin1StringView("quorum_not_met"), 503},
    {ErrorWord::Unavailable, QLatin1StringView("unavailable"), 503},
    {ErrorWord::ReadOnly, QLatin1StringView("read_only"), 503},
    {ErrorWord::DeadlinePassed, QLatin1StringView("deadline_passed"), 504},
    {ErrorWord::Damaged, QLatin1StringView("damaged"), 500},
    {ErrorWord::Internal, QLatin1StringView("internal"), 500},
    {ErrorWord::NoAnswer, QLatin1StringView("no_answer"), 0},
    {ErrorWord::BadAnswer, QLatin1StringView("bad_answer"), 0},
    {ErrorWord::TlsFailed, QLatin1StringView("tls_failed"), 0},
});

constexpr int httpStatusOf(ErrorWord word)
{
    for (const ErrorWordRow& row : wordsOf<ErrorWord>) {
        if (row.value == word)
            return row.status;
    }
    return 500;
}

// Returns the API's word for an error of the engine.
constexpr ErrorWord errorWordOf(ErrorCode code)
{
    switch (code) {
    case ErrorCode::Malformed:
    case ErrorCode::Newer:
        return ErrorWord::Malformed;
    case ErrorCode::Foreign: // a key of another user, or of the cluster
        return ErrorWord::Forbidden;
    case ErrorCode::Absent:
        return ErrorWord::Absent;
    case ErrorCode::Conflict:
        return ErrorWord::Conflict;
    case ErrorCode::TooLarge:
        return ErrorWord::TooLarge;
    case ErrorCode::QuorumNotMet:
        return ErrorWord::QuorumNotMet;
    case ErrorCode::DeadlinePassed:
        return ErrorWord::DeadlinePassed;
    case ErrorCode::Unavailable:
        return ErrorWord::Unavailable;
    case ErrorCode::ReadOnly:
        return ErrorWord::ReadOnly;
    case ErrorCode::Damaged:
        return ErrorWord::Damaged;
    case ErrorCode::PreconditionFailed:
        return ErrorWord::PreconditionFailed;
    case ErrorCode::Internal:
        break;
    }
    return ErrorWord::Internal;
}

} // namespace ringmaster
