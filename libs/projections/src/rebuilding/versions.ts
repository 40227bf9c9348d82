// During an upgrade, one directory has the read models of two releases. A file's name has the projection and its
// `foldVersion`, as in "accounts.v40.db".
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { projectionPath } from '../folding/projection-file';
import type { AnyProjection } from '../projection';

/** The projections that no server has run in this version: those that an upgrade changes or adds. */
export const withoutFile = (directory: string, projections: readonly AnyProjection[]): AnyProjection[] =>
  projections.filter((projection) => !existsSync(projectionPath(directory, projection)));

/** Deletes the files of earlier versions. Later versions and unknown names stay, since an upgrade may be preparing them. */
export async function removeSupersededFiles(directory: string, projections: readonly AnyProjection[]): Promise<void> {
  for (const file of await readdir(directory)) {
    const [, fileOf, version] = /^(.+)\.v(\d+)\.db/.exec(file) ?? [];
    const isSuperseded = projections.some(({ name, foldVersion }) => name === fileOf && foldVersion > Number(version));
    if (isSuperseded) await rm(join(directory, file), { force: true });
  }
}
