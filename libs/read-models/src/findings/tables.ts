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
type NotedFinding = Finding & { readonly sequence: number };

/** Bills, suppliers' payments and price lists are compared with those of all years. */
const isCompared = (entry: Entry): boolean => !entry.isWaiting && (entry.comparedAs === 'BILL' || isOfSupplier(entry));

/** Most payments are like no earlier one and have no mark, so no review has to read them. */
function mayBeListed(entry: Entry): boolean {
  if (entry.isWaiting) return false;
  if (isCompared(entry) || entry.kind !== 'OTHER') return true;
  const isMarkedAmount = entry.amount && entry.marks.length > 0;
  return Boolean(isMarkedAmount || entry.earlierId || entry.routine);
}

/** Queries read only the rows that have a kind. Most papers have no conflicting uses, so they get none. */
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
  // Only the fold reads the other tables.
  associations: documents<{ readonly rules: AssociationRules; readonly grants: readonly RoleGrant[] }>(),
  /** The ids of the observations of each kind. */
  observedIds: documents<{ readonly ids: readonly string[] }>(),
  /** The latest payment of each party with each amount. */
  latest: documents<{ readonly id: string }>(),
  /**
   * The doubts about the payment of a bill or an account. `unentered` is what its member reported as paid and nobody
   * entered, in minor units. `reversal` is the last reversal of a payment.
   */
  bills: documents<{ readonly unentered?: number; readonly reversal?: Omit<MarkDetail, 'mark'> }>(),
  /** The articles of a price list. Under a supplier's id: those of all its approved lists, with their latest prices. */
  articles: documents<{
    readonly currency?: Currency | undefined;
    readonly listed: readonly { readonly code: string; readonly name: string; readonly prices: Prices }[];
  }>(),
  /** The last change that concerns a party, or the account that members pay to. */
  changes: documents<{ readonly change?: Omit<Found, 'key'> }>(),
  /** The meter of each asset, by the asset's stream. */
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
  type ObservationOfKind = Extract<Observation, { kind: Kind }>;

  return {
    known: observed.get([kind, id]) as ObservationOfKind | undefined,
    put(fields: Omit<ObservationOfKind, 'kind'>): void {
      const isNew = !observed.get([kind, id]);
      if (isNew) {
        const earlierIds = observedIds.get(kind)?.ids ?? [];
        observedIds.put(kind, { ids: [...earlierIds, id] });
      }
      observed.put([kind, id], { ...fields, kind } as ObservationOfKind);
    },
  };
}

/**
 * Counts an event towards a finding, which it creates if it is the first.
 * @param details what this event contributes. Amounts are added up, people are collected, and the highest number of
 * days is kept. All other details are taken from the first event only.
 */
export function tally(tables: Tables, rule: FindingRule, id: string, step: Step, details: Partial<Found>): void {
  const { known, put } = observation(tables, 'tally', `${rule} ${id}`);
  const { steps = [], count = 0, ...fields } = known ?? details;
  const amount = details.amount && addUp(compact([known?.amount, details.amount]));
  const personIds = details.personIds && union(known?.personIds ?? [], details.personIds).slice(0, mostSteps);
  const days = details.days && Math.max(known?.days ?? 0, details.days);
  const totals = { count: count + 1, ...ifSet({ amount, personIds, days }) };
  put({ key: id, ...fields, rule, steps: withStep(steps, step), ...totals });
}
