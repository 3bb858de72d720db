// SPDX-License-Identifier: GPL-3.0-or-later
// Two copies of a document are edited at random, and merged. RINGMASTER_JSON_FOLDER names a folder of further
// documents to try.
#include "nodecore/base/json_document.h"
#include "nodecore/client/merge/item_identity.h"
#include "nodecore/client/merge/json_spacing.h"
#include "tests/ui/json_tree.h"
#include "ui/widgets/merge/parts_model.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <array>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

struct RandomEdit {
    enum class Kind { Change, Remove, Insert };
    Kind kind = Kind::Change;
    JsonTree::Way way = {}; // in the original: to the value, or to the container that gets a member
    QByteArray mark = {};   // a text that only this edit writes
    quint32 dice = 0;

    const JsonTree& target() const { return *way.back(); }
    bool passes(const JsonTree* value) const { return std::ranges::count(way, value) > 0; }
};

// A new item looks like its neighbours, and has none of their values.
JsonTree freshLike(JsonTree model, const QByteArray& mark)
{
    model.number = 0;
    if (!model.isContainer())
        model.text = "\"like " + mark.toHex() + '"';
    for (JsonTree& member : model.members)
        member = freshLike(member, mark);
    return model;
}

void apply(const RandomEdit& edit, JsonTree& tree)
{
    if (edit.kind == RandomEdit::Kind::Remove) {
        std::erase_if(tree.find(edit.way[edit.way.size() - 2]->number)->members,
                      [&edit](const JsonTree& member) { return member.number == edit.target().number; });
        return;
    }
    JsonTree& target = *tree.find(edit.target().number);
    const QByteArray marked = '"' + edit.mark + '"';
    if (edit.kind == RandomEdit::Kind::Change) {
        target.text = target.text.startsWith('"') ? target.text.chopped(1) + marked.sliced(1) : marked;
        return;
    }
    JsonTree member{.name = "\"new " + edit.mark.toHex() + '"', .text = marked};
    if (target.isArray() && !edit.target().members.empty() && edit.target().members.front().text == "{") {
        JsonTree item = freshLike(edit.target().members.front(), edit.mark);
        item.members.push_back({.name = "\"new\"", .text = marked});
        member = item;
    }
    target.members.insert(target.members.begin() + ptrdiff_t(edit.dice % (target.members.size() + 1)),
                          member);
}

// Where an item of another writer stands, and the order of fields, are not determined.
JsonTree comparable(JsonTree tree)
{
    for (JsonTree& member : tree.members)
        member = comparable(member);
    std::ranges::stable_sort(tree.members, {}, [&tree](const JsonTree& member) {
        const QByteArray json = member.json();
        const bool isInserted = json.startsWith("\"+") || json.contains("\"new\":\"+");
        return !tree.isArray() ? member.name : isInserted ? json : QByteArray();
    });
    return tree;
}

// True if the edit leaves no way to tell what has become of this value on its way.
bool blurs(const RandomEdit& edit, size_t step)
{
    const JsonTree& value = *edit.way[step];
    const bool isItem = step > 0 && edit.way[step - 1]->isArray();
    const bool editsOwnField = step + 2 == edit.way.size() && edit.kind != RandomEdit::Kind::Insert;
    if (isItem && editsOwnField && !value.isArray() && !likelyIdentifier({edit.target().name}).isEmpty())
        return true;
    const auto isNoText = [](const JsonTree& item) { return !item.text.startsWith('"'); };
    const bool isTuple = value.members.size() <= 5 &&
                         std::ranges::none_of(value.members, &JsonTree::isContainer) &&
                         std::ranges::any_of(value.members, isNoText);
    return value.isArray() && (isTuple || value.hasEqualMembers());
}

bool areIndependent(const RandomEdit& a, const RandomEdit& b)
{
    const auto isWithin = [](const RandomEdit& inner, const RandomEdit& outer) {
        return outer.kind != RandomEdit::Kind::Insert && inner.passes(&outer.target());
    };
    for (size_t step = 0; step < a.way.size() && b.passes(a.way[step]); ++step) {
        if (blurs(a, step) || blurs(b, step))
            return false;
    }
    return !isWithin(a, b) && !isWithin(b, a);
}

int valuesWithin(const JsonTree& tree)
{
    int count = 0;
    tree.walk([&count](const JsonTree::Way& way) { count += way.back()->isContainer() ? 0 : 1; });
    return count;
}

// An item without an id can be recognised only while it keeps more than half of its values.
bool keepsMostOf(const JsonTree& item, const std::vector<RandomEdit>& edits)
{
    int changed = 0;
    for (const RandomEdit& edit : edits) {
        const bool insertsItem = edit.kind == RandomEdit::Kind::Insert && !edit.target().members.empty();
        if (edit.passes(&item))
            changed += 1 + valuesWithin(insertsItem ? edit.target().members.front() : edit.target());
    }
    return 2 * changed < valuesWithin(item);
}

// One document with the edits of two writers.
struct Trial {
    JsonTree original;
    std::vector<JsonTree::Way> ways;
    std::array<std::vector<RandomEdit>, 2> edits;

    Trial(const QByteArray& json, QRandomGenerator& random)
    {
        int numbers = 0;
        original = JsonTree::of(viewOfContent(json), numbers);
        original.walk([this](const JsonTree::Way& way) { ways.push_back(way); });
        for (int count = 0; count < 8; ++count)
            tryToAdd(draw(random, count), size_t(count % 2));
    }
    Q_DISABLE_COPY_MOVE(Trial)

    // Edits gather near each other, where they are hardest to merge.
    RandomEdit draw(QRandomGenerator& random, int count) const
    {
        qint64 at = random.bounded(qint64(ways.size()));
        if (!edits[0].empty() && random.bounded(2) == 0)
            at = std::clamp<qint64>(edits[0].back().target().number + random.bounded(-8, 8), 0,
                                    std::ssize(ways) - 1);
        RandomEdit edit{.way = ways[size_t(at)], .dice = random.generate()};
        edit.kind = edit.target().isContainer() ? RandomEdit::Kind::Insert : RandomEdit::Kind::Change;
        if (at > 0 && random.bounded(3) == 0)
            edit.kind = RandomEdit::Kind::Remove;
        edit.mark = (edit.kind == RandomEdit::Kind::Insert ? "+<" : "=<") + QByteArray::number(count) + '>';
        return edit;
    }

    bool tryToAdd(const RandomEdit& edit, size_t writer)
    {
        const auto isIndependent = [&edit](const RandomEdit& other) { return areIndependent(edit, other); };
        if (!std::ranges::all_of(edits[0], isIndependent) || !std::ranges::all_of(edits[1], isIndependent))
            return false;
        edits.at(writer).push_back(edit);
        if (areSharedItemsKept())
            return true;
        edits.at(writer).pop_back();
        return false;
    }

    bool areSharedItemsKept() const
    {
        const QByteArray sku = "\"sku\"";
        const auto editsId = [&sku](const RandomEdit& edit) { return edit.target().name == sku; };
        const bool keepsIds =
            std::ranges::none_of(edits[0], editsId) && std::ranges::none_of(edits[1], editsId);
        const auto isKept = [&](const JsonTree* item) {
            const auto passes = [item](const RandomEdit& edit) { return edit.passes(item); };
            const bool hasId = keepsIds && std::ranges::count(item->members, sku, &JsonTree::name) > 0;
            return hasId || !item->isContainer() || std::ranges::none_of(edits[1], passes) ||
                   (keepsMostOf(*item, edits[0]) && keepsMostOf(*item, edits[1]));
        };
        return std::ranges::all_of(edits[0], [&isKept](const RandomEdit& edit) {
            for (size_t step = 1; step < edit.way.size(); ++step) {
                if (edit.way[step - 1]->isArray() && !isKept(edit.way[step]))
                    return false;
            }
            return true;
        });
    }

    JsonTree editedBy(const std::vector<size_t>& writers) const
    {
        JsonTree tree = original;
        for (const size_t writer : writers) {
            for (const RandomEdit& edit : edits.at(writer))
                apply(edit, tree);
        }
        return tree;
    }

    MergeVersions versions() const
    {
        MergeVersions all{.names = {u"A"_s, u"B"_s}, .ancestor = original.json()};
        for (const size_t writer : {0U, 1U})
            all.siblings.emplace_back().value = editedBy({writer}).json();
        return all;
    }

    void print(const QString& title) const
    {
        qWarning() << title;
        const MergeDraft draft(versions());
        for (const MergePart& part : draft.parts()) {
            if (part.state == MergePart::State::Same)
                continue;
            qWarning() << fieldName(part.path) << (part.state == MergePart::State::Clash ? "clashes" : "");
            for (const PartContent& content : QList{part.before} + part.versions)
                qWarning("    %.200s", content.value_or("-").constData());
        }
    }
};

QByteArray comparableJson(const QByteArray& json)
{
    int numbers = 0;
    return comparable(JsonTree::of(viewOfContent(json), numbers)).json();
}

// Returns the name of a part that has two cells with different contents and the same look.
QString partWithTwinCells(const MergeDraft& draft, int room)
{
    PartsModel model;
    model.reset(draft);
    model.setRoom(room);
    for (int row = 1; const PartRow& shown : rowsOf(draft, SameParts::Hidden)) {
        QMap<QString, PartContent> contents; // by their look
        for (int column = 1; shown.part && column <= 3; ++column) {
            const MergePart& part = draft.parts().at(*shown.part);
            const PartContent content = column == 1 ? part.before : part.versions.at(column - 2);
            const PartCell cell = model.cellAt(model.index(row, column));
            QString look = cell.excerpts.isEmpty() ? cell.text : QString();
            for (const Excerpt& line : cell.excerpts)
                look += line.text.left(room) + u'\n';
            if (contents.value(look, content) != content)
                return fieldName(part.path);
            contents.insert(look, content);
        }
        ++row;
    }
    return {};
}

// Returns the compact documents of the folder. A name that occurs twice in an object would blur the model.
QList<std::pair<QString, QByteArray>> documentsIn(const QString& folder)
{
    QList<std::pair<QString, QByteArray>> documents;
    for (const QFileInfo& entry :
         folder.isEmpty() ? QFileInfoList() : QDir(folder).entryInfoList(QDir::Files)) {
        QFile file(entry.filePath());
        if (!file.open(QIODevice::ReadOnly))
            qFatal("%s cannot be read", qPrintable(entry.filePath()));
        const QByteArray json = compactJson(file.readAll());
        if (documentFrom(json).isNull())
            qFatal("%s is no JSON", qPrintable(entry.filePath()));
        documents.append({entry.fileName(), json});
    }
    return documents;
}

} // namespace

class MergeDocumentsTest : public QObject {
    Q_OBJECT

    // Calls `check` for each document and seed, until one fails.
    static void forEachTrial(const std::function<void(Trial&, QRandomGenerator&)>& check)
    {
        QList<std::pair<QString, QByteArray>> documents =
            documentsIn(qEnvironmentVariable("RINGMASTER_JSON_FOLDER"));
        for (quint32 seed = 1; seed <= 150; ++seed) {
            QRandomGenerator random(seed);
            documents.append({u"document %1"_s.arg(seed), randomDocument(random)});
        }
        for (const auto& [name, json] : std::as_const(documents)) {
            for (quint32 seed = 1; seed <= 8; ++seed) {
                QRandomGenerator random(seed + quint32(json.size()) * 8);
                Trial trial(json, random);
                check(trial, random);
                if (QTest::currentTestFailed())
                    return trial.print(u"%1, seed %2"_s.arg(name).arg(seed));
            }
        }
    }

private Q_SLOTS:
    void independentEditsMergeWithoutAQuestion()
    {
        int edits = 0;
        forEachTrial([&edits](Trial& trial, QRandomGenerator&) {
            const MergeDraft draft(trial.versions());
            QCOMPARE(draft.openParts(), 0);
            QCOMPARE(comparableJson(draft.value().bytes), comparable(trial.editedBy({0, 1})).json());
            QCOMPARE(partWithTwinCells(draft, 10), QString());
            edits += int(std::min(trial.edits[0].size(), trial.edits[1].size()));
        });
        QVERIFY(QTest::currentTestFailed() || edits > 1000);
    }

    void aClashIsShownAndDoublesNothing()
    {
        int clashes = 0;
        forEachTrial([&clashes](Trial& trial, QRandomGenerator& random) {
            RandomEdit clash;
            bool isAdded = false;
            for (int attempt = 0; attempt < 20 && !isAdded; ++attempt) {
                clash = trial.draw(random, 8);
                isAdded = clash.kind == RandomEdit::Kind::Change && trial.tryToAdd(clash, 0);
            }
            if (!isAdded)
                return;
            const QByteArray expected = comparable(trial.editedBy({0, 1})).json();
            clash.mark = "=<9>";
            trial.edits[1].push_back(clash);
            if (!trial.areSharedItemsKept())
                return;
            MergeDraft draft(trial.versions());
            QCOMPARE(draft.openParts(), 1);
            for (const int room : {10, 24})
                QCOMPARE(partWithTwinCells(draft, room), QString());
            for (int part = 0; part < draft.parts().size(); ++part) {
                if (draft.isOpen(part))
                    draft.choose(part, draft.parts().at(part).versions.first());
            }
            QCOMPARE(comparableJson(draft.value().bytes), expected);
            ++clashes;
        });
        QVERIFY(QTest::currentTestFailed() || clashes > 100);
    }
};

QTEST_MAIN(MergeDocumentsTest)
#include "merge_documents_test.moc"
