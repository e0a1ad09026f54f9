# fish completion for flotilla-cli

complete -c flotilla-cli -n __fish_use_subcommand -f -a run -d 'Run a scenario'
complete -c flotilla-cli -n __fish_use_subcommand -f -a drive -d 'Read scenario commands from standard input'
complete -c flotilla-cli -n __fish_use_subcommand -f -a serve -d 'Run a cluster for external clients'
complete -c flotilla-cli -n __fish_use_subcommand -f -a client -d 'Send commands to a cluster of serve'
complete -c flotilla-cli -n __fish_use_subcommand -f -a render -d 'Draw a run'
complete -c flotilla-cli -n __fish_use_subcommand -f -a check -d 'Check a trace for violations'
complete -c flotilla-cli -n __fish_use_subcommand -f -a explore -d 'Search for a run that violates a safety property'
complete -c flotilla-cli -n __fish_use_subcommand -f -a recorder -d 'Write the file that lets your own Raft record itself'
complete -c flotilla-cli -n __fish_use_subcommand -f -a repeat -d 'Run a command many times'
complete -c flotilla-cli -n __fish_use_subcommand -f -a etcd -d 'Run a scenario on real etcd members'
complete -c flotilla-cli -n __fish_use_subcommand -f -a watch -d 'Show the state of a running etcd cluster'
complete -c flotilla-cli -n __fish_use_subcommand -f -a question -d 'Print a practice question'
complete -c flotilla-cli -n __fish_use_subcommand -f -a grade -d 'Grade the hand-ins of a class'
complete -c flotilla-cli -n __fish_use_subcommand -f -a sheet -d 'Write an assignment as a PDF'
complete -c flotilla-cli -n __fish_use_subcommand -f -a situation -d 'Judge a table of logs'
complete -c flotilla-cli -n __fish_use_subcommand -f -a bench -d 'Measure the speed'

set -l cluster '__fish_seen_subcommand_from run drive'
complete -c flotilla-cli -n $cluster -l seed -x
complete -c flotilla-cli -n $cluster -l trace -r
complete -c flotilla-cli -n $cluster -l engine -x -a 'nodes pure'
complete -c flotilla-cli -n $cluster -l grant -x -a 'step window'
complete -c flotilla-cli -n $cluster -l data -r
complete -c flotilla-cli -n $cluster -l resume
complete -c flotilla-cli -n $cluster -l durability -x -a 'full os'
complete -c flotilla-cli -n $cluster -l quiet

set -l run '__fish_seen_subcommand_from run'
complete -c flotilla-cli -n $run -l seeds -x
complete -c flotilla-cli -n $run -l story
complete -c flotilla-cli -n $run -l explain
complete -c flotilla-cli -n $run -l json
complete -c flotilla-cli -n $run -l csv
complete -c flotilla-cli -n $run -l plot -r

complete -c flotilla-cli -n '__fish_seen_subcommand_from client' -l port -x
complete -c flotilla-cli -n '__fish_seen_subcommand_from client' -l key -r

set -l serve '__fish_seen_subcommand_from serve'
for option in nodes port speed seed
    complete -c flotilla-cli -n $serve -l $option -x
end
for option in data trace key
    complete -c flotilla-cli -n $serve -l $option -r
end
complete -c flotilla-cli -n $serve -l resume
complete -c flotilla-cli -n $serve -l story
complete -c flotilla-cli -n $serve -l json
complete -c flotilla-cli -n $serve -l words

set -l render '__fish_seen_subcommand_from render'
for option in at from to size scale pace fps seed
    complete -c flotilla-cli -n $render -l $option -x
end
complete -c flotilla-cli -n $render -l out -r
complete -c flotilla-cli -n $render -l bookmarks-only
complete -c flotilla-cli -n $render -l theme -x -a 'light dark contrast contrast-dark print'
complete -c flotilla-cli -n $render -l view -x -a 'servers stage messages'

set -l explore '__fish_seen_subcommand_from explore'
for option in seeds rule servers hours terms entries late memory
    complete -c flotilla-cli -n $explore -l $option -x
end
complete -c flotilla-cli -n $explore -l profile -x -a 'calm swarm both'
complete -c flotilla-cli -n $explore -l out -r
complete -c flotilla-cli -n $explore -l features
complete -c flotilla-cli -n $explore -l disk
complete -c flotilla-cli -n $explore -l flush -x
complete -c flotilla-cli -n $explore -l quiet
complete -c flotilla-cli -n $explore -l shortest
complete -c flotilla-cli -n $explore -l json

set -l etcd '__fish_seen_subcommand_from etcd'
for option in trace program data
    complete -c flotilla-cli -n $etcd -l $option -r
end
complete -c flotilla-cli -n $etcd -l quiet

set -l watch '__fish_seen_subcommand_from watch'
complete -c flotilla-cli -n $watch -l endpoints -x
for option in cacert cert key
    complete -c flotilla-cli -n $watch -l $option -r
end
complete -c flotilla-cli -n $watch -l yes
complete -c flotilla-cli -n $watch -l once

set -l question '__fish_seen_subcommand_from question'
complete -c flotilla-cli -n $question -f -a 'electable who-wins reply repair log-possible committed can-be-lost tolerance stale-read forgets'
complete -c flotilla-cli -n $question -l seed -x
complete -c flotilla-cli -n $question -l grade -x -a 'easy medium hard'
complete -c flotilla-cli -n $question -l json
complete -c flotilla-cli -n $question -l answer -x
complete -c flotilla-cli -n $question -l solution
complete -c flotilla-cli -n $question -l out -r
complete -c flotilla-cli -n $question -l language -x -a 'en zh_CN'

set -l grade '__fish_seen_subcommand_from grade'
complete -c flotilla-cli -n $grade -l out -r
complete -c flotilla-cli -n $grade -l separator -x -a 'comma semicolon'
complete -c flotilla-cli -n $grade -l roster -r
complete -c flotilla-cli -n $grade -l gradebook -r

set -l sheet '__fish_seen_subcommand_from sheet'
complete -c flotilla-cli -n $sheet -l out -r
complete -c flotilla-cli -n $sheet -l key -r
complete -c flotilla-cli -n $sheet -l student -x
complete -c flotilla-cli -n $sheet -l students -r
complete -c flotilla-cli -n $sheet -l paper -x -a 'a4 letter'
complete -c flotilla-cli -n $sheet -l language -x -a 'en zh_CN'

set -l situation '__fish_seen_subcommand_from situation'
complete -c flotilla-cli -n $situation -l json
complete -c flotilla-cli -n $situation -l as -x -a 'text markdown link'
complete -c flotilla-cli -n $situation -l out -r
complete -c flotilla-cli -n $situation -l show -x -a 'history live elect= commit= lose='
complete -c flotilla-cli -n $situation -l figure -r
complete -c flotilla-cli -n $situation -l answers
complete -c flotilla-cli -n $situation -l language -x -a 'en zh_CN'

set -l bench '__fish_seen_subcommand_from bench'
complete -c flotilla-cli -n $bench -l json
complete -c flotilla-cli -n $bench -f -a 'pure timeline branch search elections situation servers guard paint slides window faults etcd'

complete -c flotilla-cli -n '__fish_seen_subcommand_from recorder' -a 'go cpp python'
complete -c flotilla-cli -n '__fish_seen_subcommand_from check' -l together
complete -c flotilla-cli -n '__fish_seen_subcommand_from check' -l json
complete -c flotilla-cli -n '__fish_seen_subcommand_from repeat' -l jobs -x
complete -c flotilla-cli -n '__fish_seen_subcommand_from repeat' -l out -r
