#!/bin/sh
# The functions with which install.sh gets images. They use the first tool that works here: docker, podman, or skopeo and
# buildah. What the last two get, and what a CI job pulls and builds, is kept as a file in Spacelike's cache.
pulled=${XDG_CACHE_HOME:-$HOME/.cache}/spacelike/pulled
built=${pulled%/*}/built
if docker info >/dev/null 2>&1; then
    tool=docker
elif podman info >/dev/null 2>&1; then
    tool=podman
elif command -v skopeo >/dev/null; then
    tool=skopeo
else
    echo 'install.sh: found no tool for images; expected a running docker, podman, or skopeo and buildah' >&2
    exit 2
fi

mkdir -p "$pulled" "$built"

file_of() {
    echo "$1.tar" | tr /: +=
}

# use_variables FILE...: exports the lines NAME=value of files such as .env, unless NAME is set. No value is read as code.
use_variables() {
    for path; do
        [ -f "$path" ] || continue
        lines=$(tr -d '\r' <"$path" | sed -nE -e 's/^ *(export +)?([A-Za-z_][A-Za-z0-9_]*) *= */\2=/; T' \
            -e "s/^([^=]*=)(\"([^\"]*)\"|'([^']*)').*/\\1\\3\\4/p; t" -e 's/ +(#.*)?$//; s/ #.*//; p' | tac)
        while IFS= read -r line; do
            [ -z "$line" ] || printenv "${line%%=*}" >/dev/null || export "${line?}"
        done <<END
$lines
END
    done
}

# pull NAME [always | never]: without these, only if it is not here yet
pull() {
    file=$pulled/$(file_of "$1")
    "$tool" image inspect "$1" >/dev/null 2>&1 && is_in_tool=yes || is_in_tool=
    if [ "${2-}" != always ] && { [ -f "$file" ] || [ -n "$is_in_tool" ]; }; then
        return
    fi
    if [ "${2-}" = never ]; then
        echo "install.sh: found no image $1, and its pull_policy is never; expected that you build or load it first" >&2
        return 2
    fi
    if [ -n "$is_in_tool" ] || { [ "$tool" != skopeo ] && [ -z "${CI-}" ]; }; then # a run prefers the tool's image to a file
        "$tool" pull "$1"
        return
    fi
    if [ "$tool" != docker ] && command -v skopeo >/dev/null; then # unlike podman, it has a default registry
        # It refuses a tag beside a digest.
        skopeo copy "docker://$(echo "$1" | sed 's/:[^/@]*@/@/')" "docker-archive:$file.$$"
    else
        "$tool" pull "$1"
        "$tool" save -o "$file.$$" "$("$tool" image inspect --format '{{.Id}}' "$1")"
    fi
    mv "$file.$$" "$file"
}

# Each CI job has a new machine. It loads the layers of the last build, so the tool repeats only the steps that have changed.
build_in_job() {
    file=$built/$(file_of "$1")
    earlier=
    if [ -f "$file" ] && "$tool" load -q -i "$file"; then
        earlier=$1
    fi
    if [ "$tool" = docker ]; then
        docker build ${earlier:+"--cache-from=$earlier"} --build-arg BUILDKIT_INLINE_CACHE=1 -t "$@"
        docker save -o "$file.$$" "$1"
    else # podman needs an image for each step, and only its output names those of all stages
        steps=$(podman build --format docker -t "$@") && status=0 || status=$?
        printf '%s\n' "$steps"
        [ "$status" = 0 ] || return "$status"
        printf '%s\n' "$steps" | sed -n 's/^--> \([0-9a-f]\{11,\}\)$/\1/p' | xargs podman save -q -m -o "$file.$$" "$1"
    fi
    mv "$file.$$" "$file"
}

# build NAME [OPTION]... CONTEXT
build() {
    if [ "$tool" = skopeo ]; then
        file=$pulled/$(file_of "$1")
        buildah build --layers --format docker -t "$@"
        buildah push "$1" "docker-archive:$file.$$"
        mv "$file.$$" "$file"
    elif [ -n "${CI-}" ]; then
        build_in_job "$@"
    elif [ "$tool" = docker ]; then
        docker build -t "$@"
    else
        podman build --format docker -t "$@" # only this format has health checks
    fi
}

# add_libraries NAME IMAGE FOLDER TARGET: builds IMAGE with the libraries of FOLDER/package.json in TARGET/node_modules.
# It also gets npm's cache, so "npm install" and "npm ci" work without the internet.
add_libraries() {
    build "$1" --build-arg "IMAGE=$2" --build-arg "TARGET=$4" -f - "$3" <<'END'
ARG IMAGE
FROM $IMAGE AS libraries
USER 0
COPY . /npm-project
RUN cd /npm-project && npm install --cache /npm-cache && mkdir -p node_modules /npm-cache
FROM $IMAGE
ARG TARGET
COPY --from=libraries ["/npm-project/node_modules", "$TARGET/node_modules"]
COPY --from=libraries /npm-cache /npm-cache
ENV npm_config_cache=/npm-cache npm_config_offline=true npm_config_audit=false
END
}
