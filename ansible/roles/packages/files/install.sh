#!/bin/sh
# Usage: install.sh FILE
# Installs a package and its dependencies, unless this exact file is already installed. Unlike plain apt, it also
# installs a different file with the same version.
set -e

package=$1
sum=$(sha256sum "$package")
name=$(dpkg-deb -f "$package" Package)
mark=$(dirname "$package")/$name.installed
state=$(dpkg-query -W -f '${db:Status-Status}' "$name" 2> /dev/null || true)
# If the package was installed manually in the meantime, dpkg's file list is newer than the marker.
if [ "$state" = installed ] && [ "$sum" = "$(cat "$mark" 2> /dev/null)" ] &&
    [ -n "$(find "$mark" -newer "/var/lib/dpkg/info/$name.list")" ]
then
    exit 0
fi

install_package() {
    DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends --reinstall \
        --allow-downgrades install "$package"
}

# The package index may be outdated or empty, so update it and retry.
install_package || { apt-get -q -o DPkg::Lock::Timeout=300 update && install_package; }
echo "$sum" > "$mark"
# Delete the files of other versions.
find "$(dirname "$package")" -name "${name}_*.deb" ! -samefile "$package" -delete
echo installed now
