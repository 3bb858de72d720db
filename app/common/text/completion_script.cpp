// SPDX-License-Identifier: GPL-3.0-or-later
// The scripts that completion.h declares.
#include "app/common/text/completion.h"

#include <QMap>

namespace ringmaster::cli {

namespace {

// Readline may split words at ':' and '='; then it replaces only the part after the last of them.
constexpr auto bashScript = R"script(# bash completion for ringctl and ringnode
_ringctl() {
    local program=$1 line=${COMP_LINE:0:COMP_POINT} typed breaks kept= word help
    [[ ${program##*/} == ringctl ]] || program=ringctl
    typed=${line##*[^\\][[:space:]]}
    breaks=${COMP_WORDBREAKS//[^:=]/}
    [[ -n $breaks && $typed == *[$breaks]* ]] && kept=${typed%"${typed##*[$breaks]}"}
    COMPREPLY=()
    while IFS=$'\t' read -r word help; do
        case $word in
            :files) compopt -o filenames; mapfile -t COMPREPLY < <(compgen -f -- "${typed#"$kept"}") ;;
            :folders) compopt -o filenames; mapfile -t COMPREPLY < <(compgen -d -- "${typed#"$kept"}") ;;
            *) printf -v word %q "$word"; COMPREPLY+=("${word#"$kept"}") ;;
        esac
    done < <("$program" __complete "$line" 2>/dev/null)
}
complete -F _ringctl ringctl ringnode
)script";

constexpr auto zshScript = R"script(#compdef ringctl ringnode
_ringctl() {
    local program=${words[1]} word help
    local -a found
    [[ ${program:t} == ringctl ]] || program=ringctl
    while IFS=$'\t' read -r word help; do
        case $word in
            :files) compset -P '--*='; _files; return ;;
            :folders) compset -P '--*='; _files -/; return ;;
            *) found+=("${word//:/\\:}${help:+:$help}") ;;
        esac
    done < <($program __complete "${(j: :)words[1,CURRENT-1]} $PREFIX" 2>/dev/null)
    _describe ringctl found
}
if [[ ${funcstack[1]} == _ringctl ]]; then _ringctl "$@"; else compdef _ringctl ringctl ringnode; fi
)script";

constexpr auto fishScript = R"script(# fish completion for ringctl and ringnode
function __ringctl_complete
    set -l program (commandline -opc)[1]
    string match -qr '(^|/)ringctl$' -- $program; or set program ringctl
    for found in ($program __complete (commandline -cp) 2>/dev/null)
        switch $found
            case ':files*'
                __fish_complete_path (commandline -ct)
            case ':folders*'
                __fish_complete_directories (commandline -ct)
            case '*'
                echo $found
        end
    end
end
complete -c ringctl -f -a '(__ringctl_complete)'
complete -c ringnode -f -a '(__ringctl_complete)'
)script";

} // namespace

std::optional<QString> completionScript(const QString& shell)
{
    const QMap<QString, const char*> scripts{{QStringLiteral("bash"), bashScript},
                                             {QStringLiteral("zsh"), zshScript},
                                             {QStringLiteral("fish"), fishScript}};
    if (!scripts.contains(shell))
        return std::nullopt;
    return QString::fromLatin1(scripts.value(shell));
}

} // namespace ringmaster::cli
