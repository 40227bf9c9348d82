#!/bin/bash
# Writes the server's newest backups to standard output as a tar file, for `npm run fetch-backups`.
# Arguments: how many, and then the names of those that the laptop has already.
set -euo pipefail
export LC_ALL=C.UTF-8
# The check of install.sh covers this file.
# shellcheck source=/dev/null
source "$(dirname "$0")/settings.sh"

refuse() {
  echo "$1" >&2
  exit 3
}

count=$1
shift
folder=$(setting JOINTLY_BACKUP_TO)
[ -n "$folder" ] || refuse 'This server makes no backups. Check its address, or turn them on with `npm run deploy`.'
[[ $folder != *://* ]] || refuse 'This server keeps its backups in a bucket, so they outlive it. There is nothing to fetch.'
cd "$folder"
# Names begin with the time. A backup that is still being written has another ending.
newest=$(find . -maxdepth 1 -type f -name 'jointly-*.tar.gz.age' -printf '%f\n' | sort | tail -n "$count")
[ -n "$newest" ] || refuse 'This server has no backup yet. It makes the first one some minutes after an association is created.'
{ grep -vxF -f <(printf '%s\n' "$@") <<<"$newest" || true; } | tar --create --file - --verbatim-files-from --files-from -
