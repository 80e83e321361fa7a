#compdef pcctl

_pcctl() {
    local line files result=1
    local -a candidates assignments
    for line in ${(f)"$(${~words[1]} __complete "${(@Q)words[2,CURRENT-1]}" "$PREFIX" 2> /dev/null)"}; do
        case $line in
            :files) files=1 ;;
            *=) assignments+=("$line") ;;
            *) candidates+=("${${line//:/\\:}/$'\t'/:}") ;;
        esac
    done
    _describe pcctl candidates && result=0
    compadd -S '' -a assignments && result=0
    if [[ -n $files ]]; then
        compset -P '--*='
        _files && result=0
    fi
    return result
}

# zsh runs this file as the function itself if it finds the file in fpath.
if [[ $funcstack[1] == _pcctl ]]; then
    _pcctl "$@"
else
    compdef _pcctl pcctl
fi
