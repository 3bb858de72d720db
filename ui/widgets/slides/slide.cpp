// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide.h"

#include "ui/session/words.h"
#include "ui/widgets/slides/board_card.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

bool isOfKey(const HeldRow& row)
{
    return !row.name.isEmpty() && row.tone == Health::Unknown;
}

} // namespace

void Slide::hold(const QString& node, const QList<HeldRow>& held)
{
    if (std::exchange(holdings[node], held) != held && !changed.contains(node))
        changed.append(node);
}

ShownClient& Slide::client(const QString& name, const QString& near)
{
    if (const auto known = std::ranges::find(clients, name, &ShownClient::name); known != clients.end()) {
        if (known->near.isEmpty() || (!near.isEmpty() && scene.areApart(known->near, near)))
            known->near = near;
        return *known;
    }
    if (clients.size() == mostClients)
        clients.removeLast();
    return clients.emplaceBack(ShownClient{name, near});
}

bool Slide::showsOneKey() const
{
    constexpr qsizetype mostKeys = 3;
    return std::ranges::any_of(
        holdings, [](const QList<HeldRow>& rows) { return std::ranges::count_if(rows, isOfKey) > mostKeys; });
}

ClusterScene Slide::sceneWithHoldings() const
{
    const bool areMany = showsOneKey();
    ClusterScene shown = scene;
    for (ShownNode& node : shown.nodes) {
        node.caption = {};
        node.hints.clear();
        node.copies.clear();
        node.isChanged = changed.contains(node.name);
        for (const HeldRow& row : holdings.value(node.name)) {
            if (!isOfKey(row)) {
                node.remarks.append({(QStringList{row.name} + row.values).join(u' ').trimmed(), row.tone});
                continue;
            }
            if (areMany && key && row.name != key->label)
                continue;
            for (qsizetype at = 0; at < row.values.size(); ++at)
                node.copies.append({row.values.at(at), clocks.value(row.versions.value(at)), row.name});
        }
    }
    return shown;
}

bool isCutOff(const SlideArrow& arrow, const ClusterScene& scene)
{
    const ShownNode* receiver = scene.node(arrow.to);
    return (receiver != nullptr && !receiver->isRunning()) || scene.areApart(arrow.from, arrow.to) ||
           scene.cutLinks.contains(SceneLink{arrow.from, arrow.to}) ||
           scene.cutLinks.contains(SceneLink{arrow.to, arrow.from});
}

QString slideValue(const QByteArray& bytes)
{
    constexpr qsizetype mostCharacters = 40;
    if (bytes.isEmpty())
        return QCoreApplication::translate("Slide", "(empty)");
    if (!isUtf8(bytes))
        return bytes.size() <= mostCharacters / 4
                   ? QString::fromLatin1(QByteArray("0x" + bytes.toHex()))
                   : QCoreApplication::translate("Slide", "(%1 of data)").arg(sizeWords(bytes.size()));
    const QString text = visibleText(QString::fromUtf8(bytes.left(8 * mostCharacters)).simplified());
    if (text.size() <= mostCharacters)
        return text;
    return text.left(mostCharacters - (text.at(mostCharacters).isLowSurrogate() ? 1 : 0)) + QChar(0x2026);
}

QString slideWords(const Slide& slide)
{
    QStringList words{slide.caption.text};
    for (const ShownNode& node : slide.scene.nodes) {
        for (const HeldRow& held : slide.holdings.value(node.name)) {
            QStringList values = held.values;
            for (qsizetype at = 0; at < held.versions.size(); ++at) {
                if (const ShownClock clock = slide.clocks.value(held.versions.at(at)); !clock.isEmpty())
                    values[at] += QStringLiteral(" (%1)").arg(spokenClock(clock));
            }
            words.append(
                QStringLiteral("%1 %2: %3.").arg(node.name, held.name, values.join(QStringLiteral("; "))));
        }
    }
    for (const ShownClient& client : slide.clients) {
        for (const ShownCopy& copy : client.holds) {
            if (!copy.clock.isEmpty())
                words.append(QCoreApplication::translate("Slide", "%1 has the clock %2.")
                                 .arg(client.name, spokenClock(copy.clock)));
        }
        for (const RingLine& answer : client.told)
            words.append(QStringLiteral("%1: %2.").arg(client.name, answer.text));
    }
    return (words << boardWords(slide.board)).join(u' ').trimmed();
}

} // namespace ringmaster
