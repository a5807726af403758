# Java starts faster with an archive of loaded classes and profiles of methods. The first run and the first check have
# one written, in a folder of the user; without such a folder everything works, too. Java itself checks whether it fits.
find_archive() {
    archive= record=
    # Java refuses to start if its user says something else about archives.
    case $user_options in
        *-Xshare* | *SharedArchive* | *ClassList* | *-XX:AOT*) return ;;
    esac
    [ -n "${XDG_CACHE_HOME:-}${HOME:-}" ] || return 0
    cache=${XDG_CACHE_HOME:-$HOME/.cache}/anachron
    # An archive is moved into the folder when it is complete. So one that is newer than the folder was damaged afterwards.
    for written in "$cache"/*.aot; do
        if [ "$written" -nt "$cache" ]; then rm -f "$written" 2>/dev/null; fi
    done
    # Java rejects the archive of a jar or a Java that was replaced, even by an older file. So sizes and dates are in its name.
    edition=$(LC_ALL=C TZ=UTC0 ls -lLn "$jar" "$java_home/lib/modules" 2>/dev/null | cksum)
    place=$java_version-$(printf '%s' "$java_home $jar" | cksum | tr ' ' -)-${edition%% *}.aot
    archive=$cache/classes-$place
    if [ "${1:-}" = check ]; then best=$cache/checks-$place; else best=$archive; fi
    if [ "$best" -nt "$jar" ]; then
        archive=$best
    elif { [ "${1:-}" = run ] || [ "${1:-}" = check ] || [ "${1:-}" = maelstrom ]; } && mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ]; then
        record=$best
    fi
    [ "$archive" -nt "$jar" ] || archive=
}

# The archive of a run has the profiles of a Java that does not optimise, and Java never optimises a method with such a
# profile (HotSpot, CompilationPolicy::trained_transition_from_none). That would halve the speed of long commands.
avoid_profiles() {
    profiles=
    [ -n "$archive" ] && [ "$archive" = "$cache/classes-$place" ] || return 0
    level="$tune ${ANACHRON_JAVA_OPTS:-} ${_JAVA_OPTIONS:-} " # only these two override our options
    case ${level##*-XX:TieredStopAtLevel=} in
        1\ *) return 0 ;;
    esac
    if [ "$java_feature" -eq 25 ]; then
        profiles='-XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining'
    else
        archive= # a later Java may lack this option, and would not start
    fi
}

# Writes the archive after this process, which is going to be Java, while its answers are being read. Java learns what it
# will need from a run or check of its own.
write_archive() {
    while kill -0 $$; do sleep 1; done
    find "$cache" -name '*.aot*' -prune -mtime +30 -exec rm -rf {} +
    scratch=$record.new
    find "$scratch" -prune -mmin +10 -exec rm -rf {} + # of one that was ended before it was done
    mkdir "$scratch" || return                         # another one is being written
    if [ "$record" -nt "$jar" ]; then                  # another command has written it meanwhile
        rmdir "$scratch"
        return
    fi
    rm -f "${record%-*}"-*.aot # the archives of earlier editions in this place
    set -- run dethroned-leader --out "$scratch/result"
    if [ "$record" != "$cache/classes-$place" ]; then
        learn -jar "$jar" "$@" --no-report
        set -- check "$scratch/result" --variant local
    fi
    learn -XX:AOTMode=record -XX:AOTConfiguration="$scratch/list" -jar "$jar" "$@"
    if learn -XX:AOTMode=create -XX:AOTConfiguration="$scratch/list" -XX:AOTCache="$scratch/archive" -jar "$jar"; then
        sync "$scratch/archive" # Java would crash with one that a power cut had left incomplete
        mv -f "$scratch/archive" "$record"
    fi
    rm -rf "$scratch"
}

learn() {
    # shellcheck disable=SC2086 # the options are words on purpose
    nice "$java_home/bin/java" $tune "$@"
}
