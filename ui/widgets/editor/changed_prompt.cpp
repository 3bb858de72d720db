// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/changed_prompt.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/merge/line_merge.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/values/diff_view.h"
#include "ui/widgets/values/editable_text.h"
#include "ui/widgets/values/value_text.h"

#include <QGridLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isJsonValue(const QByteArray& value)
{
    return detectKind(value) == ValueKind::Json;
}

EditMerge mergeTwo(const QByteArray& ancestor, const QByteArray& theirs, const QByteArray& yours)
{
    if (yours == ancestor || theirs == yours)
        return {theirs};
    if (theirs == ancestor)
        return {yours};
    if (!isUtf8(ancestor) || !isUtf8(theirs) || !isUtf8(yours))
        return {};
    const LineMerge lines = mergeLines(textFromUtf8(ancestor), textFromUtf8(theirs), textFromUtf8(yours));
    const bool areJson = isJsonValue(ancestor) && isJsonValue(theirs) && isJsonValue(yours);
    if (!areJson || (lines.clashes == 0 && isJsonValue(lines.text.toUtf8())))
        return {lines.text.toUtf8(), lines.clashes};
    const JsonMerge json = mergeJson(ancestor, theirs, yours);
    const std::optional<EditableText> style = EditableText::of(yours, EditForm::Json);
    const std::optional<QByteArray> text = indentedWithin(json.json, EditableText::mostBytes);
    return {style && text ? style->valueOf(textFromUtf8(*text)).value_or(json.json) : json.json,
            static_cast<int>(json.clashes.size())};
}

QString mergeHeading(const EditMerge& merge)
{
    if (merge.clashes == 0)
        return ChangedPrompt::tr("The merge has both changes");
    const QString places = counted(merge.clashes, ChangedPrompt::tr("place"), ChangedPrompt::tr("places"));
    return isJsonValue(*merge.value)
               ? ChangedPrompt::tr("The merge. Both have changed %1; yours is taken there").arg(places)
               : ChangedPrompt::tr("The merge. Both have changed %1; the lines of both are kept").arg(places);
}

} // namespace

EditMerge mergeEdit(const QByteArray& ancestor, const QList<ClientSibling>& theirs, const QByteArray& yours)
{
    EditMerge merge;
    for (const ClientSibling& sibling : theirs) {
        if (sibling.deleted)
            continue;
        const EditMerge next = mergeTwo(ancestor, sibling.value, merge.value.value_or(yours));
        if (!next.value)
            return {};
        merge = {next.value, merge.clashes + next.clashes};
    }
    return merge;
}

ChangedPrompt::ChangedPrompt(const Versions& versions, const Theme& theme, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"changedPrompt"_s);
    setWindowTitle(tr("The key has changed"));
    resize(860, 540);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(24, 20, 24, 20);
    auto* title = new ElidedLabel(u"headline"_s, this);
    title->setWhole(
        tr("%1 has changed since you opened it. This save has written nothing.").arg(versions.key));
    grid->addWidget(title, 0, 0, 1, 3);
    const auto addView = [&](const QString& heading, int row, int column, int columns) {
        auto* view = new DiffView(theme, this);
        view->setAccessibleName(heading);
        grid->addWidget(makeLabel(heading, u"strong"_s, this), row, column, 1, columns);
        grid->addWidget(view, row + 1, column, 1, columns);
        return view;
    };
    addView(tr("The ancestor, as you opened it"), 1, 0, 1)->setValue(versions.ancestor);
    QStringList theirs;
    for (const ClientSibling& sibling : versions.theirs) {
        if (versions.theirs.size() > 1)
            theirs += sibling.deleted ? tr("A delete:") : tr("A sibling:");
        theirs +=
            differenceOf(versions.ancestor, sibling.deleted ? std::nullopt : std::optional(sibling.value));
    }
    addView(tr("Theirs"), 1, 1, 1)
        ->setPlainText(theirs.isEmpty() ? tr("The key is deleted, or has expired.") : theirs.join(u'\n'));
    addView(tr("Yours"), 1, 2, 1)->setValues(versions.ancestor, versions.yours);

    auto* buttons = new QHBoxLayout;
    const auto addButton = [&](const QString& text, const QString& name, std::function<void()> act) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(name);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, [this, act = std::move(act)] {
            accept();
            act();
        });
        buttons->addWidget(button);
        return button;
    };
    addButton(tr("Cancel"), u"cancel"_s, [] {});
    buttons->addStretch(1);
    addButton(tr("Discard yours"), u"takeTheirs"_s, [this] { Q_EMIT theirsChosen(); });
    QPushButton* first = addButton(tr("Go on with yours"), u"takeYours"_s,
                                   [this, yours = versions.yours] { Q_EMIT chosen(yours); });
    if (const EditMerge merge = mergeEdit(versions.ancestor, versions.theirs, versions.yours); merge.value) {
        addView(mergeHeading(merge), 3, 0, 3)->setValues(versions.ancestor, merge.value);
        first = addButton(tr("Go on with the merge"), u"takeMerge"_s,
                          [this, value = *merge.value] { Q_EMIT chosen(value); });
    }
    first->setProperty("kind", u"primary"_s);
    first->setDefault(true);
    first->setFocus();
    grid->addLayout(buttons, 5, 0, 1, 3);
}

} // namespace ringmaster
