// A treasurer bills the members, and bills them again after a correction.
import { accept, days, later, newIdOf, type Refusal } from '@jointly/kernel';
import { freeReserve } from '../../../accounts/state/balances';
import { isNotClusterAgent, requiresRole, getRules, type AccountLookups } from '../../../authority';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { ownAccountStream } from '../../../framework/streams';
import type { RoundEvent } from '../events';
import { articlesOf, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { takenInAll } from '../rules/allotment';
import { billingOf, memberBillEvents } from '../rules/billing';
import { agreedInvoice, exceedsAgreed } from '../rules/invoice';
import type { Round } from '../state';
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

/** The receipt may have been corrected after the invoice was compared with it. */
const isInvoicedAsAgreed: RoundRule = (round, _command, known) => {
  const [articles, { invoices }] = [articlesOf(known), round];
  const lastInvoice = invoices.at(-1);
  if (!lastInvoice) return agreedInvoice(round, articles).lines.length > 0 ? refusal('INVOICE_MISSING') : undefined;
  // If a second person approved the invoice, it may ask for more than was agreed.
  if (invoices[0]!.approval === 'GIVEN') return undefined;
  const { invoiceTolerance } = getRules(known.association);
  return exceedsAgreed(round, articles, lastInvoice, invoiceTolerance) ? refusal('INVOICE_ABOVE_RECEIPT') : undefined;
};

/** The person who bills must not have recorded any of the hand-outs that are billed now. */
const recordedNoHandOut: RoundRule = ({ handOuts }, { actor }) =>
  handOuts.some((lines) => lines.some(({ by }) => by === actor)) ? refusal('SAME_PERSON') : undefined;

const takenRefusal = (round: Round, articles: Articles): Refusal | undefined =>
  firstRefusalIn([...takenInAll(round)], ([code, taken]) => overdrawnRefusal(round, articles.get(code)!, taken));

const newBillingId = newIdOf('billing');

export const BillRound = roundCommand<RoundLookups & AccountLookups>({
  type: 'BillRound',
  description:
    'A treasurer who recorded none of the hand-outs bills the members for what they took. After a correction, only members whose invoice changed get the difference.',
  lookups: withRound,
  lookupsOf: (_round, association) => ({ account: ownAccountStream(association) }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [
    isReceived,
    isNotBusy,
    hasChanged,
    noInvoiceWaits,
    isInvoicedAsAgreed,
    recordedNoHandOut,
    (round, _command, known) => takenRefusal(round, articlesOf(known)),
  ],
  decide: ({ id, now }, round, known) => {
    const reserve = freeReserve(known.account.state, { kind: 'orderRound', id: round.roundId });
    const dueAt = later(now, days(getRules(known.association).paymentDueDays));
    const billed = { ...billingOf(round, articlesOf(known), reserve), billingId: newBillingId(id), dueAt };
    return accept<RoundEvent>(
      { type: 'RoundBilled', data: billed },
      // The last argument is the room that `RoundBilled` takes in the append, counted in lines of an invoice.
      ...memberBillEvents({ ...round, billing: { ...billed, done: 0 } }, articlesOf(known), round.baskets.size / 3),
    );
  },
});
