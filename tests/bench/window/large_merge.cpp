// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/large_merge.h"

#include "tests/bench/window/measures.h"
#include "ui/theme/theme.h"
#include "ui/widgets/merge/merge_view.h"

#include <QPlainTextEdit>

namespace ringmaster::bench {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype documentBytes = qsizetype{1024} * 1024;

// pattern: of one item, with # for its number and ? for its quantity.
// The writers 1 and 2 each change one item in a hundred, and one item in a thousand clashes.
QByteArray documentOf(const QByteArray& pattern, int writer)
{
    const bool isJson = pattern.startsWith('{');
    QByteArray text;
    for (int item = 0; text.size() < documentBytes - 100; ++item) {
        const bool isChanged = item % 100 == 30 * writer || item % 1000 == 0;
        text += QByteArray(pattern)
                    .replace('#', QByteArray::number(item))
                    .replace('?', QByteArray::number(isChanged ? writer : 0));
        text += isJson ? ',' : '\n';
    }
    return isJson ? '[' + text.chopped(1) + ']' : text;
}

void measureOpening(const QByteArray& what, const QByteArray& pattern)
{
    MergeVersions versions{.names = {u"A"_s, u"B"_s}, .ancestor = documentOf(pattern, 0)};
    for (const int writer : {1, 2}) {
        ClientSibling& sibling = versions.siblings.emplace_back();
        sibling.value = documentOf(pattern, writer);
        sibling.dot = u"a:%1"_s.arg(writer);
    }
    const Theme theme(ThemeMode::Light);
    MergeView view(theme);
    view.resize(1030, 500);
    frame([&view] { view.show(); });
    const QByteArray title = "a merge of 1 MiB of " + what + ": opening";
    print(title.constData(), frame([&] { view.setVersions(versions); }), "ms", "500 ms");
    if (auto* editor = view.findChild<QPlainTextEdit*>(u"mergeLines"_s); editor->isVisible()) {
        editor->moveCursor(QTextCursor::Down);
        print("a merge of 1 MiB of lines: a keystroke", frame([editor] { editor->insertPlainText(u"x"_s); }),
              "ms", "50 ms");
    }
}

} // namespace

void measureMerge()
{
    measureOpening("items with an id", R"({"sku":"A-#","name":"Thing #","qty":?,"tags":["a","b"]})");
    measureOpening("items without an id", R"({"at":170#,"who":"user #","qty":?,"tags":["a","b"]})");
    measureOpening("lines", "line # of a text has ? things");
}

} // namespace ringmaster::bench
