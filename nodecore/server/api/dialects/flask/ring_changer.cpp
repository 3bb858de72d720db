// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/flask/ring_changer.h"

#include "nodecore/base/json_document.h"
#include "nodecore/io/httpclient/credentials.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/server/api/dialects/flask/token_position.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds betweenLooks{50};
constexpr std::chrono::seconds acceptTimeout{10};

QLatin1StringView pathOf(RingStep::Kind kind)
{
    switch (kind) {
    case RingStep::Kind::Join:
        return route::join;
    case RingStep::Kind::Move:
        return route::move;
    case RingStep::Kind::Leave:
        break;
    }
    return route::leave;
}

QByteArray bodyOf(const RingStep& step)
{
    if (step.tokens.empty())
        return {};
    JsonWriter json;
    json.beginObject();
    json.name(field::slots);
    json.beginArray();
    for (const Slot slot : step.tokens)
        json.integer(slot.value);
    json.endArray();
    json.endObject();
    return json.take();
}

// What the member answered, as an error of the same kind.
HttpRefusal refusalIn(const NodeAnswer& answer, const QString& address)
{
    const QJsonObject error = documentFrom(answer.body).object();
    const auto word = valueOf<ErrorWord>(error.value(QLatin1StringView("error")).toString());
    const QString message = error.value(QLatin1StringView("message")).toString();
    return {word && httpStatusOf(*word) > 0 ? *word : ErrorWord::Unavailable,
            QStringLiteral("%1 refuses: %2").arg(address, message)};
}

} // namespace

RingChanger::RingChanger(const NodeHealth& node, std::optional<TlsFiles> tls)
    : m_node(node)
    , m_tls(std::move(tls))
{
    QObject::connect(&m_looks, &QTimer::timeout, &m_looks, [this] { look(); });
}

void RingChanger::carryOut(std::vector<RingStep> steps, const HttpReply& reply)
{
    if (!m_steps.empty())
        return reply.fail(
            {ErrorWord::Conflict,
             QStringLiteral("This node is still changing the ring for another client. Try again "
                            "when that change is over.")});
    m_steps.assign(std::make_move_iterator(steps.begin()), std::make_move_iterator(steps.end()));
    m_reply = reply;
    beginStep();
}

void RingChanger::beginStep()
{
    if (m_steps.empty())
        return m_reply->send({.contentType = "text/plain", .body = "OK"});
    const RingStep& step = m_steps.front();
    // The engine would take such a change back, and the client would wait for it in vain.
    for (const Token& token : m_node.ring().tokens()) {
        if (token.node != step.member &&
            std::find(step.tokens.begin(), step.tokens.end(), token.slot) != step.tokens.end())
            return fail({ErrorWord::Conflict,
                         QStringLiteral("Position %1 belongs to %2. Choose another position, or remove that "
                                        "node first.")
                             .arg(positionOfToken(m_node.config().partitioner, token.slot))
                             .arg(m_node.nameOf(token.node))});
    }
    if (m_tls) { // read for each step, because the certificate may have been renewed
        const Result<SharedCredentials> credentials = Credentials::ofNode(*m_tls, m_node.nameOf(step.member));
        if (!credentials)
            return fail({ErrorWord::Unavailable, credentials.error().message});
        m_pool.setCredentials(*credentials);
    }
    m_sinceStep.start();
    m_pool.send(QUrl((m_tls ? QStringLiteral("https://") : QStringLiteral("http://")) + step.httpAddress),
                {"POST", pathOf(step.kind).data(), {}, bodyOf(step)}, acceptTimeout,
                [this](const NodeResult& result) { answered(result); });
}

void RingChanger::answered(const NodeResult& result)
{
    const QString address = m_steps.front().httpAddress;
    if (!result)
        return fail({ErrorWord::Unavailable,
                     QStringLiteral("%1 does not answer: %2").arg(address, result.error().detail)});
    if (result->status != 200)
        return fail(refusalIn(*result, address));
    m_looks.start(betweenLooks);
}

void RingChanger::look()
{
    if (isStepDone()) {
        m_looks.stop();
        m_steps.pop_front();
        beginStep();
    } else if (std::chrono::milliseconds(m_sinceStep.elapsed()) > stepTimeout) {
        fail({ErrorWord::DeadlinePassed,
              QStringLiteral(
                  "The change of the ring still goes on. Watch it with: ringctl cluster progress")});
    }
}

bool RingChanger::isStepDone() const
{
    const ChangeView change = m_node.change();
    if (change.isChanging || !change.allAgree)
        return false;
    const RingStep& step = m_steps.front();
    const MembersView view = m_node.members();
    return std::any_of(view.members.begin(), view.members.end(), [&step](const MemberView& each) {
        const Member& member = each.member;
        if (member.id != step.member)
            return false;
        if (step.kind == RingStep::Kind::Leave)
            return member.state == MemberState::Left || member.state == MemberState::Standby;
        return member.state == MemberState::Ready && member.tokens == step.tokens;
    });
}

void RingChanger::fail(const HttpRefusal& error)
{
    m_looks.stop();
    m_steps.clear();
    m_reply->fail(error);
}

} // namespace ringmaster
