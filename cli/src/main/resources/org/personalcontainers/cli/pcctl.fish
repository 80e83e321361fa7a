# fish completion for pcctl

function __pcctl_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program $words[1]
    set -e words[1]
    for line in ($program __complete $words "$current" 2>/dev/null)
        if test "$line" = :files
            # An unknown command gets the default completion, which is file names.
            complete -C "__pcctl_files $current"
        else
            printf '%s\n' $line
        end
    end
end

complete -c pcctl -f -a '(__pcctl_complete)'
