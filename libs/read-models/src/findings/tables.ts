import type { AssociationRules, RoleGrant } from '@jointly/domain';
import { ifSet, type Currency } from '@jointly/kernel';
import { compact, union } from 'es-toolkit';
import { documents, type Writers } from '@jointly/projections';
import type { Finding, FindingRule } from './documents';
import { mostSteps, withStep, type Found, type Meter, type Observation, type Step, type Stretch } from './observed';
import { isOfSupplier, type Entry } from './review/documents';
import type { MarkDetail } from './review/mark-documents';
import type { Prices } from './review/rises';
import { conflictingUses } from './rules/papers';
import { addUp } from './rules/rule';

/** A finding with its notes, as it was at the last of them. `sequence` is the number of that event. */
type Noted = Finding & { readonly sequence: number };

/** Bills, suppliers' payments and price lists are compared with those of all years. */
const isCompared = (entry: Entry): boolean => !entry.isWaiting && (entry.comparedAs === 'BILL' || isOfSupplier(entry));

/** Most payments are like no earlier one and have no mark, so no review has to read them. */
const mayBeListed = (entry: Entry): boolean =>
  isCompared(entry) ||
  (!entry.isWaiting &&
    Boolean(entry.kind !== 'OTHER' || (entry.amount && entry.marks[0]) || entry.earlierId || entry.routine));

export const tables = {
  /** Queries read the rows that have a `kind`. Most papers have one use, so they have none. */
  observed: documents<Observation, 'kind'>({
    columns: { kind: (one) => (one.kind === 'paper' && conflictingUses(one).length === 0 ? null : one.kind) },
    indexes: [['association', 'kind', 'sequence']],
  }),
  notes: documents<Noted>({ indexes: [['association']] }),
  entries: documents<Entry, 'at' | 'datedAt' | 'isCompared'>({
    columns: {
      at: (entry) => (mayBeListed(entry) ? entry.at : null),
      datedAt: (entry) => (mayBeListed(entry) ? entry.datedAt : null),
      isCompared: (entry) => Number(isCompared(entry)),
    },
    indexes: [
      ['association', 'at'],
      ['association', 'datedAt'],
      ['association', 'isCompared'],
    ],
  }),
  // Only the fold reads the other tables.
  associations: documents<{ readonly rules: AssociationRules; readonly grants: readonly RoleGrant[] }>(),
  /** The ids of the observations of each kind. */
  observedIds: documents<{ readonly ids: readonly string[] }>(),
  /** The latest payment of each party with each amount. */
  latest: documents<{ readonly id: string }>(),
  /** For a bill or an account: what its member reported as paid and nobody entered, in minor units, and the last reversal of a payment. */
  bills: documents<{ readonly unentered?: number; readonly reversal?: Omit<MarkDetail, 'mark'> }>(),
  /** The articles of a price list. Under a supplier's id: those of all its approved lists, with their latest prices. */
  articles: documents<{
    readonly currency?: Currency | undefined;
    readonly listed: readonly { readonly code: string; readonly name: string; readonly prices: Prices }[];
  }>(),
  /** The last change that concerns a party, or the account that members pay to. */
  changes: documents<{ readonly change?: Omit<Found, 'key'> }>(),
  /** By the stream of the asset. */
  meters: documents<Meter>(),
  stretches: documents<Stretch>(),
  /** The enterprises for which a person was appointed. */
  delegates: documents<{ readonly enterpriseIds: readonly string[] }>(),
};
export type Tables = Writers<typeof tables>;

/** The observation of one kind with this id, and a way to store it. */
export function observation<Kind extends Observation['kind']>(
  { observed, observedIds }: Tables,
  kind: Kind,
  id: string,
) {
  type One = Extract<Observation, { kind: Kind }>;

  return {
    known: observed.get([kind, id]) as One | undefined,
    put(fields: Omit<One, 'kind'>): void {
      if (!observed.get([kind, id])) observedIds.put(kind, { ids: [...(observedIds.get(kind)?.ids ?? []), id] });
      observed.put([kind, id], { ...fields, kind } as One);
    },
  };
}

/** Adds an event to a finding. `first` is the finding before its first event, with the amount, people and days of this one. */
export function tally(tables: Tables, rule: FindingRule, id: string, step: Step, first: Partial<Found>): void {
  const { known, put } = observation(tables, 'tally', `${rule} ${id}`);
  const { steps = [], count = 0, ...fields } = known ?? first;
  const amount = first.amount && addUp(compact([known?.amount, first.amount]));
  const personIds = first.personIds && union(known?.personIds ?? [], first.personIds).slice(0, mostSteps);
  const days = first.days && Math.max(known?.days ?? 0, first.days);
  const totals = { count: count + 1, ...ifSet({ amount, personIds, days }) };
  put({ key: id, ...fields, rule, steps: withStep(steps, step), ...totals });
}
