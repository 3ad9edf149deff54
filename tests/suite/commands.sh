# shellcheck shell=bash
# What the cases without a lab run. They begin in the copy of the checkout that the package of HACTL_LAB_RELEASE is built in.

within() { tests/lab/lab within "$HACTL_LAB_RELEASE" .. "$@"; }

# The README's commands. A tree that was built before is not cleaned, so only what has changed is compiled.
package() {
    rm -rf ../*.deb debian/{.debhelper,debhelper-build-stamp,files,hactl,hactl-cockpit,*.debhelper,*.log,*.substvars}
    within packaging/install-deps --host
    within env DEB_CFLAGS_APPEND=-Werror dpkg-buildpackage -b -us -uc ${BUILT_BEFORE:+-nc}
}

# ctest_within ARGUMENT...: a test that skips itself makes the case a skipped one.
ctest_within() {
    local output
    within packaging/install-deps --checks
    output=$(mktemp)
    within ctest --test-dir "${BUILD:-build/deb}" --parallel 2 --output-on-failure --no-tests=error "$@" | tee "$output"
    sed -n 's/^\s*[0-9]* - \(.*\) (Skipped)$/skipped \1/p' "$output" >>"$HACTL_VERDICTS"
    rm "$output"
}

# seeds FIRST COUNT [OPTION...]: on all cores. COUNT is a multiple of 250.
seeds() {
    seq "$1" 250 $(($1 + $2 - 1)) |
        within xargs -P "$(nproc)" -n 1 build/deb/agent/sim/hactl-sim search --keep-going "${@:3}" --seeds 250 --from
}

reference_seeds() {
    printf '%s\n' 'unequal --seeds 6' 'large --seeds 240' 'small --seeds 600' |
        within xargs -P "$(nproc)" -L 1 build/deb/agent/sim/hactl-sim search --keep-going --cluster
}

sanitizers() {
    within packaging/install-deps --checks
    within sh -c 'cmake --preset asan && cmake --build --preset asan'
    # ASan's strstr measures the whole text at each call, which makes splitting a long log quadratic.
    ASAN_OPTIONS=intercept_strstr=0 BUILD=build/asan ctest_within -LE 'long|style|tools' -E '^sim\.(plant|search|regressions$)'
}

demo() { within tests/lab/demo; }
