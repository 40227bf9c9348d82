# The installer's options.
package='' domain='' backup_key='' backup_file='' data_id='' login='' version=''
only_check='' goes_back='' is_move='' replaces_data='' has_own_proxy='' has_internal_certificate=''
addresses=()

usage() {
  cat <<'TEXT'
Usage: bash install.sh --package <jointly-….tgz> [options]

Installs Jointly on this server, or upgrades it.

  --domain <name>          the domain name of the server; an upgrade needs none
  --address <address>      a public address of this server that is on none of its network cards
  --backup-key <age1…>     the public key for backups; without it, a secret is made in the terminal
  --restore <file>         restore this backup; its secret is asked for, or read from standard input
  --replace                with --restore: set the server's present data aside
  --own-proxy              leave HTTPS to a proxy of your own, such as nginx
  --internal-certificate   for a trial: use a certificate of Caddy's own, which browsers don't trust
  --go-back                undo the last upgrade; this needs no package, but the secret of the backups
  --check                  only check the server, and change nothing
TEXT
}

refuse_options() {
  echo "$1 To see the options, run: bash $0 --help"
  exit 2
}

read_options() {
  while [ $# -gt 0 ]; do
    case $1 in
      --check) only_check=yes ;;
      --go-back) goes_back=yes ;;
      --replace) replaces_data=yes ;;
      --own-proxy) has_own_proxy=yes ;;
      --internal-certificate) has_internal_certificate=yes ;;
      # Only `npm run deploy` uses this one. The data comes from the laptop, so its officers need new links.
      --move) is_move=yes ;;
      --help | -h) usage && exit ;;
      *) read_value "$@" && shift ;;
    esac
    shift
  done
  [[ -z $only_check || -z $goes_back ]] || refuse_options 'Use either --check or --go-back.'
  [ -n "$only_check$goes_back" ] || require_files
}

read_value() {
  case $1 in
    --package) package=${2:-} ;;
    --domain) domain=${2:-} ;;
    --address) addresses+=("${2:-}") ;;
    --backup-key) backup_key=${2:-} ;;
    --restore) backup_file=${2:-} ;;
    # `npm run deploy` also says which data it brings, which version, and how the server was reached.
    --data-id) data_id=${2:-} ;;
    --version) version=${2:-} ;;
    --login) login=${2:-} ;;
    *) refuse_options "There is no option ${1%%=*}." ;;
  esac
  [ -n "${2:-}" ] || refuse_options "$1 needs a value."
  [[ -z $backup_key || $backup_key =~ ^age1[02-9ac-hj-np-z]{58}$ ]] || refuse_options '--backup-key takes the public key, which begins with age1.'
}

require_files() {
  [ -f "$package" ] || refuse_options 'Name the file of the package with --package.'
  [ -n "$backup_file" ] || return 0
  [ -f "$backup_file" ] || refuse_options '--restore takes the file of a backup.'
  [ -n "$data_id" ] || data_id=$(checksum "$backup_file")
}

checksum() { sha256sum <"$1" | cut -d ' ' -f 1; }
