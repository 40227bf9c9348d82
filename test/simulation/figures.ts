// Folds the log of a play into the read model that results come from.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testAssociation, type World } from '@jointly/domain/testing';
import { addUpResults, type ResultLine, type ResultRow } from '@jointly/indicators';
import { AnswerCache, openReadModel, rebuildProjections } from '@jointly/projections';
import { facts, IndicatorQueries, Reader, ResultQueries, type ReadModels } from '@jointly/read-models';
import { logOf, registry } from '../../libs/read-models/src/testing/look-at';

export type Figures = Pick<ReadModels, 'results' | 'indicators'>;

export async function withFigures<Answer>(world: World, look: (figures: Figures) => Promise<Answer>): Promise<Answer> {
  const directory = mkdtempSync(join(tmpdir(), 'simulation-'));
  await rebuildProjections({ feed: await logOf(world), registry, directory, projections: [facts] });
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
