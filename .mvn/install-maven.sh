#!/bin/sh
# Installs the Maven that the build requires into /opt, as /usr/local/bin/mvn. Run it as root.
# An older Maven, such as Debian's, downloads it, so the machine's mirror settings apply.
set -eu

version=3.10.3
plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
sum=7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff

work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
mvn -B -q $plugin:copy -Dartifact=org.apache.maven:apache-maven:$version:tar.gz:bin -DoutputDirectory="$work"
echo "$sum  apache-maven-$version-bin.tar.gz" | sha512sum --check --quiet
tar -xzof apache-maven-$version-bin.tar.gz -C /opt
ln -sf /opt/apache-maven-$version/bin/mvn /usr/local/bin/mvn
echo "Installed Maven $version. If this shell still runs the old one, run: hash -r"
