// Reads the events of a stored log for a verification or an export.
import type { KeyObject } from 'node:crypto';
import { sumBy } from 'es-toolkit';
import { platformStream } from '@jointly/domain';
import { listResults, type ResultLine } from '@jointly/indicators';
import { orThrow, platform, type AssociationId, type Instant } from '@jointly/kernel';
import { emptyFrontier, calculateTreeRoot, withLeaf } from '@jointly/merkle';
import { signCheckpoint, type Checkpoint } from './proofs/checkpoint';
import { damageMessage, parseLogEntry, hideEntry, type Entry } from './entry';
import { hashFigure, toHashedForm, findFormulaVersion, type ShownFigure } from './figures/figures';
import type { OpenedName } from './opened-name';
import { limitToScope, type VisibleScope } from './exports/scope';
import type { AuditInput } from './input';

type LogTree = Pick<Checkpoint, 'association' | 'size' | 'root'>;
type LogRow = Pick<Entry, 'sequence' | 'body' | 'leaf'>;

/** What is needed of the file of a log. This library knows no database. */
export interface StoredLog {
  readonly identity: { readonly logId: string; readonly restoreEpoch: number };
  rows(association: AssociationId, from: number, to: number): Iterable<LogRow>;
  /** What is wrong with a row that `rows` returned, given the hash of its text. */
  faultIn(association: AssociationId, row: LogRow, leaf: Buffer): string | undefined;
}

/** Whoever has the keys of the installation. */
export interface Signer {
  readonly signingKey: KeyObject;
  /** The name that is sealed in an event; undefined if there is none or it was erased. Absent to open no names. */
  nameIn?(entry: Entry): OpenedName | undefined;
}

/**
 * Selects the trees for an association's export. Each association has a hash tree of its own, and `platform` is the
 * tree of the installation. An export needs that tree too, since the installation's operators founded the association.
 */
export const exportedTrees = (trees: readonly LogTree[], association: string): LogTree[] =>
  trees.filter((tree) => tree.association === association || tree.association === platform);

/** An event as an export shows it. The installation's own log is shown only as far as it is about operators. */
export function asExported(entry: Entry, scope: VisibleScope | undefined): Entry {
  if (entry.place.association === platform && entry.place.stream !== platformStream()) return hideEntry(entry);
  return scope ? limitToScope(entry, scope) : entry;
}

export const countTreeEvents = (trees: readonly LogTree[]): number => sumBy(trees, ({ size }) => size);

/** The number of events after which there is a checkpoint. Damage can be located to this many events. */
const signedEvery = 1_000;

/**
 * Yields all events of one association, and then a checkpoint. With a signer, it also yields the decrypted names, and a
 * signed checkpoint after every 1,000 events.
 */
export function* evidenceInTree(
  log: StoredLog,
  tree: LogTree,
  onEvent: () => void,
  signer?: Signer,
): Generator<AuditInput> {
  const { association, size } = tree;
  // The Merkle tree of the events so far, from which checkpoints are made.
  let treeSoFar = emptyFrontier;
  for (const row of log.rows(association, 1, size)) {
    const input = readRow(log, association, row);
    yield input;
    onEvent();
    if (!signer || input.is !== 'event') continue;
    const name = signer.nameIn?.(input.entry);
    if (name) yield name;
    treeSoFar = withLeaf(treeSoFar, row.leaf);
    const isInterimCheckpointDue = row.sequence % signedEvery === 0 && row.sequence < size;
    if (isInterimCheckpointDue)
      yield signedCheckpoint(log, { association, size: row.sequence, root: calculateTreeRoot(treeSoFar) }, signer);
  }
  yield signer ? signedCheckpoint(log, tree, signer) : { is: 'checkpoint', checkpoint: tree };
}

export function signedCheckpoint({ identity }: StoredLog, tree: LogTree, { signingKey }: Signer) {
  const checkpoint = { ...tree, logId: identity.logId, epoch: identity.restoreEpoch };
  return { is: 'checkpoint', checkpoint, note: signCheckpoint(checkpoint, signingKey) } as const;
}

function readRow(log: StoredLog, association: AssociationId, row: LogRow): AuditInput {
  try {
    const entry = parseLogEntry(row.sequence, row.body);
    const fault = log.faultIn(association, row, entry.leaf);
    // The tree is continued with the recorded leaf, so that it shows whether the other events are unchanged.
    return fault ? { is: 'event', entry: { ...entry, leaf: row.leaf }, fault } : { is: 'event', entry };
  } catch (error) {
    return { is: 'unreadable', damage: 'unreadable', association, sequence: row.sequence, says: damageMessage(error) };
  }
}

/** An answer of a read model, with the number of the last event that it follows from. */
type Dated<Answer> = Answer & { readonly sequence: number };

/** The queries with which a server answers for its pages. */
export interface ServerQueries {
  readonly association: AssociationId;
  readonly indicators: { all(): Promise<Dated<{ readonly figure: object; readonly asOf: Instant }>> };
  readonly results: { lines(scope: object, known: { asOf: Instant; upTo: number }): Promise<ResultLine[]> };
  readonly accounts: {
    books(): Promise<Dated<{ readonly balances: unknown }>>;
    closedBalances(): Promise<readonly Dated<{ readonly closed: unknown }>[]>;
  };
}

/** The hashes of the figures that a server shows, for an export. */
export async function shownFigures({
  association,
  indicators,
  results,
  accounts,
}: ServerQueries): Promise<ShownFigure[]> {
  const buildShownFigure = (figure: string, value: unknown, sequence: number): ShownFigure => {
    return {
      is: 'shown',
      association,
      sequence,
      figure,
      formula: orThrow(findFormulaVersion(figure), 'the version of a figure’s formula'),
      digest: hashFigure(toHashedForm(figure, value)),
    };
  };
  const { figure: indicatorFigures, sequence, asOf } = await indicators.all();
  const books = await accounts.books();
  const closings = await accounts.closedBalances();
  const years = closings.map(({ closed }) => closed);
  const figures = Object.entries(indicatorFigures).map(([figure, value]) => buildShownFigure(figure, value, sequence));
  const allJointActions = {};
  const resultLines = await results.lines(allJointActions, { asOf, upTo: sequence });
  figures.push(buildShownFigure('results', listResults(resultLines), sequence));
  figures.push(buildShownFigure('balances', books.balances, books.sequence));
  const lastClosing = closings.at(-1);
  if (lastClosing) figures.push(buildShownFigure('closedYears', years, lastClosing.sequence));
  return figures;
}
