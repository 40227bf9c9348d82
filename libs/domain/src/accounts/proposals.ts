import { categoryOfAccount, classOfAccount, codeOfAccount } from './chart';
import type { AccountEvent } from './events';
import { openNotice } from './notices/taking-up';
import { findItem, type AccountState } from './state/account';
import { categoryCodeField } from './years/categories';
import { ifSet, money, subtractMoney, type DataOfType } from '@jointly/kernel';
import { absoluteAmount, toTerms, type Proposal, type ProposalsOf } from '../framework/proposals';

// Describes the entries on an account to the second person who confirms them. An entry's amount is above zero if the
// party owes or received it. A transfer moves its amount from the ledger account `against` to the account `to`.

type Entry = DataOfType<AccountEvent, 'ItemEntered'>;
type Figures = Pick<Entry, 'party' | 'kind' | 'undoes' | 'amount' | 'against' | 'to' | 'action' | 'categoryName'>;

/**
 * The accounts of a transfer, as `enterTransfer` names them. The reversal of a transfer moves the money back. Transfers
 * of joint actions also change accounts that have no such name, so theirs are left out.
 */
function transferAccounts({ amount, against, to, action }: Figures): { readonly from?: string; readonly to?: string } {
  if (against === undefined || to === undefined) return {};
  const isIncomeOrExpense = categoryOfAccount(to) !== undefined;
  if ((action && against !== 'empties') || isIncomeOrExpense) return {};
  if (amount.minor > 0) return { from: codeOfAccount(against), to: codeOfAccount(to) };
  return { from: codeOfAccount(to), to: codeOfAccount(against) };
}

/**
 * Describes an income or an expense of the book itself, and returns undefined for any other entry. If it is paid, it is
 * a transfer between the book's money and the account of a category. Otherwise it is a bill or a claim.
 */
function describeOwnEntry({ kind, amount, against = 'bank', to = against }: Figures) {
  if (!categoryOfAccount(to)) return undefined;
  const category = categoryCodeField(to);
  if (kind === 'OBLIGATION') return { kind: amount.minor > 0 ? 'CLAIM' : 'BILL', ...category };
  const direction = amount.minor > 0 ? 'OUT' : 'IN';
  return { kind: classOfAccount(to), ...category, direction, through: codeOfAccount(against) };
}

/**
 * All entries on an account are proposals of the kind `PAYMENT`. The terms show which of them are write-offs, transfers
 * or reversals, which payments go out, and between which accounts money is moved. A payment without terms comes in.
 */
function describeTerms(entry: Entry): NonNullable<Proposal['terms']> {
  const { kind, undoes, amount } = entry;
  if (undoes !== undefined) return toTerms({ kind: 'REVERSAL', ...transferAccounts(entry) });
  if (kind !== 'PAYMENT') return toTerms(describeOwnEntry(entry) ?? { kind, ...transferAccounts(entry) });
  // The amount of a payment is positive if the party receives it, and negative if the party pays it.
  return amount.minor > 0 ? toTerms({ direction: 'OUT' }) : [];
}

/** What the book gains or loses because the rate has changed since the bill. */
function exchangeResult({ amount, settledAmount = amount }: Entry) {
  const gain = subtractMoney(settledAmount, amount);
  if (gain.minor === 0) return {};
  return gain.minor > 0 ? { exchangeGain: absoluteAmount(gain) } : { exchangeLoss: absoluteAmount(gain) };
}

function partyOfProposal({ kind, id }: Entry['party']): Record<string, string> {
  if (kind === 'BOOK') return {};
  return kind === 'MEMBER' ? { enterpriseId: id } : { supplierId: id };
}

/** Names the bank accounts of an entry, as far as the book has named them. */
function nameBankAccounts(entry: Figures, bankNames: Entry['bankNames'] = []) {
  const { amount, against = 'bank', to } = entry;
  const findName = (wanted?: string) => bankNames.find(({ account }) => account === wanted)?.name;
  if (!transferAccounts(entry).from) return ifSet({ bankAccountName: findName(against) });
  const [source, target] = amount.minor > 0 ? [against, to] : [to, against];
  return ifSet({ fromAccountName: findName(source), toAccountName: findName(target) });
}

/** The values that the approver sees of an entry. A field that is set to undefined is hidden. */
function describeEntry(entry: Figures, bankNames: Entry['bankNames']) {
  const { kind, undoes, amount, against = 'bank' } = entry;
  const direction = amount.minor > 0 ? 'OUT' : 'IN';
  const paymentFields = kind === 'PAYMENT' ? { direction, through: codeOfAccount(against) } : {};
  const isReversal = undoes !== undefined;
  const ownEntry = describeOwnEntry(entry);
  return {
    party: entry.party.kind === 'BOOK' ? undefined : entry.party,
    ...ownEntry,
    // A category that the book has named is shown by that name, in place of its code.
    ...(entry.categoryName && { incomeCategory: undefined, expenseCategory: undefined }),
    kind: isReversal ? 'REVERSAL' : (ownEntry?.kind ?? kind),
    amount: absoluteAmount(amount),
    ...paymentFields,
    ...transferAccounts(entry),
    ...nameBankAccounts(entry, bankNames),
  };
}

/** The approver always sees whether the reversal of a member's payment gives new time, also if its sender did not say. */
function describeCause({ party, undoes, isReturned = false }: Entry, state: AccountState) {
  const reversed = findItem(state, undoes);
  const isMembersPayment = party.kind === 'MEMBER' && reversed?.paidAt && reversed.minor < 0;
  return { isReturned: isMembersPayment || isReturned ? isReturned : undefined };
}

/** The values of the wrong entry that a correction replaces. */
function describeReplacedEntry(
  { party, replaces, movedFrom, amount, categoryName, bankNames }: Entry,
  state: AccountState,
) {
  if (movedFrom) return { ...describeEntry({ ...movedFrom, kind: 'PAYMENT' }, bankNames), paidAt: movedFrom.paidAt };
  const wrongItem = findItem(state, replaces);
  if (!wrongItem) return {};
  const { paidAt, datedAt, payer, foreignAmount } = wrongItem;
  const figures = { ...wrongItem, party, amount: money(wrongItem.minor, amount.currency), ...ifSet({ categoryName }) };
  return { ...describeEntry(figures, bankNames), ...(paidAt ? { paidAt } : { datedAt }), payer, foreignAmount };
}

/**
 * What a second person decides on in an account. `opened` gives the proposal that an event opens. `changes` says what
 * the approver sees: the event's fields without those in `leftOut`, with those of `adds`, and the values `before`.
 */
export const accountProposals: ProposalsOf<AccountEvent, AccountState> = {
  opened: {
    ItemEntered: (entry) => {
      const { party, book, itemId: id, amount, paidAt, kind, action } = entry;
      return {
        id,
        kind: 'PAYMENT',
        amount: absoluteAmount(amount),
        terms: describeTerms(entry),
        approve: 'ConfirmItem',
        reject: 'RejectItem',
        data: {
          party,
          // The consortium in whose book the account is. Absent for the association's own book.
          ...ifSet({ book }),
          itemId: id,
          ...(kind === 'PAYMENT' && action && { advanceFor: action }),
          ...ifSet({ formerParty: entry.movedFrom?.party }),
        },
        ...ifSet({ paidAt }),
        ...partyOfProposal(party),
      };
    },
    PaymentEvidenceAdded: ({ party, book, itemId, evidenceId, amount, paidAt }) => ({
      id: evidenceId,
      kind: 'PAYMENT_EVIDENCE',
      amount,
      paidAt,
      ...partyOfProposal(party),
      approve: 'ConfirmPaymentEvidence',
      reject: 'RejectPaymentEvidence',
      data: { party, ...ifSet({ book }), itemId, evidenceId },
    }),
  },
  changes: {
    ItemEntered: {
      leftOut: ['partyId', 'counterpart', 'against', 'to', 'takesUp', 'movedFrom', 'bankNames'],
      adds: (entry) => ({ ...describeEntry(entry, entry.bankNames), ...exchangeResult(entry) }),
      effects: describeCause,
      before: describeReplacedEntry,
    },
    PaymentEvidenceAdded: { leftOut: ['partyId'] },
  },
  // This is what the approver sees of a command that waits for a second person as a whole.
  changesOfPapers: {
    DismissPaymentNotice: {
      effects: ({ itemId }, account) => {
        const notice = openNotice(account, itemId as string);
        const amount = notice && account.status === 'OPEN' ? money(notice.minor, account.currency) : undefined;
        const hiddenFields = { itemId: undefined, book: undefined };
        return { ...hiddenFields, amount, reportedAt: notice?.reportedAt };
      },
    },
  },
  approved: {
    ItemPartlyApproved: ({ itemId }) => ({ partly: itemId }),
    ItemPosted: 'itemId',
    PaymentEvidenceConfirmed: 'evidenceId',
  },
  rejected: { ItemRejected: 'itemId', PaymentEvidenceRejected: 'evidenceId' },
};
