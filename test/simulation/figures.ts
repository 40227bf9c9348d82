// Folds the log of a play into the read model that results come from.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testAssociation, type World } from '@jointly/domain/testing';
import { openMemoryEventStore } from '@jointly/event-store/testing';
import { addUpResults, type ResultLine, type ResultRow } from '@jointly/indicators';
import { registry } from '@jointly/installation';
import { createSealer, deriveSecrets } from '@jointly/privacy';
import { MemoryKeyStore } from '@jointly/privacy/testing';
import { AnswerCache, openReadModel, rebuildProjections } from '@jointly/projections';
import { facts, IndicatorQueries, Reader, ResultQueries, type ReadModels } from '@jointly/read-models';
import { appendLog } from './data-directory';

export type Figures = Pick<ReadModels, 'results' | 'indicators'>;

export async function withFigures<Answer>(world: World, look: (figures: Figures) => Promise<Answer>): Promise<Answer> {
  const directory = mkdtempSync(join(tmpdir(), 'simulation-'));
  const feed = openMemoryEventStore({ clock: 'controlled' });
  await appendLog(world, feed, createSealer(new MemoryKeyStore(), deriveSecrets(Buffer.alloc(32, 1))));
  await rebuildProjections({ feed, registry, directory, projections: [facts] });
  const file = openReadModel(directory, facts);
  const reader = new Reader(facts, file, testAssociation, new AnswerCache({ position: () => 0n }));
  try {
    return await look({ results: new ResultQueries(reader), indicators: new IndicatorQueries(reader) });
  } finally {
    await file.destroy();
    rmSync(directory, { recursive: true });
  }
}

export const rowOf = (lines: readonly ResultLine[]): ResultRow => addUpResults(lines, 'ETB');
