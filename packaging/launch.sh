# shellcheck shell=sh disable=SC2034,SC2154,SC2015 # variables are shared with the sourcing script
# Sourced by the launcher and the maintainer scripts, which set $root. Finds the JVM and sets $java, $flags,
# $class_path and $cache. This runs at every start, so it must not start any process.

share=$root/usr/share/personal-containers/@deb.package@
class_path=
for jar in "$share"/*.jar; do
    class_path=$class_path${class_path:+:}$jar
done
# An AOT cache is valid for one package version and one JVM version, so its name contains both.
cache=$root/var/cache/personal-containers/@deb.package@/@build.version@
flags="@deb.flags@ -Dpersonal-containers.version=@build.version@"
java=

for home in /usr/lib/jvm/*-25-* /usr/lib/jvm/* "${JAVA_HOME:-}"; do
    [ -x "$home/bin/java" ] && [ -r "$home/release" ] || continue
    runtime=
    number=
    while IFS='=' read -r key value; do
        case $key in
            JAVA_RUNTIME_VERSION) value=${value#\"} && runtime=${value%\"} ;;
            JAVA_VERSION) value=${value#\"} && number=${value%%[!0-9]*} ;;
        esac
        [ -z "$runtime" ] || [ -z "$number" ] || break
    done < "$home/release"
    if [ "${number:-0}" -ge 25 ]; then
        java=$home/bin/java
        cache=$cache-$runtime.aot
        break
    fi
done
