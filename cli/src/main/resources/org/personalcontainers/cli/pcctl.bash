# bash completion for pcctl

_pcctl() {
    local line=${COMP_LINE:0:COMP_POINT} words candidate
    # COMP_WORDS is not used, because bash also splits it at = and :.
    # shellcheck disable=SC2162 # a backslash escapes a space
    read -a words <<< "$line"
    [[ $line == *[[:space:]] ]] && words+=("")
    # bash replaces only $2, the part after the last = or :.
    local prefix=${words[${#words[@]} - 1]%"$2"}
    COMPREPLY=()
    while IFS=$'\t' read -r candidate _; do
        if [[ $candidate == :files ]]; then
            compopt -o filenames 2> /dev/null
            while IFS= read -r candidate; do
                COMPREPLY+=("$candidate")
            done < <(compgen -f -- "$2")
        else
            [[ $candidate == *= ]] && compopt -o nospace 2> /dev/null
            COMPREPLY+=("${candidate#"$prefix"}")
        fi
    done < <("${1/#\~/$HOME}" __complete "${words[@]:1}" 2> /dev/null)
}

complete -F _pcctl pcctl
