# Undoes an upgrade: the previous program serves again, with the data as it was before the upgrade.

check_way_back() {
  [[ -d $program.before && -s $program/backup-before ]] || stop 'This server has no upgrade to undo.'
}

# The data is restored first. So after a wrong secret, the present version goes on with the present data.
go_back() {
  local backup
  backup=$(cat "$program/backup-before")
  read_secret
  begin_log
  step_count=2
  step "Restoring $backup with the previous version"
  stop_service
  echo "$secret" | run_program "$program.before" backup restore "$backup" --replace 2>&1 | show_restore
  has_changed=yes
  rm -rf "$program.failed"
  mv "$program" "$program.failed"
  put_program_back
  rm -rf "$program.failed"
  step 'Starting Jointly'
  quietly systemctl start jointly
  wait_until_ready
  echo "Jointly $(read_version <"$program/package.json") runs again."
  say_what_a_restore_undoes
}
