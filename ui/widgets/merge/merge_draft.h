// SPDX-License-Identifier: GPL-3.0-or-later
// The versions of a key, cut into parts, with what a person has chosen so far. A plain value that is cheap to
// copy: undo keeps earlier drafts.
#pragma once

#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/node_client.h"
#include "ui/widgets/values/editable_text.h"

#include <QMap>
#include <QSet>

namespace ringmaster {

struct MergeVersions {
    QList<ClientSibling> siblings = {}; // the oldest first
    QStringList names = {};             // one for each sibling: "A", "Yours"
    PartContent ancestor = {};          // what all writers had read; nothing: not known
    QList<MergeFork> forks = {};        // as forksOf() returns them
};

class MergeDraft {
public:
    enum class Form { Fields, Lines, Whole };
    // Versions that are larger together, with their ancestors, are chosen whole.
    static constexpr qsizetype mostSplitBytes = 4 * 1024 * 1024;

    MergeDraft() = default;
    // REQUIRES: at least one sibling has a value.
    explicit MergeDraft(MergeVersions versions);

    const MergeVersions& versions() const { return m_versions; }
    Form form() const { return m_form; }
    bool isTooLargeToSplit() const;
    // Each part has a content for each sibling. Form::Whole has one part.
    const QList<MergePart>& parts() const { return m_parts; }
    // With a delete among the versions, the first part decides whether the key stays.
    bool decidesDelete(int part) const { return m_hasDelete && part == 0; }
    // Returns nothing unless the array at this path is cut into items.
    std::optional<ItemMatching> matchingOf(const QByteArrayList& path) const;
    // Returns the path with its items named by what identifies them.
    QByteArrayList named(const QByteArrayList& path) const { return namedPath(path, m_arrays); }
    // For Form::Lines: see LineParts.
    const QByteArray& lineEnd() const { return m_lineEnd; }
    const ChosenFields& chosenFields() const { return m_chosenFields; }

    // Cuts the array at this path anew, and forgets the choices within it. field: see ItemMatching.
    void matchItems(const QByteArrayList& path, const QByteArray& field);
    // Replaces all earlier choices by one version, with its content type and expiry.
    void take(int version);
    // Both replace a typed value.
    void choose(int part, const PartContent& content);
    void typePart(int part, const QString& text); // for JSON; an empty text removes the field
    // Takes back the choice for a part.
    void reopen(int part);
    // For a part whose lines an edit has mixed with those of a neighbour. No version can replace them then.
    void blur(int part) { m_choices.blurredParts.insert(part); }
    bool isBlurred(int part) const { return m_choices.blurredParts.contains(part); }
    // The whole value, in place of its parts.
    void type(const TypedValue& value) { m_choices.typed = value; }

    bool hasSameChoices(const MergeDraft& other) const;
    // Returns true if `next` lacks a whole value or lines that were typed here.
    bool losesTextIn(const MergeDraft& next) const;
    const std::optional<TypedValue>& typed() const { return m_choices.typed; }
    // Returns the version of the last take(), whatever has been chosen or typed since.
    std::optional<int> startingVersion() const { return m_choices.version; }
    // Returns the version that is written as it is, if there is one.
    std::optional<int> takenVersion() const;
    bool isOpen(int part) const;    // a clash that waits for a choice
    bool isInvalid(int part) const; // a typed field that is no JSON
    int openParts() const;
    std::optional<int> firstInvalidPart() const;
    PartContent contentOf(int part) const;
    // Returns the text to edit for typePart(); nothing if a small editor would not keep the part's bytes.
    std::optional<QString> textOf(int part) const;

    bool isComplete() const;
    bool deletesKey() const;
    // Returns the content type and the expiry of value(), without its bytes.
    WholeValue keptFacts() const;
    // REQUIRES: isComplete() and not deletesKey().
    WholeValue value() const;

private:
    struct Choices {
        std::optional<int> version = {}; // for all parts that are not in `parts`
        QMap<int, PartContent> parts = {};
        QList<int> invalidParts = {};
        QSet<int> blurredParts = {};
        std::optional<TypedValue> typed = {};
    };

    QByteArrayList values() const; // without the deletes
    void split();
    bool splitFields();
    void addDeletes();
    QByteArray bytes() const;

    MergeVersions m_versions;
    Form m_form = Form::Whole;
    QList<MergePart> m_parts;
    QMap<QByteArrayList, ItemMatching> m_arrays;
    ChosenFields m_chosenFields;
    QByteArray m_lineEnd;
    bool m_hasDelete = false;
    Choices m_choices;
};

} // namespace ringmaster
