// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/command/command_link.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/utf8.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QScreen>
#include <QVBoxLayout>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList connectionOptions(ClusterSource& source, const QStringList& given)
{
    QStringList options;
    const MemberList up = reachableMembers(source.snapshot().members);
    const QUrl node = up.isEmpty() ? source.client().nodes().value(0) : up.first().url();
    if (!node.isEmpty() && !given.contains(u"--url"_s))
        options << u"--url"_s << node.toString();
    if (const ClusterAccess* access = source.access()) {
        const Login& login = access->login();
        for (const auto& [option, value] : {std::pair{u"--ca"_s, login.files.authority},
                                            {u"--cert"_s, login.files.certificate},
                                            {u"--key"_s, login.files.key},
                                            {u"--user"_s, login.user}}) {
            if (!value.isEmpty())
                options << option << value;
        }
    }
    return options;
}

} // namespace

QString ringctlLine(ClusterSource& source, const QStringList& arguments)
{
    const qsizetype end = arguments.indexOf(u"--"_s);
    QStringList words = end < 0 ? arguments : arguments.first(end);
    if (!words.contains(u"--dir"_s))
        words += connectionOptions(source, words);
    if (end >= 0)
        words += arguments.sliced(end);
    return shellCommand(QStringList{u"ringctl"_s} + words);
}

QStringList keyArguments(const QByteArray& key, const QStringList& after)
{
    const bool isText = visibleBytes(key).toUtf8() == key;
    QStringList words = QStringList{textFromUtf8(isText ? key : key.toBase64())} + after;
    const auto looksLikeOption = [](const QString& word) { return word.startsWith(u'-') && word.size() > 1; };
    if (std::ranges::any_of(words, looksLikeOption))
        words.prepend(u"--"_s);
    if (!isText)
        words.prepend(u"--key-base64"_s);
    return words;
}

CommandLink::CommandLink(ClusterSource& source, Arguments arguments, QWidget* parent)
    : CommandLink(
          [&source, arguments = std::move(arguments)] {
              const QStringList words = arguments();
              return words.isEmpty() ? QString() : ringctlLine(source, words);
          },
          parent)
{}

CommandLink::CommandLink(Script script, QWidget* parent)
    : QPushButton(u"ringctl"_s, parent)
    , m_script(std::move(script))
{
    setObjectName(u"commandLink"_s);
    setProperty("kind", u"link"_s);
    setAutoDefault(false);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setToolTip(tr("Show the command that does this in a terminal"));
    setAccessibleName(toolTip());
    connect(this, &QPushButton::clicked, this, &CommandLink::showCommand);
}

void CommandLink::showCommand()
{
    const QString line = command();
    auto* popup = new QFrame(window(), Qt::Popup);
    popup->setObjectName(u"commandPopup"_s);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setProperty("card", u"panel"_s);
    auto* text = new QPlainTextEdit(visibleLines(line), popup);
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    text->setFixedSize(520, 96);
    text->setAccessibleName(tr("Command"));
    text->setPlaceholderText(tr("Fill in the fields first."));
    auto* copy = new QPushButton(tr("Copy"), popup);
    copy->setEnabled(!line.isEmpty());
    copy->setAutoDefault(true);
    connect(copy, &QPushButton::clicked, popup, [popup, line] {
        QGuiApplication::clipboard()->setText(line);
        popup->close();
    });
    auto* layout = new QVBoxLayout(popup);
    layout->addWidget(makeLabel(tr("The same in a terminal"), u"strong"_s, popup));
    layout->addWidget(text);
    layout->addWidget(copy, 0, Qt::AlignRight);
    popup->adjustSize();

    const QRect room = screen()->availableGeometry();
    QRect place(QPoint(), popup->size());
    place.moveTopRight(mapToGlobal(rect().bottomRight()));
    if (place.bottom() > room.bottom())
        place.moveBottom(mapToGlobal(QPoint()).y());
    place.moveLeft(std::max(place.left(), room.left()));
    popup->move(place.topLeft());
    popup->show();
    copy->setFocus();
}

} // namespace ringmaster
