import { createRequire } from 'node:module';
import { join } from 'node:path';
import type Driver from 'better-sqlite3';

/** The folder that has Jointly's package.json, seen from dist/libs/sqlite/src. */
const packageFolder = join(__dirname, '../../../..');

/** The driver is not installed, or it has no binary that runs on this machine. */
export class SqliteDriverMissing extends Error {
  override readonly name = 'SqliteDriverMissing';

  constructor(cause: unknown) {
    const remedy = `run "npm run install-sqlite" in ${packageFolder}`;
    super(`The SQLite driver for Node.js ${process.versions.node} on this machine is missing: ${remedy}.`, { cause });
  }
}

function loadDriver(): typeof Driver {
  try {
    const Database = createRequire(__filename)('better-sqlite3') as typeof Driver;
    // The binary is loaded with the first database.
    new Database(':memory:').close();
    return Database;
  } catch (error) {
    throw new SqliteDriverMissing(error);
  }
}

let LoadedDriver: typeof Driver | undefined;

/** @throws SqliteDriverMissing, SqliteError */
export function openDatabase(path: string, options?: Driver.Options): Driver.Database {
  LoadedDriver ??= loadDriver();
  return new LoadedDriver(path, options);
}
