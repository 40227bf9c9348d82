import { lookUpFurther, type Command } from '@jointly/kernel';
import type { AccountLookups } from '../../../accounts/lookups';
import { freeReserve } from '../../../accounts/state/balances';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import type { OwnBook } from '../rules/write-off';
import type { Round } from '../state';
import type { RoundLookups } from './round-command';

/** Looks up what a billing needs to know of the round's book. */
export function lookUpBook(
  { association }: Pick<Command, 'association'>,
  { roundId: id }: Round,
  known: RoundLookups,
): OwnBook {
  const { account } = lookUpFurther(known, { account: ownAccountStream(association, bookOf(id)) }) as AccountLookups;
  return { account: account.state, reserve: freeReserve(account.state, { kind: 'orderRound', id }) };
}
