#!/bin/sh
# Runs npm in this directory, and installs the dependencies first if package-lock.json has changed.
# Uses the machine's Node.js if it is new enough, and otherwise downloads one into target/.
set -eu
cd "$(dirname "$0")"

# The checksums are from SHASUMS256.txt of this release.
version=v26.15.1
mirror=${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}
pinned=$PWD/target/node-$version
install_hint="install Node.js 26 or newer with npm"

fail() {
    echo "error: $1" >&2
    echo "  hint: $2" >&2
    exit 1
}

# The versions are those of "engines" in package.json.
has_node() {
    command -v npm > /dev/null || return 1
    case $(node --version 2> /dev/null) in
        v2[6-9].* | v[3-9][0-9].*) ;;
        *) return 1 ;;
    esac
}

sha256() {
    if command -v sha256sum > /dev/null; then sha256sum; else shasum -a 256; fi | cut -d ' ' -f 1
}

download_node() {
    case $(uname -sm) in
        "Linux x86_64") platform=linux-x64 sum=382e7f8a496c242fcfa2063d23d7904cb5b0629a6cb059e26548f047511e41ae ;;
        "Linux aarch64") platform=linux-arm64 sum=47740c479c839dec174bfffccda8207540211c4d33031759fa168472f2fa6420 ;;
        "Darwin x86_64") platform=darwin-x64 sum=ebe87985d5839d0a8e44eadaab59b7beb8c06e5f76edd492c3f00c4859311fc9 ;;
        "Darwin arm64") platform=darwin-arm64 sum=6c0bb15defe2f5ce840456c1fbb47a9e53a5783ae6a6da0014b73bb81f0d2d20 ;;
        *) fail "the web UI needs Node.js, and there is no download for $(uname -sm)" "$install_hint" ;;
    esac
    command -v curl > /dev/null || fail "cannot download Node.js without curl" "install curl, or $install_hint"
    url=$mirror/$version/node-$version-$platform.tar.xz
    echo "Downloading $url" >&2
    mkdir -p target
    work=$(mktemp -d target/download.XXXXXX)
    trap 'rm -rf "$work"' EXIT
    curl -fsSL --retry 2 --connect-timeout 20 -o "$work/node.tar.xz" "$url" ||
        fail "cannot download Node.js from $url" "$install_hint, or set NODEJS_ORG_MIRROR"
    [ "$(sha256 < "$work/node.tar.xz")" = "$sum" ] ||
        fail "$url does not have the SHA-256 checksum $sum" "$install_hint, or set NODEJS_ORG_MIRROR"
    tar -xJof "$work/node.tar.xz" -C "$work" || fail "cannot unpack Node.js" "on Debian, install xz-utils; or $install_hint"
    mv "$work/node-$version-$platform" "$pinned"
    rm -r "$work"
}

if ! has_node; then
    [ -d "$pinned" ] || download_node
    export PATH="$pinned/bin:$PATH"
    has_node || fail "$pinned/bin/node does not run on this machine" "on Debian, install libatomic1; or $install_hint"
fi

export npm_config_update_notifier=false
if ! cmp -s package-lock.json node_modules/.installed-lock.json; then
    npm ci --include=dev --ignore-scripts --no-audit --no-fund >&2 ||
        fail "cannot install the dependencies of the web UI" "see npm's message above; to use a mirror, set npm_config_registry"
    cp package-lock.json node_modules/.installed-lock.json
fi
exec npm "$@"
