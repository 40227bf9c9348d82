// Files that were rebuilt while a projector ran. They wait beside its files until it takes them over.
import { existsSync } from 'node:fs';
import type { AnyProjection } from '../projection';
import { projectionPath, replaceDatabase } from '../folding/projection-file';

export const rebuiltPath = (directory: string, projection: AnyProjection): string =>
  `${projectionPath(directory, projection)}.next`;

/** The projections whose rebuilt file waits. */
export const withRebuiltFile = (directory: string, projections: readonly AnyProjection[]): AnyProjection[] =>
  projections.filter((projection) => existsSync(rebuiltPath(directory, projection)));

/** Replaces a projection's file by its rebuilt one. No projector may have the present file open. */
export const takeRebuiltFile = (directory: string, projection: AnyProjection): void =>
  replaceDatabase(projectionPath(directory, projection), rebuiltPath(directory, projection));

/** The rebuilt files of a directory, for the thread that folds. */
export class RebuiltFiles {
  constructor(
    private readonly directory: string,
    private projections: readonly AnyProjection[],
  ) {}

  get areWaiting(): boolean {
    return withRebuiltFile(this.directory, this.projections).length > 0;
  }

  /** @returns the names of the projections whose file was replaced */
  take(): string[] {
    const replacedNames: string[] = [];
    for (const projection of withRebuiltFile(this.directory, this.projections)) {
      try {
        takeRebuiltFile(this.directory, projection);
        replacedNames.push(projection.name);
      } catch {
        // Windows can't replace a file that a reader has open. It is not tried again until the next start.
        this.projections = this.projections.filter((candidate) => candidate !== projection);
      }
    }
    return replacedNames;
  }
}
