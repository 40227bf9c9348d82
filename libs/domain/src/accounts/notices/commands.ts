// A notice is a member's report that it has paid a bill. The member gives the notice or takes it back. An officer
// dismisses it if the money has not arrived. Each rule here returns a refusal, or undefined if it is met.
import { Type } from '@sinclair/typebox';
import { accept, daysAfter, described, firstRefusal, moneySchema, optional, type Policy } from '@jointly/kernel';
import { needsSecondPerson, type MemberLookups } from '../../authority';
import { commandsIn } from '../../framework/commands-in';
import { requireExisting } from '../../framework/existing';
import { bookField, withAssociation } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import {
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
  type FieldValues,
} from '../../framework/schemas';
import { enterpriseStream } from '../../framework/streams';
import { withSame } from '../../framework/replacing';
import { actsFor } from '../../party-states/enterprise/state';
import { evidenceSchema } from '../../parts/evidence';
import {
  accountCommand,
  paidPartySchema,
  partyAndBook,
  accountOfCommand,
  mayHandleAccount,
  type AccountRule,
} from '../commands/account-command';
import { isValidAmount, isPaidAlready, type OnItem } from '../commands/entries';
import type { AccountEvent } from '../events';
import { findItem, type AccountState } from '../state/account';
import { paymentMethodSchema } from './events';
import { refusal } from './refusals';
import { isLapsedNotice, openNotice } from './taking-up';

/** The first notice of a bill pauses its reminders for so many days. */
const daysOfPause = 14;

const itemId = described(idSchema, 'The open bill that the notice is about, from `Enterprise.bills`.');
const ofBill = { party: paidPartySchema, ...bookField, itemId };
type OfBill = FieldValues<typeof ofBill>;
type Rule<Data = unknown> = Policy<Data & OfBill, AccountState, MemberLookups>;

const isDelegate: Rule = ({ actor, now, data }, _account, { enterprise }) =>
  data.party.kind === 'MEMBER' && actsFor(enterprise.state, actor, now)
    ? undefined
    : refusal('NO_MANDATE', { scope: 'report its payments' });

/** Any delegate may give these commands, also of a former member, which still pays what it owes. */
const { command: delegateCommand } = commandsIn<AccountState, AccountEvent, MemberLookups, OfBill>({
  stream: accountOfCommand,
  onBehalfOf: ({ data }) => data.party.id,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    enterprise: enterpriseStream(association, data.party.id),
  }),
  input: (fields) => objectSchema({ ...ofBill, ...fields }),
  allowed: [isDelegate],
});

const isOpenBill: Rule = ({ data }, account) => {
  const bill = findItem(account, data.itemId);
  const isOwedByMember = bill !== undefined && bill.minor > 0;
  return isOwedByMember && bill.open > 0 ? undefined : noSuch('open bill', 'itemId');
};

const noNoticeWaits: Rule<{ readonly isCorrection?: boolean }> = ({ data, now }, account) => {
  if (data.isCorrection) return hasOpenNotice({ data }, account);
  const { notices, entered } = requireExisting(account);
  // An officer may have entered the payment for an earlier notice, and that entry may wait for confirmation.
  const entryId = notices?.get(data.itemId)?.takenUpBy;
  const isEntered = entryId !== undefined && entered.has(entryId);
  const waitingNotice = openNotice(account, data.itemId);
  const hasValidNotice = waitingNotice !== undefined && !isLapsedNotice(waitingNotice, now);
  return isEntered || hasValidNotice ? refusal('PAYMENT_REPORTED') : undefined;
};

const hasOpenNotice = ({ data }: { readonly data: OnItem }, account: AccountState) =>
  openNotice(account, data.itemId) ? undefined : noSuch('notice', 'itemId');

export const ReportPayment = delegateCommand({
  type: 'ReportPayment',
  description:
    'A delegate says that the enterprise has paid a bill. This books nothing: an officer enters the payment, and another confirms it. The first notice of a bill pauses its reminders for 14 days at most. One person is enough: it is the member’s own affair.',
  fields: {
    amount: described(moneySchema, 'What was paid for this bill, in the association’s currency.'),
    paidAt: described(instantSchema, 'When the money was sent or handed over. It can’t be in the future.'),
    through: paymentMethodSchema,
    reference: optional(nameSchema, 'What helps to find the payment, such as a transaction code. Stored encrypted.'),
    evidence: optional(
      evidenceSchema,
      'A photo of the receipt or bank slip. Without it, the notice lapses after 14 days.',
    ),
    isCorrection: optional(Type.Boolean(), 'True to replace the notice that waits. It then counts as given now.'),
  },
  rules: [isOpenBill, noNoticeWaits, isValidAmount, isPaidAlready],
  decide: ({ data: { isCorrection, ...data }, now }, account) => {
    const isFirstNotice = !requireExisting(account).notices?.has(data.itemId);
    const pauseField = isFirstNotice && { pauseEndsAt: daysAfter(now, daysOfPause) };
    return accept({
      type: 'PaymentReported',
      data: {
        ...data,
        ...partyAndBook(data),
        partyId: data.party.id,
        ...pauseField,
        ...(isCorrection && { isCorrection }),
      },
    });
  },
});

export const WithdrawPaymentNotice = delegateCommand({
  type: 'WithdrawPaymentNotice',
  description:
    'A delegate takes back the notice that a bill was paid, unless an officer has entered the payment. One person is enough: it is the member’s own affair.',
  rules: [hasOpenNotice],
  decide: ({ data }) =>
    accept({ type: 'PaymentNoticeWithdrawn', data: { ...partyAndBook(data), itemId: data.itemId } }),
});

/**
 * Refuses to dismiss a notice that the member gave after the dismissal was proposed. When a second person approves the
 * dismissal, `now` is the time of the proposal.
 */
const wasGivenBefore: AccountRule<OnItem> = ({ data, now }, account) => {
  const notice = openNotice(account, data.itemId);
  const wasGivenLater = notice !== undefined && notice.reportedAt > now;
  return wasGivenLater ? noSuch('notice', 'itemId') : undefined;
};

const dismissPaymentNotice = accountCommand({
  type: 'DismissPaymentNotice',
  description:
    'A treasurer or coordinator says that a payment which a member reported has not arrived. Reminders of the bill start again, and the member is told the reason. It takes two people if the notice has a receipt.',
  fields: {
    itemId,
    reason: described(reasonSchema, 'What the officer checked, or what is wrong. The member reads it.'),
  },
  rules: [hasOpenNotice, wasGivenBefore],
  replacesWaiting: withSame('itemId'),
  decide: ({ data }) => accept({ type: 'PaymentNoticeDismissed', data: { ...data, partyId: data.party.id } }),
});

/**
 * The dismissal needs a second person if the notice has evidence. That person must be allowed to handle the account.
 */
export const DismissPaymentNotice = needsSecondPerson(
  dismissPaymentNotice,
  (account, { data }) => openNotice(account, data.itemId)?.evidence,
  (command, account, known) => firstRefusal(mayHandleAccount, command, account, known),
);
