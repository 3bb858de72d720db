// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tidy/layout.h"

#include "tests/tidy/house.h"

#include <QMap>
#include <QRegularExpression>

#include <algorithm>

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

Findings checkFolderSizes(const QStringList& paths)
{
    static const QRegularExpression source(QStringLiteral(R"(^((nodecore|ui|app)/.*)/[^/]+\.(h|cpp)$)"));
    QMap<QString, int> counts;
    for (const QString& path : paths) {
        if (const auto match = source.match(path); match.hasMatch()) {
            ++counts[match.captured(1)];
        }
    }
    Findings findings;
    for (auto each = counts.cbegin(); each != counts.cend(); ++each) {
        if (each.value() > mostSourcesInAFolder) {
            findings.append({each.key(), 0,
                             QStringLiteral("holds %1 sources, more than %2: it wants to be two rooms, or to "
                                            "have rooms in it")
                                 .arg(each.value())
                                 .arg(mostSourcesInAFolder)});
        }
    }
    return findings;
}

Findings checkReadmes(const QStringList& paths)
{
    QStringList folders{QStringLiteral("nodecore"), QStringLiteral("packaging"),
                        QStringLiteral("tests/bench"), QStringLiteral("tests/tidy")};
    for (const Room& room : rooms()) {
        folders.append(isOfTheWindow(room) ? QStringLiteral("ui") : room.folder);
    }
    folders.removeDuplicates();
    Findings findings;
    for (const QString& folder : std::as_const(folders)) {
        const QString inside = folder + QLatin1Char('/');
        const bool inUse = std::any_of(paths.begin(), paths.end(),
                                       [&](const QString& path) { return path.startsWith(inside); });
        if (inUse && !paths.contains(inside + QLatin1String("README.md"))) {
            findings.append(
                {inside + QLatin1String("README.md"), 0,
                 QStringLiteral("is missing: a paragraph or two on what this folder is, and why")});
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

} // namespace ringmaster::tidy
