#!/bin/sh
# Writes the web UI and the licenses of its libraries to target/classes, unless they are up to date.
set -eu
cd "$(dirname "$0")"
export LC_ALL=C
stamp=target/build.stamp

# Includes the output, which "npm run build" may have replaced.
checksums() {
    find . ../docs/reference/openapi.json target/classes \
        \( -path ./node_modules -o -path ./target -o -path ./tests \) -prune -o -type f -exec cksum {} + | sort
}

licenses() {
    packages=$(./npm.sh ls --omit=dev --all --parseable)
    echo "$packages" | sed -n 's|^.*/ui/node_modules/||p' | sort -u | while read -r package; do
        printf '===== %s =====\n\n' "$package"
        find "node_modules/$package" -maxdepth 1 -type f -iname 'licen[cs]e*' | sort | xargs cat | grep '' || {
            echo "error: the npm package $package has no license file" >&2
            exit 1
        }
        echo
    done
}

mkdir -p target/classes
if checksums | cmp -s - "$stamp"; then
    echo "The web UI is up to date."
    exit
fi
rm -rf "$stamp" target/classes
./npm.sh run build
mkdir -p target/classes/META-INF
licenses > target/classes/META-INF/THIRD-PARTY-LICENSES.txt
checksums > "$stamp"
