// SPDX-License-Identifier: GPL-3.0-or-later
// States, updates and their JSON. The input has three parts, with "|" between them: two states, and one
// that goes to every decoder.
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/state.h"
#include "tests/fuzz/fuzz.h"

#include <QByteArrayList>

#include <array>

using namespace ringmaster;
using fuzz::require;

namespace {

constexpr std::array crdtTypes{crdt::Type::Counter, crdt::Type::Set, crdt::Type::Map};

crdt::State joinOfTwo(crdt::State one, const crdt::State& other)
{
    one.join(other);
    return one;
}

void checkCrdtState(const crdt::State& state)
{
    require(crdt::State::decode(state.encoded()).has_value(), "a state can be read again");
    for (const crdt::Type type : state.types()) {
        const crdt::Value value = state.value(type);
        require(value.items.size() == state.itemCount(type), "items are counted");
        require(crdt::valueFromJson(type, crdt::toJson(value)) == value, "JSON loses nothing");
    }
}

void checkCrdtUpdate(crdt::State state, const Result<crdt::Update>& update)
{
    if (!fuzz::isUnderstood(update))
        return;
    require(crdt::Update::decode(update->encoded()) == update, "an update can be read again");
    const QByteArray before = state.encoded();
    if (before.contains(QByteArray(9, '\xFF')))
        return; // the dot below might not be new
    if (state.apply(*update, {ActorId{1}, ~quint64{0}}))
        checkCrdtState(state);
    else
        require(state.encoded() == before, "a refused update changes nothing");
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayList parts = fuzz::viewOf(data, size).toByteArray().split('|');
    parts.resize(3);
    std::vector<crdt::State> states;
    for (const QByteArray& part : parts) {
        const std::optional<crdt::State> state = crdt::State::decode(part);
        require(!state || state->encoded() == part, "a state has one encoding");
        states.push_back(state.value_or(crdt::State()));
    }
    const crdt::State both = joinOfTwo(states[0], states[1]);
    checkCrdtState(both);
    require(both.encoded() == joinOfTwo(states[1], states[0]).encoded(), "a join commutes");
    require(both.encoded() == joinOfTwo(both, states[0]).encoded(), "a join is idempotent");
    require(joinOfTwo(both, states[2]).encoded() ==
                joinOfTwo(states[0], joinOfTwo(states[1], states[2])).encoded(),
            "a join is associative");
    checkCrdtUpdate(both, crdt::Update::decode(parts[2]));
    for (const crdt::Type type : crdtTypes) {
        checkCrdtUpdate(both, crdt::valueFromJson(type, parts[2]).transform(crdt::Update::assigning));
        if (type != crdt::Type::Counter)
            checkCrdtUpdate(both, crdt::updateFromJson(type, parts[2]));
    }
    return 0;
}
