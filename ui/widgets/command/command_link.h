// SPDX-License-Identifier: GPL-3.0-or-later
// The small link "ringctl". It opens the commands that do the same in a terminal, to be copied. A page or a
// dialog has one such link; the parts of a page add their commands to it as PartCommands.
#pragma once

#include <QPushButton>

#include <functional>

namespace ringmaster {

class ClusterSource;

// Returns a line for a POSIX shell that runs ringctl with these arguments on the window's cluster, as the
// window's user. It contains no secret. arguments: for example {"user", "add", "ada"}; they may contain "--".
// With "--dir" among them the command is about a local folder, and gets no address.
QString ringctlLine(ClusterSource& source, const QStringList& arguments);
// Returns the last arguments of a command about one key: "--" if needed, the key, and `after`. A key that is
// no text becomes --key-base64.
QStringList keyArguments(const QByteArray& key, const QStringList& after = {});

class CommandLink : public QPushButton {
    Q_OBJECT
public:
    // Returns the arguments of ringctl for the act as it stands; empty if the act is not complete yet.
    using Arguments = std::function<QStringList()>;
    // For acts that take several commands, or a pipe: returns whole lines, made with ringctlLine().
    using Script = std::function<QString()>;

    // source: must outlive the link.
    CommandLink(ClusterSource& source, Arguments arguments, QWidget* parent = nullptr);
    explicit CommandLink(Script script, QWidget* parent = nullptr);

    struct Command {
        QString title;
        QString lines;
    };

    // Adds the PartCommands of the visible parts of `page`. title: of the link's own command.
    void gatherFrom(QWidget* page, const QString& title);
    QString command() const { return m_script(); }
    // The link's own command comes first. Acts that are not complete yet are left out.
    QList<Command> commands() const;

private:
    void showCommands();

    Script m_script;
    QString m_title;
    QWidget* m_page = nullptr; // an ancestor
};

// A command that the link of a page shows while `part` is visible. It is a child of `part`.
class PartCommand : public QObject {
    Q_OBJECT
public:
    PartCommand(QString title, CommandLink::Script script, QWidget* part);
    PartCommand(QString title, ClusterSource& source, CommandLink::Arguments arguments, QWidget* part);

    CommandLink::Command command() const { return {m_title, m_script()}; }

private:
    QString m_title;
    CommandLink::Script m_script;
};

} // namespace ringmaster
