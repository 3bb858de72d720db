// SPDX-License-Identifier: GPL-3.0-or-later
// The requests of the Flask and Bitacora dialects: the fields of a query and of a form, and changes of a ring
// with hand-placed tokens. The first byte of the input says how long the query is.
#include "nodecore/server/api/dialects/flask/ring_request.h"
#include "nodecore/server/api/dialects/form_fields.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using fuzz::isUnderstood;
using fuzz::require;

namespace {

// A node at position 3000, and a standby.
RingScene scene()
{
    RingScene made{Partitioner::Md5Mod10000, {}};
    for (const quint64 id : {1, 2}) {
        Member member;
        member.id = NodeId{id};
        member.httpAddress = QStringLiteral("n:%1").arg(id);
        if (id == 1)
            member.tokens = {*slotOfHandPlacedToken(made.partitioner, 3000)};
        MemberView view;
        view.member = member;
        made.members.members.push_back(view);
    }
    return made;
}

void checkSteps(const std::vector<RingStep>& steps)
{
    require(steps.size() <= 2, "there is one step for each member");
    for (const RingStep& step : steps) {
        require(step.httpAddress.startsWith(u"n:"), "only members change");
        require(step.tokens.empty() == (step.kind == RingStep::Kind::Leave), "who stays has a token");
        require(std::adjacent_find(step.tokens.begin(), step.tokens.end(), std::greater_equal<>()) ==
                    step.tokens.end(),
                "tokens ascend, and none is there twice");
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView bytes = fuzz::viewOf(data, size);
    const quint8 choice = fuzz::takeChoice(bytes);
    const qsizetype queryBytes = std::min<qsizetype>(choice, bytes.size());
    HttpRequest request;
    request.query = bytes.first(queryBytes);
    request.body = bytes.sliced(queryBytes).toByteArray();
    if (const Result<Key> key = formKey(request); isUnderstood(key))
        require(key->bytes().isValidUtf8(), "a key is text");
    if (const Result<FormEntry> entry = formEntry(request, "val"); isUnderstood(entry))
        require(entry->key.bytes().isValidUtf8() && entry->value.isValidUtf8(), "an entry is text");

    static const RingScene known = scene();
    if (const auto steps = parseWholeRing(request.body, known); isUnderstood(steps))
        checkSteps(*steps);
    for (const auto parse : {parseAddNode, parseRemoveNode}) {
        if (const Result<RingStep> step = parse(bytes, known); isUnderstood(step))
            checkSteps({*step});
    }
    return 0;
}
