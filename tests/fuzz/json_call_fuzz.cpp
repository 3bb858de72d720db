// SPDX-License-Identifier: GPL-3.0-or-later
// The bodies of the Express and Dropwizard dialects, with the clocks and the base64 in them. The first byte
// of the input says as what the body is sent.
#include "nodecore/server/api/dialects/any_base64.h"
#include "nodecore/server/api/dialects/dropwizard/bodies.h"
#include "nodecore/server/api/dialects/dropwizard/version.h"
#include "nodecore/server/api/dialects/express/bodies.h"
#include "nodecore/server/api/dialects/express/clock.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using fuzz::isUnderstood;
using fuzz::require;

namespace {

constexpr int mostReplicas = 3;

void checkClock(QByteArrayView clock)
{
    static const ClusterSecrets secrets = [] {
        ClusterSecrets made;
        made.add(QByteArray(ClusterSecrets::secretBytes, 's'));
        return made;
    }();
    if (const auto context = express::decodeClock(clock, fuzz::anyKey(), secrets)) {
        require(!context->isEmpty(), "a clock has seen something");
        require(express::decodeClock(express::encodeClock(*context, fuzz::anyKey(), secrets, {}),
                                     fuzz::anyKey(), secrets) == context,
                "a clock comes back");
    }
    if (const auto version = dropwizard::decodeVersion(clock, fuzz::anyKey(), secrets))
        require(std::ranges::all_of(version->context.entries(), dropwizard::isOfClient),
                "a made-up version has seen no write");
}

void checkQuorum(std::optional<int> quorum)
{
    require(quorum.value_or(1) >= 1 && quorum.value_or(1) <= mostReplicas, "a quorum is bounded");
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView bytes = fuzz::viewOf(data, size);
    const bool isForm = fuzz::takeChoice(bytes) % 2 == 1;
    HttpRequest request;
    request.fields = {{"Content-Type", isForm ? "application/x-www-form-urlencoded" : "application/json"}};
    request.body = bytes.toByteArray();
    if (const auto write = express::parseWriteBody(request); isUnderstood(write)) {
        require(!write->value || write->value->isValidUtf8(), "a value is text");
        checkClock(write->clock);
    }
    (void)isUnderstood(express::parseRingAddBody(request));
    if (const auto read = dropwizard::parseReadBody(request, mostReplicas); isUnderstood(read))
        checkQuorum(read->minNumReads);
    if (const auto write = dropwizard::parseWriteBody(request, mostReplicas); isUnderstood(write)) {
        checkQuorum(write->minNumWrites);
        checkClock(write->fromVersion);
    }
    checkClock(bytes);
    if (const auto decoded = fromAnyBase64(bytes))
        require(fromAnyBase64(decoded->toBase64()) == decoded, "base64 comes back");
    return 0;
}
