// Provides the SQLite driver where the binaries of better-sqlite3 13 don't run: on Node.js 20, and on rare or old systems.
// Everywhere else it does nothing, so npm may skip it.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const isNode20 = process.versions.node.startsWith('20.');
const owner = join(import.meta.dirname, isNode20 ? 'node-20' : '..');
const driver = join(owner, 'node_modules/better-sqlite3');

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
  if (isNode20) runNpm(owner, 'ci');
  else if (existsSync(driver)) runNpm(driver, 'run build-release');
  else fail('The package better-sqlite3 is missing: install Jointly again, or run "npm ci" in a checkout.');
  if (isDriverUsable()) return;
  const remedy = `install Python 3, make and a C++ compiler${isNode20 ? ', or use Node.js 24, which needs none' : ''}`;
  fail(`The SQLite driver could not be compiled: ${remedy}.`);
}

if (!isDriverUsable()) installDriver();
