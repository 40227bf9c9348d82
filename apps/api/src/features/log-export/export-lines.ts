// Reads and writes the export of a log, for an auditor's download and for the archive.
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  asExported,
  evidenceInTree,
  exportedTrees,
  exportLine,
  readExportFigures,
  type Entry,
  type ShownFigure,
  type Signer,
  type VisibleScope,
} from '@jointly/audit';
import type { LogTree } from '@jointly/event-store';
import type { AllReadModels, ReadModels } from '@jointly/installation';
import { accounts, directory, facts, readSignedStatements } from '@jointly/read-models';
import { withLateEvents } from '../../core/rights/late-entries';

/** Other requests are answered after this many characters were written. */
const stepLength = 200_000;

/**
 * Returns what an export costs of a person's work budget, which limits the load that the person can cause. An event
 * takes about 30 µs. The cost is capped at half of the budget that a person can save up.
 */
export const exportCost = (eventCount: number): number => Math.min(2_000 + 3 * eventCount, 250_000);

/** The read models that must be up to date before an export is read. */
export const exportModels = [facts, accounts, directory];

export const downloadHeaders = (type: string, fileName: string) => ({
  'content-type': type,
  'content-disposition': `attachment; filename="${fileName}"`,
  'cache-control': 'private, no-store',
  'x-content-type-options': 'nosniff',
});

export interface ExportContents {
  /** The Merkle trees whose events are exported. Their signed roots prove that no event is missing or changed. */
  readonly trees: readonly LogTree[];
  /** The events that the reader may see. The content of all others is hidden. */
  readonly scope: VisibleScope;
  /** The server's figures, which the reader recomputes from the events. */
  readonly figures: readonly ShownFigure[];
}

/** The figures are read before the trees, so that the export has all events that they follow from. */
export async function readExportContents(permitted: VisibleScope, models: ReadModels): Promise<ExportContents> {
  const statements = await readSignedStatements(permitted, models);
  // A year may have been closed since the permit was checked. The export then includes its late entries.
  const scope = await withLateEvents(permitted, models);
  const figures = await readExportFigures(models, { scope, statements, pause: nextTurn });
  return { scope, figures, trees: exportedTrees(models.log.trees(), models.association) };
}

interface Options extends Pick<Signer, 'nameIn'> {
  /** Gets each entry as the permit shows it, and may hide it. */
  readonly show?: (entry: Entry) => Entry;
}

/** Yields the lines of the export. Each figure follows the event at which it was calculated. */
function* generateLines(
  { trees, scope, figures }: ExportContents,
  { log, signingKey }: AllReadModels,
  { show = (entry) => entry, ...names }: Options = {},
): Generator<string> {
  const origin = { logId: log.identity.logId, epoch: log.identity.restoreEpoch };
  const ignoreProgress = () => {};
  for (const tree of trees) {
    for (const record of evidenceInTree(log, tree, ignoreProgress, { signingKey, ...names })) {
      // `record.is` names the kind of a record, such as an event or a signed checkpoint.
      // An unreadable event breaks the download off. The log of the server says why.
      if (record.is === 'unreadable')
        throw new Error(`Event ${record.sequence} of ${record.association}: ${record.says}.`);
      if (record.is !== 'event') {
        yield exportLine(origin, record);
        continue;
      }
      yield exportLine(origin, { ...record, entry: show(asExported(record.entry, scope)) });
      for (const figure of figures) {
        const followsEvent = figure.association === tree.association && figure.sequence === record.entry.sequence;
        if (followsEvent) yield exportLine(origin, figure);
      }
    }
  }
}

/** Joins the export's lines into chunks. They are made only as fast as the client takes them. */
export async function* streamExport(...source: Parameters<typeof generateLines>): AsyncGenerator<Buffer> {
  let text = '';
  for (const line of generateLines(...source)) {
    text += `${line}\n`;
    if (text.length < stepLength) continue;
    yield Buffer.from(text);
    text = '';
    await nextTurn();
  }
  yield Buffer.from(text);
}
