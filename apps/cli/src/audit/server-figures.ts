// Reads the figures that the server shows, so that an export contains their hashes.
import { join } from 'node:path';
import { LateEntries, readExportFigures, type ShownFigure, type StoredLog, type VisibleScope } from '@jointly/audit';
import { ifSet, platform, type AssociationId } from '@jointly/kernel';
import { openReadModel, readFileStatus } from '@jointly/projections';
import { accounts, directory, facts, Reader, readSignedStatements } from '@jointly/read-models';
import { AccountQueries, DirectoryQueries, IndicatorQueries, PeriodQueries, ResultQueries } from '@jointly/read-models';

interface Source {
  readonly association: AssociationId;
  readonly log: StoredLog;
}

/**
 * Returns the figures of an association as the server shows them, and the scope with its late events. There are no
 * figures if the read models contain nothing yet, or for the installation's own log.
 * @param permitted what an auditor's permit covers. If it is limited, the figures are those of its period.
 */
export async function serverFigures(
  dataDir: string,
  source: Source,
  permitted: VisibleScope = {},
): Promise<{ readonly scope: VisibleScope; readonly shownFigures: ShownFigure[] }> {
  const folder = join(dataDir, 'read');
  const statuses = [facts, accounts, directory].map((model) => readFileStatus(folder, model));
  const hasFault = statuses.some(
    ({ error, stoppedFor }) => stoppedFor?.includes(source.association) ?? error !== undefined,
  );
  if (hasFault)
    console.error('A read model has stopped, so the export has the events but no figures. Run: jointly doctor');
  const hasNoFigures = hasFault || source.association === platform || statuses.some(({ position }) => position === 0n);
  const withoutFigures = async () => ({ scope: await withLateEvents(permitted, source), shownFigures: [] });
  if (hasNoFigures) return withoutFigures();
  const { files, queries } = openQueries(folder, source.association);
  try {
    // The read models of a stopped server may be from before the association was founded.
    if (!(await queries.directory.association())) return await withoutFigures();
    // Statements are read first, so that the late events include their closings.
    const statements = await readSignedStatements(permitted, queries);
    const scope = await withLateEvents(permitted, source);
    return { scope, shownFigures: await readExportFigures({ ...source, ...queries }, { scope, statements }) };
  } finally {
    await Promise.all(files.map((file) => file.destroy()));
  }
}

function openQueries(folder: string, association: AssociationId) {
  const indicators = openReadModel(folder, facts);
  const ledger = openReadModel(folder, accounts);
  const parties = openReadModel(folder, directory);
  const factReader = new Reader(facts, indicators, association);
  const queries = {
    indicators: new IndicatorQueries(factReader),
    results: new ResultQueries(factReader),
    periods: new PeriodQueries(factReader),
    accounts: new AccountQueries(new Reader(accounts, ledger, association)),
    directory: new DirectoryQueries(new Reader(directory, parties, association)),
  };
  return { files: [indicators, ledger, parties], queries };
}

async function withLateEvents(scope: VisibleScope, source: Source): Promise<VisibleScope> {
  const { coversLateEntries, start, end } = scope;
  if (!coversLateEntries || !end) return scope;
  return { ...scope, lateEvents: await new LateEntries(source, { ...ifSet({ start }), end }).find() };
}
