// A "part" is what an indicator knows about one enterprise in one joint action, or in a piece of it such as a booking.
import { keyBy } from 'es-toolkit';
import {
  evolveInvolvement,
  evolveSavingLines,
  folds,
  idOfPart,
  involvementKey,
  noteMembership,
  noteObligation,
  toSavingsState,
} from '@jointly/indicators';
import type { FoldName, IndicatorStates, Involvement, Obligations, SavingLine } from '@jointly/indicators';
import type { EnterpriseId, Fact, Instant } from '@jointly/kernel';
import type { Documents } from '@jointly/projections';
import type { PartDocument } from './documents';

export type FactOfEnterprise = Extract<Fact, { readonly enterprise: EnterpriseId }>;

export interface PartStates {
  readonly participation: Involvement;
  readonly savings: readonly SavingLine[];
  readonly reliability: Obligations;
  readonly memberships: IndicatorStates['memberships'];
}

export type Part<Name extends FoldName> = PartDocument<PartStates[Name]>;

interface PartFold<Name extends FoldName> {
  /** Returns the same state if the fact changes nothing. */
  evolve(state: PartStates[Name] | undefined, fact: FactOfEnterprise): PartStates[Name] | undefined;
  /** Returns the indicator's state for all of these parts. */
  merge(parts: readonly Part<Name>[]): IndicatorStates[Name];
}

/** The state before a part's first fact. It is not stored. */
const nothing = {};

export const partFolds: { readonly [Name in FoldName]: PartFold<Name> } = {
  participation: {
    evolve: evolveInvolvement,
    merge: (parts) => keyBy(listStates(parts), involvementKey),
  },
  savings: {
    evolve: (lines, fact) => (fact.fact === 'saving' ? evolveSavingLines(lines ?? [], fact) : lines),
    merge: (parts) => toSavingsState(listStates(parts).flat()),
  },
  reliability: {
    evolve: (state, fact) => ('obligation' in fact ? noteObligation(state ?? nothing, fact) : state),
    merge(parts) {
      const merged: Record<EnterpriseId, Obligations> = {};
      for (const { enterprise, state } of parts) merged[enterprise] = Object.assign(merged[enterprise] ?? {}, state);
      return merged;
    },
  },
  memberships: {
    evolve: (state, fact) => noteMembership(state ?? nothing, fact),
    merge: (parts) => folds.memberships.merge(listStates(parts)),
  },
};

export const listStates = <State>(parts: readonly PartDocument<State>[]): State[] => parts.map(({ state }) => state);

export function toPart<State>(
  { action, enterprise }: FactOfEnterprise,
  state: State,
  asOf: Instant,
): PartDocument<State> {
  return { actionId: action.id, enterprise, state, asOf };
}

/**
 * Folds a fact into its part in one indicator's table.
 * @param asOf the association's time
 */
export function notePart<Name extends FoldName>(
  fact: FactOfEnterprise,
  asOf: Instant,
  name: Name,
  table: Pick<Documents<Part<Name>>, 'get' | 'put'>,
  partId = idOfPart(fact),
): void {
  const earlierState = table.get(partId)?.state;
  const state = partFolds[name].evolve(earlierState, fact);
  if (state && state !== (earlierState ?? nothing)) table.put(partId, toPart(fact, state, asOf));
}
