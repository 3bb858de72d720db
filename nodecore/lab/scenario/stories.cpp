// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/stories.h"

#include "nodecore/lab/scenario/parser.h"

#include <QFile>

// The resources of a static library must be named, outside of any namespace.
static void loadStoryResources()
{
    Q_INIT_RESOURCE(stories);
}

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

QList<Story> readStories()
{
    loadStoryResources();
    QList<Story> all;
    for (const QString& name :
         {u"placement"_s, u"failover"_s, u"hinted-handoff"_s, u"conflict"_s, u"vector-clocks"_s,
          u"last-write-wins"_s, u"stale-read"_s, u"read-repair"_s, u"anti-entropy"_s, u"deleted"_s, u"join"_s,
          u"split"_s, u"cart-and-lock"_s, u"three-answers"_s, u"swizzle"_s}) {
        QFile file(u":/ringmaster/stories/%1.ring"_s.arg(name));
        const QByteArray source = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        const Result<Script> script = parseScript(source, name);
        if (!script)
            qFatal("A built-in story is invalid: %s", qPrintable(script.error().message));
        all.append({name, source, *script});
    }
    return all;
}

} // namespace

const QList<Story>& stories()
{
    static const QList<Story> all = readStories();
    return all;
}

const Story* storyNamed(const QString& name)
{
    for (const Story& story : stories()) {
        if (story.name == name)
            return &story;
    }
    return nullptr;
}

} // namespace ringmaster::scenario
