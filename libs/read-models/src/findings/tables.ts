import type { AssociationRules, RoleGrant } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { documents, type Writers } from '@jointly/projections';
import type { FindingNote } from './documents';
import type { Change, Observation, Step } from './observed';
import { conflictingUses } from './rules/papers';

/** Something that waits for a second person. A payment also has its date and whether it has a paper. */
export interface Proposed extends Step {
  readonly by: string;
  readonly paidAt?: Instant | undefined;
  readonly hasPaper: boolean;
}

/** The answers to a finding, and the number of the last one's event. */
export type Notes = { readonly findingId: string; readonly notes: readonly FindingNote[]; readonly sequence: number };

export const tables = {
  /** Queries read the rows that have a `kind`. Most papers have one use, so they have none. */
  observed: documents<Observation, 'kind'>({
    columns: { kind: (one) => (one.kind === 'paper' && conflictingUses(one).length === 0 ? null : one.kind) },
    indexes: [['association', 'kind', 'sequence']],
  }),
  notes: documents<Notes>({ indexes: [['association']] }),
  // Only the fold reads the other tables.
  associations: documents<{ readonly rules: AssociationRules; readonly grants: readonly RoleGrant[] }>(),
  proposed: documents<Proposed>(),
  /** The names of the articles of a price list, by their codes. */
  articles: documents<{ readonly names: readonly (readonly [code: string, name: string])[] }>(),
  /** The last change that concerns a party, or the account that members pay to. */
  changes: documents<{ readonly change?: Change }>(),
  /** The enterprises for which a person was appointed. */
  delegates: documents<{ readonly enterpriseIds: readonly string[] }>(),
};
export type Tables = Writers<typeof tables>;

/** The observation of one kind with this id, and a way to store it. */
export function observation<Kind extends Observation['kind']>(
  { observed }: Tables,

  kind: Kind,
  id: string,
) {
  type One = Extract<Observation, { kind: Kind }>;

  return {
    known: observed.get([kind, id]) as One | undefined,
    put: (fields: Omit<One, 'kind'>): void => observed.put([kind, id], { ...fields, kind } as One),
  };
}
