// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of the Rails dialect. The first byte of the input says which: a query of a read, or a write as
// JSON or as a form.
#include "nodecore/server/api/dialects/rails/calls.h"
#include "tests/fuzz/fuzz.h"

#include <algorithm>

using namespace ringmaster;
using fuzz::require;

namespace {

template <class Call>
void check(const Result<Call>& call)
{
    if (!fuzz::isUnderstood(call))
        return;
    const qsizetype bytes = call->key.bytes().size();
    require(bytes >= 1 && bytes <= Key::maxBytes, "a call has a key");
    require(call->quorum.value_or(1) >= 1, "a quorum is at least 1");
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView bytes = fuzz::viewOf(data, size);
    const int choice = fuzz::takeChoice(bytes) % 3;
    if (choice == 0) {
        check(rails::readCallIn(bytes));
        return 0;
    }
    const char* type = choice == 1 ? "application/json" : "application/x-www-form-urlencoded";
    const Result<rails::WriteCall> write = rails::writeCallIn(type, bytes.toByteArray());
    check(write);
    if (!write)
        return 0;
    require(write->value.isValidUtf8(), "a value is text");
    const std::vector<Dot>& dots = write->replaces;
    require(std::adjacent_find(dots.begin(), dots.end(), std::greater_equal<>()) == dots.end(),
            "dots ascend, and none is there twice");
    require(std::all_of(dots.begin(), dots.end(), [](Dot dot) { return dot.counter > 0; }),
            "a dot counts from 1");
    return 0;
}
