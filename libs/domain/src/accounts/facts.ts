import {
  days,
  later,
  money,
  neutral,
  observedAt,
  paymentOutcome,
  shareOfValue,
  type EnterpriseId,
  type Instant,
  type NewFact,
} from '@jointly/kernel';
import { getOrThrow } from '../framework/get-or-throw';
import { noFacts, type FactTable } from '../framework/fact-table';
import type { AccountEvent, RecordedAccountEvent } from './events';
import { matchesOf } from './balances';
import { dueOf, type AccountState, type Item, type OpenAccount } from './state';

/**
 * The facts of an account, from which the indicators are computed: what a member had to pay, and how it paid. Every
 * change states the whole obligation again, so that nothing remains of a payment that bounced or a bill that was wrong.
 */
export const accountFacts: FactTable<AccountState, AccountEvent> = {
  ItemEntered: noFacts,
  ItemPosted: restated,
  ItemRejected: restated,
  AdvancesFreed: restated,
  ItemDisputed: restated,
  ReductionReplaced: noFacts,
  ObligationLapsed: (_before, event, account) =>
    factsAbout(account, getOrThrow(account.items, event.data.itemId), event),
};

type AnyAccountEvent = RecordedAccountEvent<AccountEvent['type']>;

function restated(
  _before: AccountState,
  event: RecordedAccountEvent<'ItemPosted' | 'ItemRejected' | 'AdvancesFreed' | 'ItemDisputed'>,
  account: OpenAccount,
) {
  return event.data.standing.flatMap(({ itemId }) => factsAbout(account, getOrThrow(account.items, itemId), event));
}

/**
 * Only debts that count for a member's reliability have `observed`. An outcome is known at the latest when the grace
 * period ends. It goes from 0 (not paid) to 1 (paid in time); `neutral` counts neither for nor against the member.
 */
function factsAbout(account: OpenAccount, item: Item, { association }: AnyAccountEvent): NewFact[] {
  const { itemId: obligation, observed, left, minor, open, lapsed } = item;
  if (!observed) return [];
  const { graceDays, reference } = observed;
  const [enterprise, action, dueAt] = [
    account.whose.party.id as EnterpriseId,
    item.action!,
    dueOf(account.items, item)!,
  ];
  const isReversed = left === 0;
  const value = money(isReversed ? minor : left, account.currency);
  const due = { of: 'PAYMENT', counterparty: association, dueAt, graceDays, value, reference } as const;
  const discharged = (part: number, outcome: string, at: Instant): NewFact => {
    const share = shareOfValue(money(part, account.currency), value);
    return { fact: 'obligationDischarged', obligation, enterprise, action, outcome, share, observedAt: at };
  };
  const lapses = later(dueAt, days(graceDays));
  return [
    { fact: 'obligationDue', obligation, enterprise, action, ...due },
    ...(isReversed ? [discharged(minor, neutral, dueAt)] : []),
    ...paidBy(account, obligation).map(([credit, part]) => {
      const { paidAt } = credit;
      // The member did not pay it: it was written off, or somebody else paid. Without `paidAt`, `dueAt` counts.
      if (credit.kind === 'WRITE_OFF' || credit.payer || credit.guaranteed)
        return discharged(part, '0', paidAt ? observedAt(dueAt, paidAt, graceDays) : dueAt);
      // The debt was settled with money that the association owed the member, which says nothing about the member's
      // reliability.
      if (credit.kind === 'OBLIGATION') return discharged(part, neutral, dueAt);
      return discharged(part, paymentOutcome(dueAt, paidAt!, graceDays), observedAt(dueAt, paidAt!, graceDays));
    }),
    // If the due date was changed after the grace period of the old one had ended, the member has time again.
    ...(lapsed === dueAt && open > 0 ? [discharged(open, '0', lapses)] : []),
  ];
}

/** The items that settled an obligation, such as payments, each with the amount that it settled. */
const paidBy = (account: OpenAccount, obligation: string) =>
  matchesOf(account, obligation)
    .filter(({ minor }) => minor > 0)
    .map(({ credit, minor }) => [getOrThrow(account.items, credit), minor] as const);
