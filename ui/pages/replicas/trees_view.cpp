// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/trees_view.h"

#include "ui/pages/replicas/replica_words.h"
#include "ui/pages/replicas/tree_canvas.h"
#include "ui/pages/replicas/tree_watch.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"

#include <QAction>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t mostComparedPairs = 66; // all pairs of twelve nodes

struct PairRoots {
    NodePair nodes;
    std::array<std::optional<ClientTreePath::Branch>, 2> roots = {};

    // Returns -1 unless both nodes have answered, with different roots.
    qint64 keysApart() const
    {
        const auto& [left, right] = roots;
        return left && right && *left != *right ? std::abs(left->objects - right->objects) : -1;
    }
};

// Neighbours in the list come first, so that many nodes are in some pair.
std::vector<PairRoots> pairsAmong(const QStringList& nodes)
{
    std::vector<PairRoots> pairs;
    for (qsizetype distance = 1; distance < nodes.size(); ++distance) {
        for (qsizetype i = 0; i + distance < nodes.size() && pairs.size() < mostComparedPairs; ++i)
            pairs.push_back({.nodes = {nodes.at(i), nodes.at(i + distance)}});
    }
    return pairs;
}

QList<NodePair> differingAmong(std::vector<PairRoots> pairs)
{
    std::ranges::stable_sort(pairs, std::greater(), &PairRoots::keysApart);
    QList<NodePair> differing;
    for (const PairRoots& pair : pairs) {
        if (pair.keysApart() >= 0)
            differing.append(pair.nodes);
    }
    return differing;
}

// Finds two replicas whose hash trees differ, by comparing their roots. GUI thread.
// Compares pairs of the nodes; in a large cluster only some pairs. Calls `found` with the pairs that differ,
// unless there are none. The pair whose counts of keys differ most is first. Deleting `context` cancels.
void findDifferingPair(ClusterSource& source, const QStringList& nodes, QObject* context,
                       const std::function<void(const QList<NodePair>&)>& found)
{
    const auto pairs = std::make_shared<std::vector<PairRoots>>(pairsAmong(nodes));
    const auto awaited = std::make_shared<size_t>(2 * pairs->size());
    for (PairRoots& pair : *pairs) {
        for (size_t side = 0; side < pair.nodes.size(); ++side) {
            const auto take = [pairs, awaited, found,
                               root = &pair.roots.at(side)](const ClientResult<ClientTreePath>& path) {
                if (path)
                    *root = path->root;
                if (--*awaited > 0)
                    return;
                if (const QList<NodePair> differing = differingAmong(*pairs); !differing.isEmpty())
                    found(differing);
            };
            askTreePath(source.clientOf(pair.nodes.at(side)), {.peer = pair.nodes.at(1 - side)}, {}, context,
                        take);
        }
    }
}

enum KeyColumn { KeyName, KeySlot, FirstCopy, SecondCopy };

TextCell verdictCell(ComparedKey::Verdict verdict, const NodePair& nodes)
{
    using enum ComparedKey::Verdict;
    switch (verdict) {
    case Equal:
        return {TreesView::tr("equal"), FontRole::Secondary};
    case FirstIsBehind:
    case SecondIsBehind:
        return {TreesView::tr("%1 is behind").arg(nodes[verdict == FirstIsBehind ? 0 : 1]), FontRole::Body,
                Health::Warning};
    case BothAreBehind:
        return {TreesView::tr("each lacks a write"), FontRole::Body, Health::Warning};
    case OtherBytes:
        return {TreesView::tr("stored differently"), FontRole::Body, Health::Warning};
    case Unreadable:
        break;
    }
    return {TreesView::tr("cannot be compared"), FontRole::Body, Health::Bad};
}

} // namespace

TreesView::TreesView(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_watch(context.session)
    , m_headline(new ElidedLabel(QStringLiteral("headline"), this))
    , m_explanation(makeParagraph({}, QStringLiteral("secondary"), this, "treesExplanation"))
    , m_canvas(new TreeCanvas(context, m_watch, this))
    , m_keysTitle(new ElidedLabel(QStringLiteral("strong"), this))
    , m_keys(new TextTable(context.theme,
                           {{tr("Key")}, {tr("Slot"), 70, Qt::AlignRight}, {}, {}, {tr("Comparison"), 170}},
                           this))
{
    m_headline->setObjectName(QStringLiteral("treesHeadline"));
    m_keysTitle->setObjectName(QStringLiteral("comparedSlots"));
    m_keys->setObjectName(QStringLiteral("comparedKeys"));
    m_keys->allowSorting();
    m_keys->setAccessibleName(tr("The keys below the chosen branch"));
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->addLayout(buildHead());
    layout->addWidget(m_explanation);
    layout->addSpacing(8);
    layout->addWidget(m_canvas, 1);
    layout->addSpacing(8);
    layout->addWidget(m_keysTitle);
    layout->addWidget(m_keys, 1);
    layout->addStretch(0); // keeps everything at the top while there are no keys to show
    forwardFocus(this, m_canvas);
    connect(&m_watch, &TreeWatch::changed, this, &TreesView::showTrees);
    connect(&context.session, &Session::factsChanged, this, [this] {
        const QStringList names = candidates(m_watch.range());
        if (isVisible() && (!names.contains(m_watch.nodes()[0]) || !names.contains(m_watch.nodes()[1]))) {
            choose(m_watch.nodes(), m_watch.range());
            lookForDifference();
        }
    });
    connect(m_keys, &TextTable::opened, this, [this](const QByteArray& bytes) {
        if (const Result<Key> key = Key::fromBytes(bytes)) {
            m_context.session.select(*key);
            m_context.openPage(QStringLiteral("live"), {});
        }
    });
}

QLayout* TreesView::buildHead()
{
    m_nodeButtons = {makeNodeButton(0), makeNodeButton(1)};
    m_allSlots = makeActButton(tr("All slots"), tr("A"), [this] { compare(m_watch.nodes()); });
    m_next = makeActButton(tr("Next difference"), tr("N"), [this] { m_watch.moveToNextDifference(); });
    m_repair = makeActButton(tr("Repair this"), tr("R"), [this] { repair(); });
    m_repair->setProperty("kind", QStringLiteral("primary"));
    auto* head = new QHBoxLayout;
    head->setSpacing(6);
    head->addWidget(m_headline, 1);
    for (QPushButton* button : {m_nodeButtons[0], m_nodeButtons[1], m_allSlots, m_next, m_repair})
        head->addWidget(button);
    return head;
}

QPushButton* TreesView::makeNodeButton(size_t side)
{
    auto* button = new QPushButton(this);
    button->setAccessibleName(side == 0 ? tr("The left replica") : tr("The right replica"));
    button->setMinimumWidth(64);
    auto* menu = new QMenu(button);
    button->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu, side] {
        menu->clear();
        for (const QString& name : candidates(m_watch.range())) {
            menu->addAction(name, this, [this, side, name] {
                NodePair nodes = m_watch.nodes();
                if (nodes[1 - side] == name)
                    std::swap(nodes[0], nodes[1]);
                nodes[side] = name;
                m_isPairChosen = true;
                choose(nodes, m_watch.range());
            });
        }
    });
    return button;
}

QPushButton* TreesView::makeActButton(const QString& text, const QString& keys,
                                      const std::function<void()>& run)
{
    auto* button = new QPushButton(text, this);
    button->setToolTip(plainToolTip(tr("%1 (%2)").arg(text, keys)));
    connect(button, &QPushButton::clicked, this, run);
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    connect(action, &QAction::triggered, button, &QPushButton::click);
    addAction(action);
    return button;
}

void TreesView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    NodePair nodes = m_watch.nodes();
    for (QString& node : nodes) {
        if (!m_isPairChosen && !isReachable(node))
            node.clear();
    }
    choose(nodes, m_watch.range());
    m_watch.setActive(true);
    lookForDifference();
}

void TreesView::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_watch.setActive(false);
    m_search.reset();
    m_isPairChosen = false;
}

bool TreesView::isReachable(const QString& node) const
{
    const MemberSnapshot* member = m_context.session.facts().member(node);
    return member != nullptr && member->reachable;
}

void TreesView::lookForDifference()
{
    m_search = std::make_unique<QObject>();
    QStringList nodes = candidates(std::nullopt);
    nodes.removeIf([this](const QString& node) { return !isReachable(node); });
    findDifferingPair(m_context.session.source(), nodes, m_search.get(),
                      [this](const QList<NodePair>& pairs) {
                          const auto isShown = [this](const NodePair& pair) {
                              return std::ranges::is_permutation(pair, m_watch.nodes());
                          };
                          if (!m_isPairChosen && !m_watch.range() && std::ranges::none_of(pairs, isShown))
                              choose(pairs.first(), std::nullopt);
                      });
}

// The replicas of the range, or all members of the ring.
QStringList TreesView::candidates(const std::optional<SlotRange>& range) const
{
    const ClusterFacts& facts = m_context.session.facts();
    QStringList names;
    if (range) {
        for (const int member : facts.ring.primaries(range->last))
            names.append(facts.snapshot.members.at(member).name);
        return names;
    }
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (member.tokens > 0 && !hasLeftRing(member))
            names.append(member.name);
    }
    return names;
}

void TreesView::compare(const NodePair& nodes)
{
    m_isPairChosen = !nodes[0].isEmpty();
    choose(nodes, std::nullopt);
}

void TreesView::compareRange(Slot slot)
{
    const HashRing& ring = m_context.session.facts().ring.hashRing();
    if (!ring.isEmpty())
        choose({}, ring.rangeOf(slot));
}

void TreesView::choose(NodePair nodes, std::optional<SlotRange> range)
{
    QStringList others = candidates(range);
    for (QString& node : nodes) {
        if (!others.removeOne(node))
            node.clear();
    }
    std::ranges::stable_partition(others, [this](const QString& node) { return isReachable(node); });
    for (QString& node : nodes) {
        if (node.isEmpty() && !others.isEmpty())
            node = others.takeFirst();
    }
    if (nodes[0].isEmpty() || nodes[1].isEmpty())
        nodes = {};
    if (nodes != m_watch.nodes() || range != m_watch.range())
        m_watch.compare(nodes, range);
    else
        showTrees();
}

void TreesView::showTrees()
{
    const auto& [left, right] = m_watch.nodes();
    const std::optional<TreePair>& trees = m_watch.trees();
    const bool differs = trees && trees->differsOnPath(0);
    m_headline->setWhole(left.isEmpty()                ? tr("There is nothing to compare")
                         : differs                     ? tr("%1 and %2 differ").arg(left, right)
                         : trees                       ? tr("%1 and %2 are equal").arg(left, right)
                         : m_watch.problem().isEmpty() ? tr("Comparing %1 and %2…").arg(left, right)
                                                       : tr("%1 and %2 cannot be compared").arg(left, right),
                         Qt::ElideRight);
    m_explanation->setText(explanation());
    for (size_t side = 0; side < m_nodeButtons.size(); ++side) {
        m_nodeButtons[side]->setText(m_watch.nodes()[side]);
        m_nodeButtons[side]->setVisible(!left.isEmpty());
        m_keys->setTitle(side == 0 ? FirstCopy : SecondCopy, tr("%1 holds").arg(m_watch.nodes()[side]));
    }
    m_allSlots->setVisible(m_watch.range().has_value());
    m_next->setEnabled(differs);
    setAllowed(m_repair, whyNot(m_context.session.source(), UserRole::Operator),
               trees && trees->differsOnPath(m_watch.cursorLevel()));
    showKeys();
}

QString TreesView::explanation() const
{
    const auto& [left, right] = m_watch.nodes();
    const std::optional<TreePair>& trees = m_watch.trees();
    if (left.isEmpty())
        return tr("Hash trees are compared between two replicas. Add a node to the ring, or raise N.");
    if (!trees)
        return m_watch.problem();
    const QString scope =
        m_watch.range() ? slotRangeWords(*m_watch.range()) : tr("the slots that both replicate");
    const QString held = tr("In %1, %2 holds %3 and %4 holds %5, tombstones included.")
                             .arg(scope, left, counted(trees->onPath(0, 0).objects, tr("key"), tr("keys")),
                                  right, grouped(trees->onPath(1, 0).objects));
    const bool areLinked = trees->paths[0].reachesPeer && trees->paths[1].reachesPeer;
    return held + QLatin1Char(' ') +
           (!areLinked
                ? tr("They cannot reach each other, so repair needs a third replica that reaches both.")
            : trees->differsOnPath(0) ? tr("A slot that clients are writing differs for a moment.")
                                      : tr("Equal roots prove that all keys below them are equal."));
}

void TreesView::showKeys()
{
    const std::optional<ListedKeys>& listed = m_watch.keys();
    m_keysTitle->setVisible(listed.has_value());
    m_keys->setVisible(listed.has_value());
    if (!listed)
        return;
    const ClusterFacts& facts = m_context.session.facts();
    QList<TextRow> rows;
    qint64 differing = 0;
    for (const ComparedKey& key : listed->keys) {
        differing += key.verdict == ComparedKey::Verdict::Equal ? 0 : 1;
        rows.append({key.key,
                     {{visibleBytes(key.key), FontRole::Mono},
                      {grouped(key.slot.value), FontRole::Secondary},
                      {copyWords(facts, key.copies[0])},
                      {copyWords(facts, key.copies[1])},
                      verdictCell(key.verdict, m_watch.nodes())}});
    }
    m_keys->setRows(rows);
    m_keys->setEmptyText(listed->problem.isEmpty()
                             ? tr("Both replicas have no key here in the slots that they share.")
                             : listed->problem);
    const QString title = listed->isComplete ? tr("Keys in %1 · %3 of %2 different")
                                             : tr("Keys in %1 · %3 of the first %2 different");
    m_keysTitle->setWhole(title.arg(slotRangeWords(listed->slots), grouped(rows.size()), grouped(differing)),
                          Qt::ElideRight);
}

// Both nodes are asked, because each of them may reach a replica that the other one does not.
void TreesView::repair()
{
    const bool isOneSlot = m_watch.cursorLevel() == HashTree::leafLevel;
    const std::optional<Slot> slot = isOneSlot ? std::optional(m_watch.trees()->slot) : std::nullopt;
    const auto outcomes = std::make_shared<QStringList>();
    for (const QString& node : m_watch.nodes()) {
        m_context.session.source().clientOf(node).repair(
            slot, this, [this, node, outcomes](const ClientResult<int>& peers) {
                outcomes->append(
                    !peers
                        ? tr("%1 has not begun to repair: %2").arg(node, visibleText(peers.error().message))
                    : *peers == 0 ? tr("%1 reaches no member to repair with.").arg(node)
                                  : tr("%1 is repairing with %2.")
                                        .arg(node, counted(*peers, tr("member"), tr("members"))));
                outcomes->sort();
                m_context.say(outcomes->join(QLatin1Char(' ')));
            });
    }
}

} // namespace ringmaster
