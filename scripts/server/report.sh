# What the person at the terminal reads: the progress, why a run stopped, and what to do next.
step_count=6
step_number=0
current_step=''
why_stopped=''

step() {
  current_step=$1
  step_number=$((step_number + 1))
  echo "[$step_number/$step_count] $1"
}

# Ends the run. The message says what happened, and what to do.
stop() {
  why_stopped=$1
  exit 1
}

begin_log() { write_file "$log" 600 </dev/null; }

# Runs a command, and puts its output in the log. Commands that print links or secrets must not be run this way.
quietly() {
  "$@" >>"$log" 2>&1 </dev/null && return
  local status=$?
  is_disk_full || tail -n 8 "$log" | sed 's/^/    /'
  return "$status"
}

is_disk_full() { grep -qsiE 'No space left|disk .*is full|enough free space' "$log" || ! has_room 20; }

explain_failure() {
  if is_disk_full; then
    echo 'The server’s disk is full. Make room, or order a larger disk. Then run this command again.'
  else
    echo "The step \"$current_step\" did not finish. Mend the cause that is shown above, and run this command again."
  fi
}

end_run() {
  local status=$?
  set +e
  [ "$status" != 0 ] || return 0
  [ -n "$why_stopped" ] || why_stopped=$(explain_failure)
  # This tells `npm run deploy` that it need not explain the failure again.
  [ -z "$login" ] || echo 'fact: stopped=yes'
  if [ -z "$current_step" ]; then
    echo "$why_stopped Nothing was changed."
    return
  fi
  recover
  printf '\n%s\n' "$why_stopped"
  if [ -z "$has_changed$has_finished" ] && systemctl is-active --quiet jointly; then echo 'Jointly runs as before, and its data is unchanged.'; fi
  [ -n "$has_finished" ] || say_way_back
}

# Says how to undo an upgrade of the last 24 hours.
say_way_back() {
  [ -d "$program.before" ] && [ -n "$(find "$program/backup-before" -mmin -1440 2>/dev/null)" ] || return 0
  local command="bash $program/scripts/server/install.sh"
  [ -z "$login" ] || command="npm run deploy -- $login"
  printf '\n%s\n\n  %s\n' 'To go back to the previous version, with the data as it was before the upgrade:' "$command --go-back"
}

say_how_to_sign_in() {
  local handle
  if ! has_association; then
    echo
    "$jointly" setup </dev/null || true
  elif [ -n "$is_move" ]; then
    printf '\nOpen your own link, and give the other officer theirs. Each works once, within three days:\n'
    for handle in $("$jointly" sign-in </dev/null | sed -n 's/.*  jointly sign-in \([^ ]*\)$/\1/p'); do
      "$jointly" sign-in "$handle" </dev/null 2>&1 | sed -n -e 's/^This link signs \(.*\) in\. .*/\n  \1/p' -e 's/^http/  &/p'
    done
    echo
    echo 'Jointly tells all officers whenever the server makes such a link, as after a lost phone. So expect a notice for each.'
    echo '"Your devices" also lists the browser that you used before the move. You can sign it out.'
  fi
}

say_how_to_fetch_backups() {
  [[ $(setting JOINTLY_BACKUP_TO) != *://* ]] || return 0
  cat <<TEXT

A backup is made each night, but it is lost with this server. So fetch the newest ones often, in your clone of Jointly:

  npm run fetch-backups -- ${login:-root@$domain}
TEXT
}
