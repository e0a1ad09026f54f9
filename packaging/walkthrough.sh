#!/usr/bin/env bash
# Shows in a terminal what the window would. run.sh calls it where there is no display.
# Usage: walkthrough.sh FLOTILLA_CLI FOLDER: the run is kept in a new folder below that one.
set -euo pipefail

cli=$1
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
scenario=$root/resources/scenarios/walkthrough.flotilla

# Prints a path as one word for the user's shell.
as_word() { # path
    local path=${1#"$PWD"/}
    [[ $path == [[:alnum:]/]*/* ]] || path=./$path
    printf %q "$path"
}

number=1
while [ -e "$2/walkthrough-$number" ] || [ -L "$2/walkthrough-$number" ]; do
    number=$((number + 1))
done
folder=$2/walkthrough-$number

echo
"$cli" run "$scenario" --explain --data "$folder"
echo
echo "The files are kept in $(as_word "$folder")"
if words=$("$cli" render "$scenario" --at end --view stage --size 1366x640 --out "$folder/stage.png" 2>&1); then
    echo "A picture of the stage at the end is in $(as_word "$folder/stage.png")"
else
    echo "No picture of the stage was saved: $words" >&2
fi

command="$(as_word "$root/packaging/run.sh") --cli"
[ -x "$root/packaging/run.sh" ] || command="bash $command"
echo
echo "Next, send messages to these servers and crash them yourself:"
echo "    $command serve --data $(as_word "$folder") --resume"
if command -v sqlite3 >/dev/null; then
    echo "Read the committed messages with another program:"
    echo "    sqlite3 $(as_word "$folder/leader_logs.db") 'SELECT log_index, command FROM commits'"
fi
echo "See all commands. Where they say flotilla-cli, write $command:"
echo "    $command --help"
