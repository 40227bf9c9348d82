// `jointly audit export` writes the log of an association to a file that an auditor can verify without the server. The
// log has a hash tree for each association, and one for the installation itself (`platform`). An export contains the
// events of the association and of the installation. It also has a checkpoint for each of these two trees, which is the
// signed number of events and the root hash.
import { createReadStream, createWriteStream, existsSync, statSync, truncateSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import {
  asExported,
  countTreeEvents,
  evidenceInTree,
  exportedTrees,
  exportLine,
  History,
  type AuditInput,
  type Entry,
  type ShownFigure,
  type VisibleScope,
} from '@jointly/audit';
import { LogRows } from '@jointly/event-store';
import { associationStream, findAuditPermit, type AssociationState, type Permit } from '@jointly/domain';
import { orThrow, platform, readLeafBody, wallClock, type AssociationId, type PersonId } from '@jointly/kernel';
import { emptyFrontier, calculateTreeRoot, withLeaf } from '@jointly/merkle';
import { Failure, terminalProgress } from '@jointly/terminal';
import { operatorAccess } from './owner';
import { serverFigures } from './server-figures';
import { requireCurrentLog } from './source';

interface Options {
  readonly dataDir: string;
  readonly to?: string;
  /** Whether the keys to the names are exported too. */
  readonly names?: true;
  /** The id of an auditor. Only what their permit covers is shown. */
  readonly permit?: string;
}

/** Writes the log of an association as lines of JSON. An existing export is continued. */
export async function exportLog(association: string, { dataDir, to, names, permit }: Options): Promise<void> {
  const rows = new LogRows(await requireCurrentLog(dataDir));
  const operator = operatorAccess(dataDir);
  const progress = terminalProgress();
  try {
    if (!rows.trees().some((tree) => tree.association === association))
      throw new Failure(`There are no events of ${association}. Check its id.`);
    const permitted = permit === undefined ? undefined : permittedScope(rows, association as AssociationId, permit);
    const existingFile = to && existsSync(to) ? to : undefined;
    if (permitted && existingFile) throw new Failure(`${to} may show more than this permit does. Name a new file.`);
    const nothingWritten = new Map<string, number>();
    const written = existingFile ? await cutToLastCheckpoint(existingFile, association, rows) : nothingWritten;
    // The server's figures are read before the events. So the export has every event that the figures follow from, even
    // if the server records more meanwhile.
    const source = { association: association as AssociationId, log: rows };
    const { scope, shownFigures } = await serverFigures(dataDir, source, permitted);
    const trees = exportedTrees(rows.trees(), association);
    progress.begin('Exporting', countTreeEvents(trees));
    const content = { association, scope, withNames: Boolean(names), shownFigures, written };
    const lines = function* (): Generator<string> {
      for (const tree of trees) {
        const inputs = evidenceInTree(rows, tree, progress.step, operator);
        for (const input of selectForExport(inputs, tree.association, content)) yield formatLine(rows, input);
      }
    };
    const output = to ? createWriteStream(to, { flags: 'a' }) : process.stdout;
    await pipeline(Readable.from(lines()), output, { end: Boolean(to) });
  } finally {
    progress.end();
    operator.close();
    rows.close();
  }
}

interface ExportContent {
  readonly association: string;
  /** What the auditor's permit covers. If it is empty, no event is hidden. */
  readonly scope: VisibleScope;
  readonly withNames: boolean;
  /** The server's figures. Each is written after the event up to which it counts. */
  readonly shownFigures: readonly ShownFigure[];
  /** The number of events of each association that the file has already. */
  readonly written: ReadonlyMap<string, number>;
}

/** Yields what the export gets from one tree, which is the association's log or that of the installation. */
function* selectForExport(
  inputs: Iterable<AuditInput>,
  treeAssociation: string,
  { association, scope, withNames, shownFigures, written }: ExportContent,
): Generator<AuditInput> {
  const writtenEvents = written.get(treeAssociation) ?? 0;
  let lastEntry: Entry | undefined;
  for (const input of inputs) {
    const exportedInput = input.is === 'event' ? { ...input, entry: asExported(input.entry, scope) } : input;
    if (exportedInput.is === 'event') lastEntry = exportedInput.entry;
    // An existing export continues after the events that it has.
    const isNew = (lastEntry?.sequence ?? 0) > writtenEvents;
    if (!isNew) continue;
    // An input of the kind "opened" is the decrypted name in the event before it. It is exported only on request, and
    // only if that event is not hidden.
    const isName = exportedInput.is === 'opened';
    const isEventShown = Boolean(lastEntry?.event);
    if (!isName || (withNames && isEventShown)) yield exportedInput;
    if (exportedInput.is === 'event' && treeAssociation === association) {
      const { sequence } = exportedInput.entry;
      yield* shownFigures.filter((figure) => figure.sequence === sequence);
    }
  }
}

function formatLine({ identity }: LogRows, exportedInput: AuditInput): string {
  if (exportedInput.is === 'unreadable')
    throw new Failure(
      `Event ${exportedInput.sequence} of ${exportedInput.association}: ${exportedInput.says}. Restore the log first.`,
    );
  return `${exportLine({ logId: identity.logId, epoch: identity.restoreEpoch }, exportedInput)}\n`;
}

/** What an auditor may see now, according to the log. @throws Failure */
function permittedScope(rows: LogRows, association: AssociationId, person: string): Permit['scope'] {
  const history = new History();
  const stream = associationStream(association);
  let lastBody: string | undefined;
  for (const row of rows.rows(association)) {
    lastBody = row.body;
    if (row.stream === stream) history.add(history.upcast(readLeafBody(row.body)));
  }
  // With a controlled clock, the present time is that of the last event.
  const now =
    rows.identity.clock === 'wall' ? wallClock.now() : readLeafBody(orThrow(lastBody, 'the last event')).recordedAt;
  const state = history.at(stream).state as AssociationState;
  const permit = state.status === 'ACTIVE' && findAuditPermit(state.grants, person as PersonId, now);
  if (!permit)
    throw new Failure(`${person} has no permit in force. A coordinator gives the role AUDITOR with its scope.`);
  return permit.scope;
}

/**
 * Matches the beginning of a line of an export. The first group is the association. In the line of a checkpoint, the
 * second group is the number of events and the third is the root hash.
 */
const lineForm =
  /^\{"specversion":"1\.0","source":"jointly\/[^"/]+\/([^"/]+)\/\d+"(?:,"type":"jointly\.checkpoint","id":"checkpoint\/(\d+)","data":"[^"\\]+\\n\d+\\n([^"\\]+)\\n)?/;

/**
 * Prepares an existing export to be continued, by removing the lines after its last checkpoint. Returns the number of
 * events that the file then has of each association.
 * @throws Failure if the file is no export of the association, or has events that the log lacks; the file is then left
 * unchanged
 */
async function cutToLastCheckpoint(path: string, association: string, rows: LogRows): Promise<Map<string, number>> {
  const written = new Map<string, number>();
  const roots = new Map<string, string>();
  const { size } = statSync(path);
  let readBytes = 0;
  let completeBytes = 0;
  for await (const line of createInterface({ input: createReadStream(path), crlfDelay: Infinity })) {
    const [, lineAssociation, events, root] = lineForm.exec(line) ?? [];
    const isFirst = readBytes === 0;
    readBytes += Buffer.byteLength(line) + 1;
    // A line break is counted for each line. If the last line has none, writing it was interrupted.
    const isCutOff = readBytes > size;
    const belongsToExport = lineAssociation === association || lineAssociation === platform;
    // An interrupted line may be too short to name its association. The first line always has to name it.
    const mayBeUnreadable = isCutOff && !isFirst;
    if (!belongsToExport && !mayBeUnreadable)
      throw new Failure(`${path} exists, and is no export of ${association}. Name another file.`);
    const isWholeCheckpoint = lineAssociation && events && root && !isCutOff;
    if (!isWholeCheckpoint) continue;
    written.set(lineAssociation, Number(events));
    roots.set(lineAssociation, root);
    completeBytes = readBytes;
  }
  for (const [lineAssociation, events] of written)
    if (rootOfFirst(events, lineAssociation as AssociationId, rows) !== roots.get(lineAssociation))
      throw new Failure(
        `${path} has events that this log does not have. They may have been lost in a restore from a backup. Name another file.`,
      );
  truncateSync(path, completeBytes);
  return written;
}

/** Returns the root hash of the tree over an association's first `events` events, in base64. */
function rootOfFirst(events: number, association: AssociationId, rows: LogRows): string {
  let tree = emptyFrontier;
  for (const { leaf } of rows.rows(association, 1, events)) tree = withLeaf(tree, leaf);
  return Buffer.from(calculateTreeRoot(tree)).toString('base64');
}
