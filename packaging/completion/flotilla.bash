# bash completion for flotilla-cli

_flotilla_cli() {
    local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]} words=
    local cluster="--seed --trace --engine --grant --data --resume --durability --quiet --help"
    COMPREPLY=()
    case $before in
    --engine) words="nodes pure" ;;
    --grant) words="step window" ;;
    --durability) words="full os" ;;
    --theme) words="light dark contrast contrast-dark print" ;;
    --profile) words="calm swarm both" ;;
    --grade) words="easy medium hard" ;;
    --language) words="en zh_CN" ;;
    --separator) words="comma semicolon" ;;
    --paper) words="a4 letter" ;;
    --as) words="text markdown link" ;;
    --show) words="history live elect= commit= lose=" ;;
    --plot | --figure | --students | --roster | --gradebook | --data | --trace | --out | --program | --cacert | --cert | --key)
        compopt -o default
        return
        ;;
    *)
        if [ "$COMP_CWORD" -eq 1 ]; then
            words="run drive serve client render check explore recorder repeat etcd watch question grade sheet situation bench --help --version"
        else
            case ${COMP_WORDS[1]} in
            run) words="$cluster --story --explain --seeds --json --csv --plot" ;;
            drive) words=$cluster ;;
            client) words="--port --key --help" ;;
            serve) words="--nodes --port --key --speed --data --resume --seed --trace --story --json --words --help" ;;
            render) words="--at --from --to --out --size --scale --theme --view --pace --fps --seed --bookmarks-only --help" ;;
            check) words="--together --json --help" ;;
            explore) words="--seeds --profile --rule --servers --features --disk --flush --hours --shortest --terms --entries --late --memory --json --out --quiet --help" ;;
            recorder) words="go cpp python --help" ;;
            repeat) words="--jobs --out --help" ;;
            etcd) words="--trace --program --data --quiet --help" ;;
            watch) words="--endpoints --cacert --cert --key --yes --once --help" ;;
            question)
                words="electable who-wins reply repair log-possible committed can-be-lost tolerance stale-read forgets"
                words+=" --seed --grade --json --answer --solution --out --language --help"
                ;;
            grade) words="--out --separator --roster --gradebook --help" ;;
            sheet) words="--out --key --student --students --paper --language --help" ;;
            situation) words="--json --as --out --show --figure --answers --language --help" ;;
            bench) words="--json pure timeline branch search elections situation servers guard paint slides window faults etcd" ;;
            esac
            [[ $word == -* || ${COMP_WORDS[1]} == bench || ${COMP_WORDS[1]} == question || ( ${COMP_WORDS[1]} == recorder && $COMP_CWORD -eq 2 ) ]] || { compopt -o default; return; }
        fi
        ;;
    esac
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
}
complete -F _flotilla_cli flotilla-cli
