// Reads the figures that the server shows, so that an export contains their hashes.
import { join } from 'node:path';
import { shownFigures, shownPeriod, type ShownFigure, type StoredLog, type VisibleScope } from '@jointly/audit';
import { platform, type AssociationId } from '@jointly/kernel';
import { openReadModel, readFileStatus } from '@jointly/projections';
import { AccountQueries, accounts, facts, IndicatorQueries, Reader, ResultQueries } from '@jointly/read-models';

/**
 * Returns the figures of an association as the server shows them. The list is empty if the read models contain nothing
 * yet, and for the installation's own log, which has no figures.
 * @param scope what an auditor's permit covers. If it is limited, the figures are those of its period, with their
 * opening values.
 */
export async function serverFigures(
  dataDir: string,
  association: AssociationId,
  log: StoredLog,
  scope?: VisibleScope,
): Promise<ShownFigure[]> {
  if (association === platform) return [];
  const directory = join(dataDir, 'read');
  const positions = [facts, accounts].map((readModel) => readFileStatus(directory, readModel).position);
  const isAnyReadModelEmpty = positions.includes(0n);
  if (isAnyReadModelEmpty) return [];
  const indicators = openReadModel(directory, facts);
  const ledger = openReadModel(directory, accounts);
  try {
    const queries = {
      association,
      log,
      indicators: new IndicatorQueries(new Reader(facts, indicators, association)),
      results: new ResultQueries(new Reader(facts, indicators, association)),
      accounts: new AccountQueries(new Reader(accounts, ledger, association)),
    };
    const isLimited = scope !== undefined && hasLimit(scope);
    return await (isLimited ? shownPeriod(queries, scope) : shownFigures(queries));
  } finally {
    await Promise.all([indicators.destroy(), ledger.destroy()]);
  }
}

/** Whether a permit covers only certain joint actions, or only a certain period. */
const hasLimit = ({ actions, start, end }: VisibleScope): boolean => Boolean(actions ?? start ?? end);
