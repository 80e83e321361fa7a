#!/bin/bash
# Usage: next-versions.sh CHECKOUT JAVA_HOME
# Builds an apt repository in ./repository with the checkout's packages and two later versions:
#   8.0  its agent does not start
#   9.0  it renames a field of the stored cluster state, and adds one to the node status
set -euo pipefail
checkout=$1 jdk=$2
mkdir repository sources classes
cp "$checkout"/*/target/*.deb repository
for file in repository/*.deb; do dpkg-deb -R "$file" "tree-$(dpkg-deb -f "$file" Package)"; done
current=$(dpkg-deb -f repository/pcctl_*.deb Version)

edit() { perl -0pe "$2" "$(find "$checkout"/{core,agent,manager}/src/main -name "$1.java")" > "sources/$1.java"; }
edit ClusterState 's/(?<!::)\bepoch\b/era/g; s/}\s*$/public long epoch() { return era; } }/'
edit StateSchema 's/StoredDocument::content\)\);/StoredDocument::content, new Migration() {
  public DocumentContent migrate(StoredDocument it) { return rename(it, "epoch", "era"); }
  public DocumentContent revert(StoredDocument it) { return rename(it, "era", "epoch"); }
  DocumentContent rename(StoredDocument it, String from, String to) {
    return it.name().value().equals("cluster") ? DocumentContent.of(it.content().text().replaceFirst(from, to)) : it.content();
  } }));/'
edit NodeStatus 's/record NodeStatus\(/$&\@org.personalcontainers.core.value.StoredDefault("0") int added,/; s/new NodeStatus\(/$&1,/g'
edit StatusCollector 's/new NodeStatus\(/$&1,/g'
"$jdk/bin/javac" -proc:none -parameters -d classes -cp "$(printf '%s:' tree-*/usr/share/personal-containers/*/*.jar)" sources/*

build() {
    for tree in tree-*; do
        sed -i "s/${current//./\\.}/$1/" "$tree/DEBIAN/control" "$tree"/usr/share/personal-containers/*/launch.sh
        dpkg-deb -Znone --build "$tree" repository
    done
    current=$1
}

# The startup cache is optional, and takes most of the time of an installation.
sed -i 's/\bbuild_caches\? ||/true ||/' tree-*/DEBIAN/postinst
launcher=tree-personal-containers-agent/usr/libexec/personal-containers-agent
sed -i '2i exit 2' $launcher
build 8.0
sed -i 2d $launcher

for module in core agent manager; do
    find tree-* -name $module.jar -exec "$jdk/bin/jar" uf {} -C classes org/personalcontainers/$module \;
done
perl -pi -e 's/schema \(= \K\d+/$& + 1/e' tree-personal-containers-manager/DEBIAN/control
build 9.0
cd repository
apt-ftparchive packages . | sed 's|^Filename: ./|Filename: |' > Packages
