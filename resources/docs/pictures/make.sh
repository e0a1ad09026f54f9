#!/usr/bin/env bash
# Makes the pictures of the README and the manual from the scenarios in scenes/.
# Usage: make.sh FOLDER_OF_THE_PROGRAMS [stage|signs|window|animation ..]; without a part, all of them.
# Needs Linux with ImageMagick, Xvfb, xdotool and the font Inter. Places are pixels, so look at the results
# after a change of the layout.
set -euo pipefail

programs=$(realpath "${1:?name the folder that has flotilla and flotilla-cli}")
shift
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
screen='' app=''
trap 'kill $app $screen 2>/dev/null || true; wait; rm -rf "$work"' EXIT

[[ $(fc-list Inter) ]] || { echo "make.sh: the font Inter is missing; install it (fonts-inter)" >&2; exit 1; }
cat > "$work/fonts.conf" <<END
<fontconfig>
  <include>${FONTCONFIG_FILE:-fonts.conf}</include>
  <match><test name="family"><string>sans-serif</string></test>
    <edit name="family" mode="prepend_first" binding="strong"><string>Inter</string></edit></match>
</fontconfig>
END
export FONTCONFIG_FILE=$work/fonts.conf XDG_RUNTIME_DIR=$work LC_ALL=C.UTF-8

# keep NAME [WxH+X+Y]: saves the last picture, or a part of it, with few colours.
keep() {
    convert "$work/last.png" ${2:+-crop "$2"} +repage +dither -colors 128 -strip "PNG8:$1.png"
}

# The exit code 3 is a violation, which some scenes are about.
render() {
    QT_QPA_PLATFORM=offscreen "$programs/flotilla-cli" render "$@" --view "${view:-stage}" >/dev/null || (($? == 3))
}

# draw SCENE TIME [SIZE]
draw() {
    render "scenes/$1.flotilla" --at "$2" --size "${3:-880x500}" --out "$work/last.png"
}

# Takes a picture as soon as the window is drawn and has been at rest for a second.
settle() {
    local before='' now
    for _ in {1..30}; do
        sleep 1
        import -window root "$work/last.png"
        now=$(identify -format '%k %#' "$work/last.png")
        [[ $now != "$before" || ${now% *} -lt 100 ]] || return 0
        before=$now
    done
    echo "make.sh: the window does not come to rest" >&2
    return 1
}

# open FILE: shows it in a new window with the settings of a first start.
open() {
    [[ -z $app ]] || { kill "$app"; wait "$app" || true; }
    env -u XDG_CONFIG_HOME -u XDG_DATA_HOME HOME="$(mktemp -dp "$work")" QT_QPA_PLATFORM=xcb \
        "$programs/flotilla" -qwindowgeometry 1280x780+0+0 "$1" &
    app=$!
    xdotool mousemove 640 14
    settle
}

# click X Y
click() {
    xdotool mousemove "$1" "$2" click 1 mousemove 640 14
    settle
}

# number X,Y ..: marks these places of the last picture with 1, 2 and so on.
number() {
    local place x y count=0
    for place; do
        x=${place%,*} y=${place#*,} count=$((count + 1))
        mogrify -fill '#0b63ce' -stroke white -strokewidth 2 -draw "circle $x,$y $((x + 18)),$y" \
            -fill white -stroke none -font "$(fc-match -f '%{file}' Inter:bold)" -pointsize 24 -gravity center \
            -draw "text $((x - 640)),$((y - 390)) '$count'" "$work/last.png"
    done
}

stage() {
    draw tutorial 171ms; keep tutorial-election
    draw tutorial 293ms; keep tutorial-command
    draw tutorial 819ms; keep tutorial-crash
    draw tutorial 1566ms; keep tutorial-catching-up
    draw tutorial 2000ms; keep tutorial-partition
    draw two-leaders 10ms; keep violation
    QT_QPA_PLATFORM=offscreen "$programs/flotilla-cli" run ../../scenarios/wan-{one,two}-down.flotilla \
        --seeds 1..10000 --quiet --plot "$work/last.png"
    mogrify -resize 50% "$work/last.png"; keep elections
    view=messages draw messages 1100ms 980x520; keep messages
}

signs() {
    draw tutorial 156ms; keep sign-request-vote 48x48+188+340
    draw tutorial 167ms; keep sign-candidate 92x92+243+332; keep sign-reply 48x48+173+367
    keep sign-voted 92x104+161+78
    draw tutorial 247ms; keep sign-leader 92x92+243+332; keep sign-command 68x36+197+298
    keep sign-client 296x48+59+447
    draw tutorial 279ms; keep sign-entries 150x48+410+213; keep sign-append 56x28+176+350
    draw tutorial 288ms; keep sign-indexes 150x98+410+163
    draw repair 3ms; keep sign-repair 256x100+410+115
    draw tutorial 700ms; keep sign-crashed 92x92+243+332
    draw tutorial 850ms; keep sign-majority 384x372+16+64
    draw tutorial 1566ms; keep sign-follower 92x92+161+78
    keep sign-heartbeat 36x36+97+285
    draw members 195ms; keep sign-no-member 88x88+24+77
    draw members 245ms; keep sign-install-snapshot 52x48+37+259
    draw members 500ms 1100x500; keep sign-lease 114x114+26+86
    keep sign-snapshot 214x46+483+140; keep sign-members 184x46+696+140
    draw long-log 10ms; keep sign-cut 212x104+24+322; keep sign-folded 208x158+356+152
    draw disks 110ms; keep sign-saving 290x49+410+166; keep sign-cache 290x49+410+215
    keep sign-lost 290x49+410+264; keep sign-damaged 290x49+410+313; keep sign-drum 132x130+262+176
}

window() {
    Xvfb -displayfd 3 -screen 0 1280x780x24 -nolisten tcp -noreset 3>"$work/display" 2>/dev/null &
    screen=$!
    until [[ -s $work/display ]]; do kill -0 "$screen"; sleep 0.1; done
    DISPLAY=:$(<"$work/display")
    export DISPLAY

    open scenes/first-command.flotilla
    click 1245 745; click 1097 52
    for _ in {1..4}; do click 192 50; done
    keep window
    click 1028 52; number 425,50 795,50 335,108 85,215 640,200 650,732 1100,560; keep window-parts
    click 470 502; keep tutorial-file 364x250+916+30
    open scenes/tutorial.flotilla
    click 1245 745
    click 400 732; keep tutorial-history 916x78+0+702
    click 877 726
    click 552 360; keep why; keep sign-overlap 404x434+14+172
    click 110 732
    xdotool mousemove 170 732 click 3 sleep 1 key Down Return mousemove 640 14
    settle; keep luck 364x450+916+30
    open 'flotilla://open/#lesson=8&page=3'; keep lesson
    open scenes/figure-8.txt; keep situation
    open ../../../tests/own_raft/runs/uptodate.raft; keep own-raft
}

animation() {
    local film=(../../scenarios/take-over.flotilla --from 235ms --to 595ms --pace auto --size 960x620 --fps 10)
    render "${film[@]}" --out take-over.gif
    render "${film[@]}" --theme dark --out take-over-dark.gif
}

(($# > 0)) || set -- stage signs window animation
for part; do
    case $part in
        stage | signs | window | animation) "$part" ;;
        *) echo "make.sh: there is no part $part; name stage, signs, window or animation" >&2; exit 2 ;;
    esac
done
