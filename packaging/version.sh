#!/bin/sh
# shellcheck disable=SC2016 # git archive replaces the $Format placeholders; see .gitattributes
# Prints the version of this source tree. See "Versions" in README.md.
set -eu
cd "$(dirname "$0")/.."

archive_time='$Format:%ct$'
archive_commit='$Format:%h$'
archive_tag='$Format:%(describe:tags,match=v[0-9]*,exclude=*-*)$'

# GNU date has -d, and macOS has -r.
format_time() {
    date -u -d "@$1" +%Y%m%d%H%M%S 2> /dev/null || date -u -r "$1" +%Y%m%d%H%M%S
}

if [ -e .git ] && time=$(git log -1 --no-show-signature --format=%ct); then
    stamp=$(TZ=UTC git log -1 --no-show-signature --format=%cd --date=format-local:%Y%m%d%H%M%S)
    tag=$(git describe --tags --dirty --match 'v[0-9]*' --exclude '*-*' 2> /dev/null || true)
    # A rebase creates several commits in one second. The count orders them.
    suffix=.$(git rev-list --count --max-age="$time" HEAD).g$(git rev-parse HEAD | cut -c 1-8)
elif [ "${archive_time#\$}" = "$archive_time" ]; then
    stamp=$(format_time "$archive_time")
    tag=$archive_tag suffix=.1.g$archive_commit
else
    time=$(find . -name target -prune -o -name node_modules -prune -o -name '.?*' -prune -o -type f -printf '%Ts\n' | sort -n | tail -n 1)
    stamp=$(format_time "$time")
    tag='' suffix=''
fi

case $tag in
    v*-*) release=${tag%%-*} ;;
    v*) echo "${tag#v}" && exit ;;
    # A shallow clone does not have the tag of the last release.
    *) release=$(sed -n 's/^## \([0-9][0-9.]*\).*/\1/p' CHANGELOG.md | head -n 1) ;;
esac
release=${release#v}
echo "${release:-0.1.0}+$stamp$suffix"
