// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/command/command_link.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/prefix_slip.h"
#include "nodecore/base/utf8.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScreen>
#include <QVBoxLayout>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QStringList connectionOptions(ClusterSource& source, const QStringList& given)
{
    QStringList options;
    const MemberSnapshot* const member = memberToConnectTo(source.snapshot().members);
    const QUrl node = member != nullptr ? member->url() : source.client().nodes().value(0);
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

CommandLink::Script scriptOf(ClusterSource& source, CommandLink::Arguments arguments)
{
    return [&source, arguments = std::move(arguments)] {
        const QStringList words = arguments();
        return words.isEmpty() ? QString() : ringctlLine(source, words);
    };
}

// Returns the command's button "Copy".
QWidget* addCommandTo(QFrame* popup, QBoxLayout* layout, const CommandLink::Command& command, int height)
{
    QPushButton* copy = makeLink(CommandLink::tr("Copy"), popup);
    copy->setAutoDefault(true);
    QObject::connect(copy, &QPushButton::clicked, popup, [popup, lines = command.lines] {
        QGuiApplication::clipboard()->setText(lines);
        popup->close();
    });
    auto* text = new QPlainTextEdit(visibleLines(command.lines), popup);
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    text->setFixedSize(560, height);
    text->setAccessibleName(command.title);
    auto* head = new QHBoxLayout;
    head->addWidget(makeLabel(command.title, u"strong"_s, popup), 1);
    head->addWidget(copy);
    layout->addLayout(head);
    layout->addWidget(text);
    return copy;
}

bool needsLiteral(const QStringList& arguments)
{
    if (arguments.value(1) == u"add" && (arguments.first() == u"strict" || arguments.first() == u"index"))
        return std::ranges::any_of(arguments, isSlipInKeptPrefix);
    const qsizetype at = arguments.indexOf(QRegularExpression(u"(?s)--prefix(=.*)?"_s));
    return at >= 0 && isSlipInPrefix(arguments.value(arguments[at].contains(u'=') ? at : at + 1));
}

} // namespace

QString ringctlLine(ClusterSource& source, const QStringList& arguments)
{
    const qsizetype end = arguments.indexOf(u"--"_s);
    QStringList words = end < 0 ? arguments : arguments.first(end);
    if (needsLiteral(arguments))
        words += u"--literal"_s;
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
    : CommandLink(scriptOf(source, std::move(arguments)), parent)
{}

CommandLink::CommandLink(Script script, QWidget* parent)
    : QPushButton(u"ringctl"_s, parent)
    , m_script(std::move(script))
    , m_title(tr("The same in a terminal"))
{
    setObjectName(u"commandLink"_s);
    setProperty("kind", u"link"_s);
    setAutoDefault(false);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setToolTip(tr("Show the command that does this in a terminal"));
    setAccessibleName(toolTip());
    connect(this, &QPushButton::clicked, this, &CommandLink::showCommands);
}

void CommandLink::gatherFrom(QWidget* page, const QString& title)
{
    m_page = page;
    m_title = title;
}

QList<CommandLink::Command> CommandLink::commands() const
{
    QList<Command> all{{m_title, command()}};
    for (const PartCommand* part :
         m_page != nullptr ? m_page->findChildren<PartCommand*>() : QList<PartCommand*>()) {
        if (qobject_cast<QWidget*>(part->parent())->isVisibleTo(m_page))
            all.append(part->command());
    }
    all.removeIf([](const Command& each) { return each.lines.isEmpty(); });
    return all;
}

void CommandLink::showCommands()
{
    auto* popup = new QFrame(window(), Qt::Popup);
    popup->setObjectName(u"commandPopup"_s);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setProperty("card", u"panel"_s);
    auto* layout = new QVBoxLayout(popup);
    layout->setSpacing(4);
    const QList<Command> all = commands();
    QList<QWidget*> copies;
    for (const Command& each : all)
        copies += addCommandTo(popup, layout, each, all.size() > 2 ? 52 : 96);
    if (all.isEmpty())
        layout->addWidget(makeLabel(tr("Fill in the fields first."), u"secondary"_s, popup));
    popup->adjustSize();

    const QRect room = screen()->availableGeometry();
    QRect place(QPoint(), popup->size());
    place.moveTopRight(mapToGlobal(rect().bottomRight()));
    if (place.bottom() > room.bottom())
        place.moveBottom(mapToGlobal(QPoint()).y());
    place.moveTo(std::max(place.left(), room.left()), std::max(place.top(), room.top()));
    popup->move(place.topLeft());
    popup->show();
    copies.value(0, popup)->setFocus();
}

PartCommand::PartCommand(QString title, CommandLink::Script script, QWidget* part)
    : QObject(part)
    , m_title(std::move(title))
    , m_script(std::move(script))
{}

PartCommand::PartCommand(QString title, ClusterSource& source, CommandLink::Arguments arguments,
                         QWidget* part)
    : PartCommand(std::move(title), scriptOf(source, std::move(arguments)), part)
{}

} // namespace ringmaster
