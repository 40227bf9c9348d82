#!/bin/bash
# Puts Jointly on a Debian or Ubuntu server, or upgrades it. `npm run deploy` sends this folder to the server and runs it.
# Each step looks at what is there before it changes anything, so a run can be interrupted at any point and repeated.
set -euo pipefail
export LC_ALL=C.UTF-8 PATH="$PATH:/usr/local/bin:/usr/sbin:/sbin"
umask 022

here=$(cd "$(dirname "$0")" && pwd)
source "$here/settings.sh"
source "$here/options.sh"
source "$here/report.sh"
source "$here/checks.sh"
source "$here/packages.sh"
source "$here/program.sh"
source "$here/data.sh"
source "$here/proxy.sh"
source "$here/service.sh"
source "$here/go-back.sh"

# A run whose connection broke goes on by itself. The next one waits for its end.
wait_for_other_run() {
  exec 9>"$lock_file"
  flock --nonblock 9 && return
  echo 'Another installation is still running on this server. This one begins after it.'
  flock 9
}

# A killed run leaves the files that `npm run deploy` sent.
remove_earlier_uploads() {
  find /var/tmp/ -maxdepth 1 -name 'jointly-install.*' ! -samefile "$here" -exec rm -rf {} +
}

install_jointly() {
  remove_earlier_uploads
  begin_log
  step 'Installing Node.js and the system’s packages'
  create_user_and_folders
  write_settings
  install_packages
  step 'Unpacking Jointly'
  unpack_program
  turn_on_backups
  step 'Setting up HTTPS'
  set_up_proxy
  step 'Getting the data ready'
  restore_data
  prepare_upgrade
  switch_program
  install_service
  step 'Starting Jointly'
  start_service
  step 'Checking the installation with `jointly doctor`. Warnings don’t keep Jointly from working.'
  finish
}

main() {
  trap end_run EXIT
  trap 'exit 130' INT TERM
  [ "$(id -u)" = 0 ] || stop 'Only root can install Jointly. Run this command with sudo.'
  wait_for_other_run
  if [ -n "$goes_back" ]; then
    check_way_back
    go_back
  else
    run_checks
    if [ -n "$only_check" ]; then print_facts; else install_jointly; fi
  fi
}

read_options "$@"
# If the connection breaks, tee drops the output, and the work goes on. So no step is left half done.
trap '' HUP
main 2>&1 | tee --ignore-interrupts --output-error=warn-nopipe /dev/null
