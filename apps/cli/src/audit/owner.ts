import type { KeyObject } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findName, type Entry, type OpenedName } from '@jointly/audit';
import { createSealer, openKeys } from '@jointly/privacy';
import { Failure } from '@jointly/terminal';
import { keyDirectory, masterKeySetting } from '../options';

/** What only the operator of an installation can do for auditors. */
export interface OperatorAccess {
  readonly signingKey: KeyObject;
  /** The name that is sealed in an event; undefined if there is none or it was erased. */
  nameIn(entry: Entry): OpenedName | undefined;
  close(): void;
}

const keyDatabasePath = (dataDir: string): string => join(keyDirectory(dataDir), 'keys.db');

export const isInstallation = (path: string): boolean => existsSync(keyDatabasePath(path));

/** Opens the keys in a data directory. @throws Failure, UnusableMasterKey, WrongMasterKey */
export function operatorAccess(dataDir: string): OperatorAccess {
  if (!isInstallation(dataDir))
    throw new Failure(`There are no keys in ${dataDir}. Only the operator of the installation can sign its log.`);
  const { store, secrets } = openKeys(keyDirectory(dataDir), masterKeySetting());
  const opener = createSealer(store, secrets);
  return {
    signingKey: secrets.checkpoint,
    nameIn: ({ event }) => findName(event, opener),
    close: () => store.close(),
  };
}
