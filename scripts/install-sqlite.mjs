// Provides the SQLite driver where the binaries of better-sqlite3 don't run, which is on rare or old systems.
// Everywhere else it does nothing, so npm may skip it.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const driver = join(import.meta.dirname, '../node_modules/better-sqlite3');

/** Another process tries it, because a wrong binary can crash. */
function isDriverUsable() {
  const openDatabase = 'new (require(process.argv[1]))(":memory:")';
  return spawnSync(process.execPath, ['--eval', openDatabase, driver]).status === 0;
}

/** The options override those that the calling npm passes on. */
function runNpm(folder, command) {
  const options = '--prefix . --global=false --location=project --ignore-scripts=false --no-audit --no-fund';
  spawnSync(`npm ${command} ${options}`, { cwd: folder, shell: true, stdio: 'inherit' });
}

function fail(message) {
  console.error(message);
  process.exit(1);
}

function installDriver() {
  if (!existsSync(driver))
    fail('The package better-sqlite3 is missing: install Jointly again, or run "npm ci" in a checkout.');
  runNpm(driver, 'run build-release');
  if (!isDriverUsable()) fail('The SQLite driver could not be compiled: install Python 3, make and a C++ compiler.');
}

if (!isDriverUsable()) installDriver();
