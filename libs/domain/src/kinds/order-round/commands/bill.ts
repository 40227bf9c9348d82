// A treasurer bills the members, and bills them again after a correction.
import { Type } from '@sinclair/typebox';
import { accept, daysAfter, newIdOf, optional } from '@jointly/kernel';
import { freeReserve } from '../../../accounts/state/balances';
import { isNotClusterAgent, requiresRole, getRules, type AccountLookups } from '../../../authority';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { takenInAll } from '../rules/quantities';
import { billingEvents } from '../rules/billing';
import { awaitsInvoice } from '../rules/invoice';
import { exceedsAgreed } from '../rules/invoice-approval';
import { noInvoiceWaits } from './invoice';
import {
  isNotBusy,
  isReceived,
  overdrawnRefusal,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';

const hasChanged: RoundRule = ({ isUnbilled }) => (isUnbilled ? undefined : refusal('NOTHING_TO_BILL'));

const billing = {
  isBeforeInvoice: optional(
    Type.Boolean(),
    'True to bill at the agreed prices although the supplier has not invoiced yet. The biller must not have recorded the receipt.',
  ),
};

/** The invoice is a second person's word on the receipt. Without it, the biller has to be that person. */
const hasInvoice: RoundRule<{ readonly isBeforeInvoice?: boolean }> = (round, { actor, data }, known) => {
  if (!awaitsInvoice(round, articlesOf(known))) return undefined;
  if (!data.isBeforeInvoice && !round.hasLateGoods && !round.billing?.awaited) return refusal('INVOICE_MISSING');
  return round.receipt!.recordedBy === actor ? refusal('SAME_PERSON') : undefined;
};

/** The receipt may have been corrected after the last invoice was compared with it. */
const isInvoicedAsAgreed: RoundRule = (round, { actor }, known) => {
  const { invoiceTolerance } = getRules(known.association);
  if (!exceedsAgreed(round, articlesOf(known), invoiceTolerance)) return undefined;
  if (round.invoices.findLast(({ owed }) => !owed.credits)?.approval !== 'GIVEN')
    return refusal('INVOICE_ABOVE_RECEIPT');
  // An approved invoice may ask for more than was agreed. But its approver did not see a later count.
  return round.receipt?.isRecounted && round.receipt.recordedBy === actor ? refusal('SAME_PERSON') : undefined;
};

/** The person who bills must not have recorded any of the hand-outs or empties that are billed now. */
const recordedNoHandOut: RoundRule = ({ handOuts, empties }, { actor }) =>
  [handOuts, empties].some((all) => all?.some((lines) => lines.some(({ by }) => by === actor)))
    ? refusal('SAME_PERSON')
    : undefined;

const isNotOverdrawn: RoundRule = (round, _command, known) =>
  firstRefusalIn([...takenInAll(round)], ([code, taken]) =>
    overdrawnRefusal(round, articlesOf(known).get(code)!, taken),
  );

const newBillingId = newIdOf('billing');

export const BillRound = roundCommand<RoundLookups & AccountLookups, typeof billing>({
  type: 'BillRound',
  description:
    'A treasurer who recorded none of the hand-outs bills the members for what they took. After a correction, only members whose invoice changed get the difference. It takes two people.',
  fields: billing,
  lookups: withRound,
  lookupsOf: ({ roundId }, association) => ({ account: ownAccountStream(association, bookOf(roundId)) }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [
    isReceived,
    isNotBusy,
    hasChanged,
    noInvoiceWaits,
    hasInvoice,
    isInvoicedAsAgreed,
    recordedNoHandOut,
    isNotOverdrawn,
  ],
  decide: ({ id, now }, round, known) => {
    const reserve = freeReserve(known.account.state, { kind: 'orderRound', id: round.roundId });
    const dueAt = daysAfter(now, getRules(known.association).paymentDueDays);
    return accept(...billingEvents(round, articlesOf(known), reserve, { billingId: newBillingId(id), dueAt }));
  },
});
