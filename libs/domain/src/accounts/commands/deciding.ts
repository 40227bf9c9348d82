// A second person confirms or rejects an entry on an account. Only then does it count.
// A payment that an officer entered for their own firm `needsTwoApprovals`. The first of them posts nothing.
import { isEqual, sumBy } from 'es-toolkit';
import { accept, described, money, optional, orThrow, type Refusal } from '@jointly/kernel';
import { getRules, byInterestedOfficer, listOfficers } from '../../authority';
import type { Proposed } from '../../framework/approval';
import { requireExisting } from '../../framework/existing';
import { getOrThrow } from '../../framework/get-or-throw';
import { refusal, noSuch } from '../../framework/refusals';
import { idSchema, reasonSchema } from '../../framework/schemas';
import { everMandated } from '../../party-states/enterprise/state';
import type { Party, WholeAction } from '../events';
import { postEntry } from '../rules/confirmed-items';
import { effectsOfRejection } from '../rules/effects';
import { Postings } from '../rules/postings';
import { withLossDates } from '../rules/loss-dates';
import { findItem, type AccountState, type Entered } from '../state/account';
import { isOnHold } from '../state/disputed-bills';
import { billsNamedBy } from '../state/increases';
import { accountApproval, type AccountRule, hasInterest, partyAndBook } from './account-command';
import { coverRefusal } from './cover';
import { emptiesRefusal } from './empties';
import { jointActionSchema } from './enter-payment';
import type { OnItem } from './entries';
import { aboveBillRefusal } from './foreign-payment';
import { buildLoanItems } from './loan';
import { accountOfReplaced, formerPartyField, reversalRefusal, withoutReplaced } from './replacing';

const getEntry = (state: AccountState, id: string): Entered => getOrThrow(requireExisting(state).entered, id);

function findEntry(account: AccountState, { itemId }: OnItem): Proposed | Refusal {
  if (account.status === 'ABSENT') return noSuch('item', 'itemId');
  const entry = account.entered.get(itemId);
  if (entry) return { by: entry.enteredBy };
  if (account.items.has(itemId)) return refusal('ALREADY_DECIDED', { status: 'confirmed' });
  return account.rejected.has(itemId) ? refusal('ALREADY_DECIDED', { status: 'rejected' }) : noSuch('item', 'itemId');
}

interface Confirming extends OnItem {
  readonly advanceFor?: WholeAction;
  readonly formerParty?: Party;
}

/**
 * If the entry moves a payment from another party, the command must name that party. Otherwise the sender's rights
 * would be checked for another account than the one that loses the payment.
 */
const namesFormerParty: AccountRule<Confirming> = ({ data: { itemId, formerParty } }, state) =>
  isEqual(getEntry(state, itemId).movedFrom?.party, formerParty) ? undefined : noSuch('payment', 'formerParty');

/**
 * Checks a write-off against the bill that it is `meantFor` or, with `coversDebt`, against all bills of that debt. It
 * may exceed what is open only if nothing of them was written off (`lost`) before. Otherwise the same amount could be
 * written off twice, and the unused write-off would forgive a later increase.
 */
function writeOffRefusal(state: AccountState, { meantFor, amount, coversDebt }: Entered): Refusal | undefined {
  const bill = findItem(state, meantFor);
  if (!bill) return undefined;
  const { items, currency } = requireExisting(state);
  const bills = billsNamedBy(items, bill, coversDebt);
  if (bills.some((item) => isOnHold(items, item))) return refusal('ITEM_DISPUTED');
  const open = sumBy(bills, (item) => item.open);
  if (open === 0) return refusal('NOTHING_OPEN');
  const overlapsAnother = Math.abs(amount.minor) > open && bills.some(({ lost }) => lost > 0);
  return overlapsAnother ? refusal('ABOVE_OPEN', { open: money(open, currency) }) : undefined;
}

/** Checks an entry again when it is confirmed, since the account may have changed while the entry waited. */
const isStillPossible: AccountRule<Confirming> = ({ now, data: { itemId, party, advanceFor } }, state, known) => {
  const entry = getEntry(state, itemId);
  const { kind, amount, action, undoes, replaces, meantFor: billId, settledAmount: settledOfForeignBill } = entry;
  // A correction reverses the item that it `replaces`, and a reversal the item that it `undoes`.
  const reversedId = replaces ?? undoes;
  if (reversedId !== undefined) {
    const alreadyReversedRefusal = reversalRefusal(accountOfReplaced(state, known), reversedId);
    if (alreadyReversedRefusal) return alreadyReversedRefusal;
  }
  if (entry.against === 'empties') return emptiesRefusal(withoutReplaced(state, entry, now), entry);
  const isPlainReversal = undoes !== undefined;
  if (isPlainReversal) return undefined;
  if (kind === 'WRITE_OFF') return writeOffRefusal(withoutReplaced(state, entry, now), entry);
  const isPaidOut = kind === 'PAYMENT' && amount.minor >= 0;
  if (!isPaidOut) return undefined;
  if (settledOfForeignBill) {
    const foreignBillId = orThrow(billId, 'the bill of a payment in another currency');
    return aboveBillRefusal(withoutReplaced(state, entry, now), foreignBillId, settledOfForeignBill.minor);
  }
  // `known.owner` is the consortium in whose book the account is, if any. What it may spend on a joint action includes
  // its advances to other parties. They are looked up by `advanceFor`, so this must name the joint action of the entry.
  if (known.owner && action?.id !== advanceFor?.id) return noSuch('advance', 'advanceFor');
  // A waiting payment reserves a part of the party's credit. The entry is left out, so that this part can cover it.
  const account = requireExisting(state);
  const withoutEntry = { ...account, entered: account.entered.delete(itemId) };
  // The money must be owed to the party, or be allowed as an advance or as a cost of the book itself.
  return coverRefusal(withoutEntry, { ...entry, party }, known);
};

/** The two approvals come from two people, and never from two delegates who stand in for the same member. */
const hasNotApproved: AccountRule<OnItem> = ({ actor, now, data }, state, known) => {
  const { firstApprovedBy } = getEntry(state, data.itemId);
  if (!firstApprovedBy) return undefined;
  const standsIn = !listOfficers(known, now).includes(actor);
  const isOfSameMember = standsIn && known.standIn && everMandated(known.standIn.state, firstApprovedBy);
  return actor === firstApprovedBy || isOfSameMember ? refusal('ALREADY_APPROVED') : undefined;
};

/**
 * `isSecond` asks only whether the actor could be the second person. The first approver can still reject, but does not
 * count as that person. Otherwise a member's delegate could not stand in.
 */
const mayRejectAsSecond: AccountRule<OnItem> = (command, state, known) =>
  command.isSecond ? hasNotApproved(command, state, known) : undefined;

export const [ConfirmItem, RejectItem] = accountApproval({
  fields: { itemId: described(idSchema, 'The entry.') },
  findProposal: findEntry,
  approve: {
    type: 'ConfirmItem',
    description:
      'Another person confirms an entry on an account: a payment, a write-off, a transfer or a reversal. From then on it counts.',
    fields: {
      advanceFor: optional(
        jointActionSchema,
        'The joint action that it is an advance for. If a consortium pays it, advances to others for that joint action count too.',
      ),
      ...formerPartyField,
    },
    rules: [hasNotApproved, namesFormerParty, isStillPossible],
    decide: ({ actor, now, data }, state, known) => {
      const { association } = known;
      const entry = getEntry(state, data.itemId);
      if (entry.needsTwoApprovals && !entry.firstApprovedBy)
        return accept({ type: 'ItemPartlyApproved', data: { ...partyAndBook(data), itemId: data.itemId } });
      const postings = new Postings(requireExisting(state), now);
      postEntry(
        postings,
        entry,
        getRules(association).smallDifferenceLimit,
        requireExisting(association.state).timeZone,
      );
      // If the payment is a loan, the member owes it in instalments. The first item settles the payment itself, so that
      // the member does not owe the loan twice. For other payments there are no such items.
      const loanItems = buildLoanItems(entry, postings.account.whose, association.state, now);
      const [settlement, ...instalments] = loanItems.map((part) => ({
        ...part,
        datedAt: orThrow(entry.paidAt, 'the day on which a loan was paid out'),
      }));
      const settlesFirst = [entry.itemId];
      if (settlement) postings.post(settlement, settlesFirst);
      for (const part of instalments) postings.post(part);
      // The decision is marked if one of the two people acts for the party, which a book with few officers allows.
      const isOwnMatter = hasInterest(known, actor) || hasInterest(known, entry.firstApprovedBy ?? entry.enteredBy);
      return { ...accept(...withLossDates(postings, now)), ...(isOwnMatter && byInterestedOfficer) };
    },
  },
  reject: {
    type: 'RejectItem',
    description: 'Another person, or the person who made the entry, rejects an entry on an account.',
    fields: { reason: described(reasonSchema, 'Why the entry is wrong.') },
    rules: [mayRejectAsSecond],
    decide: ({ now, data }, state) => {
      const effects = effectsOfRejection(requireExisting(state), data.itemId, now);
      return accept({ type: 'ItemRejected', data: { ...data, partyId: data.party.id, ...effects } });
    },
  },
});
