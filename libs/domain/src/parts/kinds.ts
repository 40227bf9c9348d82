// Which kinds of joint action can raise money from members, and when.
import {
  isIdOf,
  orThrow,
  streamId,
  type ActionKind,
  type AssociationId,
  type EnterpriseId,
  type StreamId,
  type StreamState,
} from '@jointly/kernel';
import type { Map } from 'immutable';
import { associationBook, bookOf } from '../framework/streams';

type NeverFunded = 'bulkPurchase' | 'orderRound' | 'jointSale' | 'recordedAction';

/**
 * The kinds of joint action that can be funded and can share a surplus, with the statuses in which they can be funded.
 */
const fundableStatusesByKind = {
  sharedAsset: ['SHARED'],
  consortium: ['FOUNDED'],
  campaign: ['UNDERWAY'],
} as const satisfies Record<Exclude<ActionKind, NeverFunded>, readonly string[]>;
type Kind = keyof typeof fundableStatusesByKind;
const kinds = Object.keys(fundableStatusesByKind) as Kind[];

/** The fields that these kinds have in common. */
interface ActionState {
  readonly status: string;
  /** The number of ownership shares of each enterprise. */
  readonly shares?: Map<EnterpriseId, number>;
}

export type ActionsLookups = Readonly<Record<Kind, StreamState<ActionState>>>;

/** Names one stream for each kind, since the caller knows only the joint action's id. At most one of them exists. */
export const withActions = (association: AssociationId, id: string): Record<Kind, StreamId> =>
  Object.fromEntries(kinds.map((kind) => [kind, streamId(kind, association, id)])) as Record<Kind, StreamId>;

/** The state of the joint action among the streams of `withActions`. Undefined if none exists. */
export function findFundableAction(known: ActionsLookups): (ActionState & { readonly kind: Kind }) | undefined {
  const kind = kinds.find((candidate) => known[candidate].state.status !== 'ABSENT');
  return kind && { ...known[kind].state, kind };
}

export function canBeFunded(known: ActionsLookups): boolean {
  const action = findFundableAction(known);
  return action !== undefined && (fundableStatusesByKind[action.kind] as readonly string[]).includes(action.status);
}

/**
 * Whether raising money for the joint action needs a motion, on which a consortium's members vote. That is so for a
 * consortium and its assets. Its campaigns need no motion, since pledges for them are voluntary and buy no shares.
 */
export const isFundedByMotion = (actionId: string): boolean =>
  bookOf(actionId) !== associationBook && !isIdOf(actionId, 'campaign');

/** The joint action in the form that events use. */
export function requireActionReference(known: ActionsLookups, id: string) {
  const { kind } = orThrow(findFundableAction(known), 'the joint action');
  return { kind, id };
}
