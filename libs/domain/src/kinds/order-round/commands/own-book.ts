// What a command needs in order to bill a round, beside the round itself. A book is the set of accounts of the
// association or of one of its consortia.
import { daysAfter, lookUpFurther, newId, type Command } from '@jointly/kernel';
import type { AccountLookups } from '../../../accounts/lookups';
import { freeReserve } from '../../../accounts/state/balances';
import { getRules } from '../../../authority';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import { actionOf } from '../action';
import type { OwnBook } from '../rules/write-off';
import type { Round } from '../state';
import type { RoundLookups } from './round-command';

/** Looks up the book's own account, and how much its reserve can pay towards this round. */
export function lookUpBook({ association }: Pick<Command, 'association'>, round: Round, known: RoundLookups): OwnBook {
  const { account } = lookUpFurther(known, {
    account: ownAccountStream(association, bookOf(round.roundId)),
  }) as AccountLookups;
  return { account: account.state, reserve: freeReserve(account.state, actionOf(round)) };
}

/** The id of the billing that this command makes, and the due date of its bills. */
export const identifyBilling = ({ id, now }: Pick<Command, 'id' | 'now'>, { association }: RoundLookups) => ({
  billingId: newId('billing', id),
  dueAt: daysAfter(now, getRules(association).paymentDueDays),
});
