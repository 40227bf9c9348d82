# The service, the command `jointly`, and the last checks.
has_finished=''

# Installs one of the package's files. A file that the operator has changed stays. Arguments: its path, and its mode.
install_file() {
  local name
  name=$(basename "$1")
  if cmp -s "$1" "$here/files/$name"; then return; fi
  if [ ! -e "$1" ] || cmp -s "$1" "$program.before/scripts/server/files/$name"; then
    write_file "$1" "$2" <"$here/files/$name"
  else
    echo "      $1 stays, since it differs from the package’s. Compare it with $program/scripts/server/files/$name."
  fi
}

install_service() {
  install_file "$jointly" 755
  install_file "$unit" 644
  quietly systemctl daemon-reload
}

# A restart also applies settings that were changed since the last run.
start_service() {
  quietly systemctl enable jointly
  quietly systemctl restart jointly
  wait_until_ready
  wait_for_certificate
  wait_for_first_backup
}

is_ready() {
  local host
  host=$(setting JOINTLY_HOST 127.0.0.1)
  if [[ $host == *:* ]]; then host="[$host]"; fi
  curl --silent --fail --noproxy '*' --output /dev/null --max-time 10 "http://$host:$(local_port)/health/ready"
}

# Read models can take long to catch up. If they need more than ten minutes, `jointly doctor` says so.
wait_until_ready() {
  local process deadline=$((SECONDS + 600))
  process=$(systemctl show jointly --property MainPID --value)
  until is_ready; do
    [ "$SECONDS" -lt "$deadline" ] || return 0
    sleep 1
    [ "$process" != 0 ] && [ "$(systemctl show jointly --property MainPID --value)" = "$process" ] && continue
    journalctl --unit jointly --lines 8 --output cat --no-pager | cut -c 1-400 | sed 's/^/    /'
    stop 'Jointly stopped right after its start. Mend the cause that is shown above, and run this command again.'
  done
  rm -f "$program/untried"
}

# A server with an association makes its first backup right after its start. Then there is one to check and to fetch.
wait_for_first_backup() {
  has_association || return 0
  local deadline=$((SECONDS + 60))
  while [[ $("$jointly" backup list 2>&1 </dev/null) == 'There is no backup'* && $SECONDS -lt $deadline ]]; do sleep 2; done
}

finish() {
  local is_sound=yes
  "$jointly" doctor </dev/null | sed 's/^/      /' || is_sound=''
  say_way_back
  has_finished=yes
  printf '\nJointly %s runs at https://%s\n' "$version" "$domain"
  ! uses_internal_certificate || echo "Browsers don’t trust its certificate. For real use, remove \"tls internal\" from $caddyfile, and restart Caddy."
  say_how_to_sign_in
  [[ -z $data_id || -n $is_move ]] || say_what_a_restore_undoes
  say_how_to_fetch_backups
  [ -n "$is_sound" ] || stop 'Jointly is installed, but a check has failed. Its line above says what to do. Then run this command again.'
}
