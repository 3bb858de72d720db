// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/repo/tidy/layout.h"

#include <QMap>
#include <QRegularExpression>

#include <set>

namespace ringmaster::tidy {

Findings checkTopLevel(const QStringList& entries)
{
    static const QStringList agreed{
        QStringLiteral("CMakeLists.txt"),
        QStringLiteral("CMakePresets.json"),
        QStringLiteral("LICENSE"),
        QStringLiteral("README.md"),
        QStringLiteral("app"),
        QStringLiteral("nodecore"),
        QStringLiteral("packaging"),
        QStringLiteral("resources"),
        QStringLiteral("tests"),
        QStringLiteral("ui"),
    };
    // Not the project's: what a build or an editor leaves there (.gitignore names the same).
    static const QRegularExpression personal(
        QStringLiteral(R"(^(build|compile_commands\.json|CMakeUserPresets\.json|.*\.user)$)"));
    Findings findings;
    for (const QString& entry : entries) {
        if (entry.startsWith(QLatin1Char('.')) || agreed.contains(entry) ||
            personal.match(entry).hasMatch()) {
            continue;
        }
        findings.append(
            {entry, 0,
             QStringLiteral("is not one of the agreed names at the top: it belongs into one of %1")
                 .arg(agreed.join(QLatin1String(", ")))});
    }
    return findings;
}

Findings checkReadmes(const QList<SourceFile>& files)
{
    static const QRegularExpression described(
        QStringLiteral(R"(^(nodecore(/\w+)?|ui|app|tests|packaging)$)"));
    QMap<QString, QString> texts;
    QMap<QString, std::set<QString>> subfolders;
    for (const SourceFile& file : files) {
        texts.insert(file.path, file.text);
        const QStringList parts = file.path.split(QLatin1Char('/'));
        for (int depth = 1; depth < parts.size(); ++depth) {
            const QString folder = parts.first(depth).join(QLatin1Char('/'));
            if (!described.match(folder).hasMatch()) {
                break;
            }
            auto& names = subfolders[folder];
            if (depth + 1 < parts.size()) {
                names.insert(parts[depth] + QLatin1Char('/'));
            }
        }
    }
    Findings findings;
    for (auto each = subfolders.cbegin(); each != subfolders.cend(); ++each) {
        const QString readme = each.key() + QLatin1String("/README.md");
        if (!texts.contains(readme)) {
            findings.append(
                {readme, 0,
                 QStringLiteral("is missing: a paragraph or two on what this folder is, and why")});
            continue;
        }
        for (const QString& name : each.value()) {
            if (!texts[readme].contains(name)) {
                findings.append({readme, 0, QStringLiteral("does not say what %1 is").arg(name)});
            }
        }
    }
    return findings;
}

Findings checkClassNames(const QList<SourceFile>& files)
{
    static const QRegularExpression opens(QStringLiteral(R"(^namespace ([\w:]+) \{)"));
    static const QRegularExpression defines(QStringLiteral(R"(^(?:class|struct) (\w+) (?:final|:|\{))"));
    QMap<QString, QString> homes;
    Findings findings;
    for (const SourceFile& file : files) {
        const QStringList lines = file.isHeader() ? file.lines() : QStringList();
        QStringList scope;
        for (int i = 0; i < lines.size(); ++i) {
            if (const auto opened = opens.match(lines[i]); opened.hasMatch()) {
                scope.append(opened.captured(1));
            } else if (lines[i].startsWith(QLatin1String("} // namespace ")) && !scope.isEmpty()) {
                scope.removeLast();
            } else if (const auto defined = defines.match(lines[i]); defined.hasMatch()) {
                const QString name = (scope + QStringList{defined.captured(1)}).join(QLatin1String("::"));
                if (homes.contains(name))
                    findings.append(
                        {file.path, i + 1,
                         QStringLiteral("%1 defines %2, too: rename one of them").arg(homes[name], name)});
                homes.insert(name, file.path);
            }
        }
    }
    return findings;
}

Findings checkClassSizes(const QList<SourceFile>& files)
{
    struct Size {
        Finding first;
        qsizetype functions = 0;
        qsizetype lines = 0;
    };
    // clang-format begins a definition in the first column, and ends it there with a brace.
    static const QRegularExpression defines(
        QStringLiteral(R"(^(?:[^\s(][^(=]*?[ &*])?((?:[A-Z]\w*::)+)(?:~?\w+|operator\S+)\(.*(?<!;)$)"));
    QMap<std::pair<QString, QString>, Size> sizes; // by folder and class
    for (const SourceFile& file : files) {
        if (!file.path.endsWith(QLatin1String(".cpp")) || file.path.startsWith(QLatin1String("tests/")))
            continue;
        const QStringList lines = file.codeLines();
        Size* open = nullptr;
        for (int i = 0; i < lines.size(); ++i) {
            if (const auto defined = defines.match(lines[i]); defined.hasMatch()) {
                open = &sizes[{file.path.section(QLatin1Char('/'), 0, -2), defined.captured(1).chopped(2)}];
                if (++open->functions == 1)
                    open->first = {file.path, i + 1, {}};
            }
            if (open != nullptr)
                ++open->lines;
            if (lines[i].startsWith(QLatin1Char('}')) || lines[i] == QLatin1String("{}"))
                open = nullptr;
        }
    }
    Findings findings;
    for (auto [place, size] : sizes.asKeyValueRange()) {
        size.first.message =
            QStringLiteral(
                "%1 has %2 functions of %3 lines together: take out an object with a job of its own")
                .arg(place.second)
                .arg(size.functions)
                .arg(size.lines);
        if (size.functions > mostFunctionsInAClass || size.lines > mostLinesInAClass)
            findings.append(size.first);
    }
    return findings;
}

} // namespace ringmaster::tidy
