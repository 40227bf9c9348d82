import type { AssociationRules, RoleGrant } from '@jointly/domain';
import { ifSet, type Currency, type Instant } from '@jointly/kernel';
import { compact, range, union } from 'es-toolkit';
import { documents, type Writers } from '@jointly/projections';
import type { Finding, FindingRule } from './documents';
import { gainTables } from './gains/documents';
import { mostSteps, withStep, type Found, type Meter, type Observation, type Step, type Stretch } from './observed';
import { isOfSupplier, type Entry } from './review/documents';
import type { MarkDetail } from './review/mark-documents';
import type { Prices } from './review/rises';
import { conflictingUses } from './rules/papers';
import { addUp } from './rules/rule';

// The tables behind findings, which are unusual patterns in the log, and behind the auditor's review of the money.
// Rules look for findings in "observations", which are summaries of events. The review lists "entries".

/** A finding as it was when its last note was written. `sequence` is the number of that note's event. */
type NotedFinding = Finding & { readonly sequence: number };

/** Whether the review compares the entry across all years, as it does bills, and suppliers' payments and prices. */
const isCompared = (entry: Entry): boolean => !entry.isWaiting && (entry.comparedAs === 'BILL' || isOfSupplier(entry));

/**
 * Whether a review may have to list the entry. Most payments have no mark and resemble no earlier payment. Their date
 * columns stay null, so that the query for a period does not read them.
 */
function mayBeListed(entry: Entry): boolean {
  if (entry.isWaiting) return false;
  if (isCompared(entry) || entry.kind !== 'OTHER') return true;
  const isMarkedAmount = entry.amount && entry.marks.length > 0;
  const resemblesEarlierPayment = Boolean(entry.earlierId);
  return Boolean(isMarkedAmount || resemblesEarlierPayment || entry.routine);
}

/** Returns the value of the column `kind`. It is null for a paper without conflicting uses, so that queries skip it. */
function findQueriedKind(stored: Observation): Observation['kind'] | null {
  const isHarmlessPaper = stored.kind === 'paper' && conflictingUses(stored).length === 0;
  return isHarmlessPaper ? null : stored.kind;
}

export const tables = {
  /** What the rules need to know of the log. */
  observed: documents<Observation, 'kind'>({
    columns: { kind: findQueriedKind },
    indexes: [['association', 'kind', 'sequence']],
  }),
  notes: documents<NotedFinding>({ indexes: [['association']] }),
  entries: documents<Entry, 'at' | 'datedAt' | 'isCompared'>({
    columns: {
      at: (entry) => (mayBeListed(entry) ? entry.at : null),
      datedAt: (entry) => (mayBeListed(entry) ? entry.datedAt : null),
      isCompared: (entry) => (isCompared(entry) ? 1 : 0),
    },
    indexes: [
      ['association', 'at'],
      ['association', 'datedAt'],
      ['association', 'isCompared'],
    ],
  }),
  ...gainTables,
  // Only the fold reads the other tables.
  associations: documents<{
    readonly rules: AssociationRules;
    readonly grants: readonly RoleGrant[];
    readonly timeZone: string;
  }>(),
  /** For each series of findings, the name that each local month or year has in their keys. */
  periods: documents<{ readonly names: Readonly<Record<string, string>> }>(),
  /** The ends of the closed years of the association's own book, in order. */
  closings: documents<{ readonly yearEnds: readonly Instant[] }>(),
  /** The latest ids of the observations of each kind. Earlier ones are in full lists, with a number after the kind. */
  observedIds: documents<{ readonly ids: readonly string[]; readonly fullLists: number }>(),
  /** The latest payment of each party with each amount. */
  latest: documents<{ readonly id: string }>(),
  /**
   * The doubts about the payment of a bill or an account. `unentered` is what its member reported as paid and nobody
   * entered, in minor units. `reversal` is the last reversal of a payment.
   */
  bills: documents<{ readonly unentered?: number; readonly reversal?: Omit<MarkDetail, 'mark'> }>(),
  /** Articles with their prices. The key is a price list's id, or a supplier's id for its latest approved prices. */
  articles: documents<{
    readonly currency?: Currency | undefined;
    readonly listed: readonly { readonly code: string; readonly name: string; readonly prices: Prices }[];
  }>(),
  /** The last change that concerns a party, or the account that members pay to. */
  changes: documents<{ readonly change?: Omit<Found, 'key'> }>(),
  /** The meter of each asset, by the asset's stream. */
  meters: documents<Meter>(),
  stretches: documents<Stretch>(),
  /** The person whom each mandate names, if it needed confirmation. */
  appointees: documents<{ readonly personId: string }>(),
  /** The enterprises for which a person has or had a mandate. */
  delegates: documents<{ readonly enterpriseIds: readonly string[] }>(),
};
export type Tables = Writers<typeof tables>;

/** Each new observation writes a list again, so the lists are kept short. */
const idsPerList = 50;

function addObservedId(observedIds: Tables['observedIds'], kind: string, id: string): void {
  const { ids = [], fullLists = 0 } = observedIds.get(kind) ?? {};
  if (ids.length < idsPerList) return observedIds.put(kind, { ids: [...ids, id], fullLists });
  observedIds.put(`${kind}/${fullLists}`, { ids, fullLists });
  observedIds.put(kind, { ids: [id], fullLists: fullLists + 1 });
}

/** Returns undefined if there is no observation of this kind. */
export function listObservedIds({ observedIds }: Tables, kind: string): string[] | undefined {
  const latest = observedIds.get(kind);
  const earlierIds = range(latest?.fullLists ?? 0).flatMap((number) => observedIds.getOrThrow(`${kind}/${number}`).ids);
  return latest && [...earlierIds, ...latest.ids];
}

/** Returns the stored observation of this kind and id as `known`, and a function `put` that stores a new version. */
export function observation<Kind extends Observation['kind']>(
  { observed, observedIds }: Tables,
  kind: Kind,
  id: string,
) {
  type ObservationOfKind = Extract<Observation, { kind: Kind }>;
  const key = `${kind}/${id}`;

  return {
    known: observed.get(key) as ObservationOfKind | undefined,
    put(fields: Omit<ObservationOfKind, 'kind'>): void {
      const isNew = !observed.get(key);
      if (isNew) addObservedId(observedIds, kind, id);
      observed.put(key, { ...fields, kind } as ObservationOfKind);
    },
  };
}

/**
 * Counts an event towards a finding. The first event creates the finding.
 * @param details what this event contributes. Amounts are added up, people and former keys are collected, and the
 * highest number of days is kept. All other details are taken from the first event only.
 */
export function tally(tables: Tables, rule: FindingRule, id: string, step: Step, details: Partial<Found>): void {
  const { known: storedFinding, put } = observation(tables, 'tally', `${rule} ${id}`);
  const { steps = [], count = 0, ...firstDetails } = storedFinding ?? details;
  // Each of these four is computed only if this event has it.
  const amount = details.amount && addUp(compact([storedFinding?.amount, details.amount]));
  const personIds = details.personIds && union(storedFinding?.personIds ?? [], details.personIds).slice(0, mostSteps);
  const days = details.days && Math.max(storedFinding?.days ?? 0, details.days);
  const formerKeys = details.formerKeys && union(storedFinding?.formerKeys ?? [], details.formerKeys);
  const totals = { count: count + 1, ...ifSet({ amount, personIds, days, formerKeys }) };
  put({ key: id, ...firstDetails, rule, steps: withStep(steps, step), ...totals });
}
