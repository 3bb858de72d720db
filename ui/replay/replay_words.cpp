// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/replay_words.h"

#include "ui/session/words.h"

namespace ringmaster {

using recording::Event;
using recording::Fate;
using recording::Process;

QString ReplayWords::time(recording::Time time)
{
    QString digits = QString::number(static_cast<double>(time.count()) / 1e6, 'f', 6);
    return tr("%1 s").arg(digits.insert(digits.size() - 3, QChar(0x202f)));
}

QString ReplayWords::gap(recording::Time time)
{
    if (time.count() == 0)
        return {};
    return time < std::chrono::milliseconds(1)
               ? tr("+%1 µs").arg(time.count())
               : QLatin1Char('+') + latencyWords(static_cast<double>(time.count()) / 1000);
}

QString ReplayWords::who(const Event& event)
{
    const QString node = visibleText(event.node);
    if (const auto* message = event.as<recording::Message>())
        return tr("%1 → %2").arg(node, visibleText(message->to));
    if (event.as<recording::Request>())
        return tr("client → %1").arg(node);
    return event.as<recording::Answer>() ? tr("%1 → client").arg(node) : node;
}

QString ReplayWords::what(const Event& event)
{
    const QString text = visibleText(event.text);
    if (const auto* message = event.as<recording::Message>(); message && message->fate != Fate::Arrived)
        return (message->fate == Fate::Lost ? tr("Lost: %1") : tr("No reply: %1")).arg(text);
    if (const auto* change = event.as<recording::NodeChange>())
        return state(change);
    if (const auto* objection = event.as<recording::Objection>())
        return tr("Rule %1 is broken: %2").arg(QString::number(objection->rule), text);
    if (const auto* ring = event.as<recording::Ring>()) {
        QStringList nodes;
        for (const recording::Ring::Member& member : ring->members)
            nodes.append(visibleText(member.node));
        return tr("The ring has %4; N=%1 R=%2 W=%3")
            .arg(ring->replicas)
            .arg(ring->readQuorum)
            .arg(ring->writeQuorum)
            .arg(listed(nodes, tr("and")));
    }
    if (event.as<recording::Stored>())
        return tr("%1 on disk: %2").arg(visibleText(event.keys.value(0)), text);
    if (event.as<recording::Fault>())
        return tr("Fault: %1").arg(text);
    return event.as<recording::Healed>() ? tr("Healed: %1").arg(text) : text;
}

QString ReplayWords::label(const Event& event)
{
    if (const auto* change = event.as<recording::NodeChange>())
        return change->process == Process::Silent ? tr("Silent") : state(change);
    if (const auto* objection = event.as<recording::Objection>())
        return tr("Rule %1").arg(objection->rule);
    if (event.as<recording::Ring>())
        return tr("ring");
    if (event.as<recording::Fault>())
        return tr("fault");
    if (event.as<recording::Healed>())
        return tr("healed");
    return visibleText(event.label.isEmpty() ? event.text : event.label);
}

QString ReplayWords::sentence(const Event& event)
{
    return event.node.isEmpty() ? tr("At %1: %2").arg(time(event.at), what(event))
                                : tr("At %1, %2: %3").arg(time(event.at), who(event), what(event));
}

QString ReplayWords::state(const recording::NodeChange* state)
{
    if (!state)
        return tr("Not started");
    switch (state->process) {
    case Process::Down:
        return tr("Down");
    case Process::Paused:
        return tr("Paused");
    case Process::Silent:
        return tr("Does not answer");
    case Process::Up:
        break;
    }
    const bool isPlain = state->state.isEmpty() || state->state == QLatin1String("READY");
    return isPlain ? tr("Up") : tr("Up, %1").arg(visibleText(state->state));
}

Health healthOf(const Event& event)
{
    if (const auto* message = event.as<recording::Message>())
        return message->fate == Fate::Arrived ? Health::Unknown : Health::Warning;
    if (const auto* answer = event.as<recording::Answer>())
        return answer->outcome == recording::Outcome::Ok ? Health::Unknown : Health::Warning;
    if (const auto* change = event.as<recording::NodeChange>())
        return change->process == Process::Up ? Health::Good : Health::Warning;
    if (event.as<recording::Objection>())
        return Health::Bad;
    if (event.as<recording::Fault>())
        return Health::Warning;
    return event.as<recording::Healed>() ? Health::Good : Health::Unknown;
}

NodeSign signOf(const recording::NodeChange* state)
{
    if (!state || state->process == Process::Paused)
        return NodeSign::Hollow;
    return state->process == Process::Up ? NodeSign::Solid : NodeSign::Crossed;
}

} // namespace ringmaster
