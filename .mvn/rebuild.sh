# shellcheck shell=sh
# Defines the functions with which the scripts of a checkout avoid running a stale build. The caller sets "root".
: "${root:?}"

# is_current MODULE [PATH...]: succeeds if the module was built after the last change to the product and the paths.
# Directories are compared too, so that a deleted file counts as a change.
is_current() (
  cd "$root" || exit
  stamp=$1/target/built
  shift
  [ -e "$stamp" ] && [ -z "$(find pom.xml modules/*/pom.xml modules/*/src/main distribution/pom.xml \
    distribution/install distribution/src/assembly "$@" -newer "$stamp" 2>/dev/null | head -n 1)" ]
)

# build_if_stale MODULE: builds a test program and its dependencies, without tests.
build_if_stale() (
  cd "$root" || exit
  if is_current "$1" "$1/pom.xml" "$1/src/main" tests/harness/src/main; then exit 0; fi
  echo "quoin: building $1 (up to two minutes)" >&2
  # The stamp has the time of the start, so that an edit during the build counts as a change.
  mkdir -p "$1/target" && : >"$1/target/started.$$" &&
    ./mvnw -q -Pquick -pl "$1" -am package >&2 && mv "$1/target/started.$$" "$1/target/built"
)
