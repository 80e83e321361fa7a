#!/bin/sh
# Builds a release: packages, SBOMs, signed checksums and a signed apt repository. See README.md.
set -eu
home=$(dirname "$(dirname "$(readlink -f "$0")")")
architectures="amd64 arm64 armhf"

usage() {
    cat <<'END'
Usage: packaging/release.sh --key KEY [--url URL] [--version VERSION | --packages DIRECTORY] OUTPUT

Writes the packages, SBOMs and checksums to OUTPUT/VERSION, and adds the packages
to the apt repository in OUTPUT/apt. Earlier versions are kept.

  --key KEY             ID or email address of the GnuPG key that signs the release
  --url URL             where OUTPUT/apt will be served; the default of "pcctl node install"
  --version VERSION     build this version instead of the one that git describes
  --packages DIRECTORY  release the .deb files in this directory instead of building them
END
}

fail() {
    echo "error: $1" >&2
    echo "  hint: $2" >&2
    exit 1
}

require() {
    command -v "$1" > /dev/null || fail "$1 is not installed" "run: sudo apt-get install $2"
}

sign() {
    gpg --batch --yes --local-user "$key" --digest-algo SHA512 --armor "$@"
}

# The SBOM plugin writes the constant Maven version for the project's own modules, and derives the serial number from it.
copy_sbom() {
    sed -e '/"serialNumber"/d' \
        -e '/"group" : "org.personalcontainers"/,/"version"/s/"version" : "[^"]*"/"version" : "'"$version"'"/' \
        -e 's|\(pkg:maven/org.personalcontainers/[^@]*@\)[^?"]*|\1'"$(echo "$version" | sed 's/+/%2B/')|" \
        "$home/$1/target/bom.json" > "$files/$2_$version.cdx.json"
}

build() {
    require mvn maven
    # Files of earlier builds, such as a removed library, must not get into a release.
    mvn -B -ntp -f "$home/pom.xml" -Dquick -Psbom -Dmaven.test.skip=true -Dbuild.version="$version" \
        -Drepository.url="$url" -pl agent,manager,cli -am clean package >&2
    cp "$home"/agent/target/*.deb "$home"/manager/target/*.deb "$home"/cli/target/*.deb "$home/CHANGELOG.md" "$files"
    copy_sbom agent personal-containers-agent
    copy_sbom manager personal-containers-manager
    copy_sbom acme personal-containers-manager-acme
    copy_sbom cli pcctl
    "$home/ui/npm.sh" sbom --omit=dev --package-lock-only --sbom-format=cyclonedx > "$work/ui.json"
    sed -e '/"serialNumber"/d' -e '/"timestamp"/d' "$work/ui.json" > "$files/personal-containers-manager-ui_$version.cdx.json"
}

add_to_pool() {
    for package in "$files"/*.deb; do
        published=$repository/pool/main/${package##*/}
        [ ! -e "$published" ] || cmp -s "$package" "$published" ||
            fail "$published exists with different content" "commit your changes, so that the build gets a new version"
    done
    cp "$files"/*.deb "$repository/pool/main"
}

# All packages are independent of the architecture, so every architecture has the same index.
write_index() (
    cd "$repository"
    rm -rf dists
    for architecture in $architectures; do
        mkdir -p "dists/stable/main/binary-$architecture"
        apt-ftparchive packages pool > "dists/stable/main/binary-$architecture/Packages"
        gzip -9nk "dists/stable/main/binary-$architecture/Packages"
    done
    option=APT::FTPArchive::Release
    apt-ftparchive -o "$option::Origin=Personal Containers" -o "$option::Label=Personal Containers" \
        -o "$option::Suite=stable" -o "$option::Codename=stable" -o "$option::Components=main" \
        -o "$option::Architectures=$architectures" release dists/stable > "$work/Release"
    sign --clearsign --output dists/stable/InRelease "$work/Release"
    gpg --batch --armor --export "$key" > personal-containers.asc
)

key='' url='' version='' packages=''
while [ $# -gt 1 ]; do
    case $1 in
        --key) key=$2 ;;
        --url) url=$2 ;;
        --version) version=$2 ;;
        --packages) packages=$2 ;;
        *) break ;;
    esac
    shift 2
done
[ "${1:-}" != --help ] || { usage; exit; }
if [ $# != 1 ] || [ "${1#-}" != "$1" ] || [ -z "$key" ]; then
    usage >&2
    exit 2
fi
output=$1
repository=$output/apt

require gpg gnupg
require apt-ftparchive apt-utils
gpg --batch --list-secret-keys "$key" > /dev/null 2>&1 ||
    fail "GnuPG has no secret key \"$key\"" "create or import one; see \"Make a release\" in packaging/README.md"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
files=$work/files
mkdir "$files"

if [ -n "$packages" ]; then
    set -- "$packages"/pcctl_*.deb
    if [ $# != 1 ] || [ ! -e "$1" ]; then
        fail "$packages does not contain the packages of exactly one version" "copy MODULE/target/*.deb to an empty directory"
    fi
    version=$(dpkg-deb --field "$1" Version)
    cp "$packages"/*.deb "$files"
else
    [ -n "$version" ] || version=$("$home/packaging/version.sh")
    build
fi

(cd "$files" && sha256sum -- * > "$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)
sign --detach-sign "$files/SHA256SUMS"
mkdir -p "$repository/pool/main" "$output/$version"
add_to_pool
write_index
cp "$files"/* "$output/$version"
echo "Release $version: $output/$version"
echo "Repository: $repository"
