// A consortium lends money to a member, who pays it back in parts.
import { allocate, Decimal, inputRefusal, money, optional, orThrow, type Instant } from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { refusal } from '../../framework/refusals';
import { instantSchema, integerBetween } from '../../framework/schemas';
import type { AssociationState } from '../../party-states/association/state';
import { calendarLater } from '../../parts/time-zone';
import type { NewItem } from '../events';
import { newDebt } from '../rules/obligation';
import type { Entered, Whose } from '../state/account';
import { numberedId, loanSettlementId } from '../state/item-ids';
import type { AccountRule } from './account-command';
import type { PaymentInput } from './entries';

export const loanFields = {
  dueAt: optional(instantSchema, 'When the last part of a loan is due. Only for a loan, which `advanceFor` describes.'),
  instalments: optional(
    integerBetween(1, 120),
    'The number of monthly parts in which a loan is paid back. Absent for one.',
  ),
};

interface LoanTerms {
  readonly dueAt?: Instant;
  readonly instalments?: number;
}

/** The due dates of the parts of a loan: one a month, and the last one at `lastDueAt`. */
const instalmentDates = (
  lastDueAt: Instant,
  { instalments = 1 }: Pick<LoanTerms, 'instalments'>,
  timeZone: string,
): Instant[] =>
  Array.from({ length: instalments }, (_, index) =>
    calendarLater(lastDueAt, { months: index + 1 - instalments }, timeZone),
  );

/** A loan goes to a member and says when it is paid back. Other payments have no due date. */
export const hasTermsOfLoan: AccountRule<PaymentInput & LoanTerms> = ({ now, data }, _state, { association }) => {
  // A payment whose `advanceFor` is a consortium is a loan from this consortium.
  const isLoan = data.advanceFor?.kind === 'consortium';
  const hasDueDate = data.dueAt !== undefined;
  if (isLoan !== hasDueDate) return inputRefusal('dueAt', 'must be given for a loan, and for nothing else');
  if (data.dueAt === undefined) return undefined;
  if (data.direction === 'IN' || data.party.kind !== 'MEMBER')
    return inputRefusal('advanceFor', 'can name a consortium only if it pays a loan to a member');
  const [firstDueAt] = instalmentDates(data.dueAt, data, requireExisting(association.state).timeZone);
  const isLate = firstDueAt !== undefined && firstDueAt <= now;
  return isLate ? refusal('DEADLINE_PASSED', { field: 'dueAt' }) : undefined;
};

/**
 * Builds the items for a loan that is paid out, and none for other payments. The first item is a credit that settles
 * the payment, so the member owes only the instalments that follow. If the payment is reversed, that credit settles the
 * instalments instead.
 */
export function buildLoanItems(
  { itemId: loanId, amount, action, bound: isAdvance, dueAt: lastDueAt, ...terms }: Entered,
  { party }: Whose,
  association: AssociationState,
  now: Instant,
): NewItem[] {
  // A loan is the only advance that has a due date.
  if (!action || !isAdvance || !lastDueAt) return [];
  const { rules, timeZone } = requireExisting(association);
  const buildItem = (itemId: string, minor: number, dueAt = now): NewItem =>
    newDebt({ party, itemId, action, dueAt }, money(minor, amount.currency), now, rules);
  const schedule = instalmentDates(lastDueAt, terms, timeZone).map((dueAt, index) => ({
    id: numberedId(loanId, index + 1),
    weight: new Decimal(1),
    dueAt,
  }));
  // The parts add up exactly to the loan. The last argument determines which parts get the odd cents.
  const instalmentAmounts = allocate(amount, schedule, { action: action.id, line: loanId });
  const instalmentItems = schedule.map(({ id, dueAt }) =>
    buildItem(id, orThrow(instalmentAmounts.get(id), 'the amount of an instalment').minor, dueAt),
  );
  return [
    buildItem(loanSettlementId(loanId), -amount.minor),
    ...instalmentItems.filter(({ amount: part }) => part.minor > 0),
  ];
}
