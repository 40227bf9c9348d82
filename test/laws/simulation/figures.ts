// Folds the log of a play into the real read models.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testAssociation, type World } from '@jointly/domain/testing';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { addUpResults, type ResultLine, type ResultRow } from '@jointly/indicators';
import { registry } from '@jointly/installation';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { AnswerCache, openReadModel, rebuildProjections, type AnyProjection } from '@jointly/projections';
import { facts, IndicatorQueries, PeriodQueries, Reader, ResultQueries, type ReadModels } from '@jointly/read-models';
import { appendLog } from './data-directory';

export type Figures = Pick<ReadModels, 'results' | 'indicators' | 'periods'>;

type OpenReader = <Model extends AnyProjection>(model: Model) => Reader<Model>;

/** Builds these read models in a temporary directory, lets `read` query them, and deletes them. */
export async function withReadModels<Answer>(
  world: World,
  projections: readonly AnyProjection[],
  read: (open: OpenReader) => Promise<Answer>,
): Promise<Answer> {
  const directory = mkdtempSync(join(tmpdir(), 'simulation-'));
  const feed = openMemoryEventStore({ clock: 'controlled' });
  await appendLog(world, feed, createSealer(new MemoryKeyStore(), deriveSecrets(Buffer.alloc(32, 1))));
  await rebuildProjections({ feed, registry, directory, projections });
  const files: { destroy(): Promise<void> }[] = [];
  try {
    return await read((model) => {
      const file = openReadModel(directory, model);
      files.push(file);
      return new Reader(model, file, testAssociation, new AnswerCache({ position: () => 0n }));
    });
  } finally {
    for (const file of files) await file.destroy();
    rmSync(directory, { recursive: true });
  }
}

export const createFigureQueries = (reader: Reader<typeof facts>): Figures => ({
  results: new ResultQueries(reader),
  indicators: new IndicatorQueries(reader),
  periods: new PeriodQueries(reader),
});

export const withFigures = <Answer>(world: World, read: (figures: Figures) => Promise<Answer>): Promise<Answer> =>
  withReadModels(world, [facts], (open) => read(createFigureQueries(open(facts))));

export const addUpResultLines = (lines: readonly ResultLine[]): ResultRow => addUpResults(lines, 'ETB');
