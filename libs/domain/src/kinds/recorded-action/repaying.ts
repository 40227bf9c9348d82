// A member that paid a supplier for others notes what they have repaid it. Such a "mark" states the total so far: after
// 10 and another 20, it says 30. The money passes outside the books, so nothing is posted, and nobody's reliability
// changes. A mark can also give up the rest of a debt, which the results then count as the payer's loss.
import { clamp, compact, uniq } from 'es-toolkit';
import type { Static } from '@sinclair/typebox';
import { accept, described, inputRefusal, money, named, optional } from '@jointly/kernel';
import { requiresRole, type MemberLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { findFirstRefusal } from '../../framework/first-refusal';
import type { ByEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { amountSchema, enterpriseIdSchema, nonEmptyListSchema, objectSchema } from '../../framework/schemas';
import type { ActionRule } from '../../joint-action/commands-on';
import { everMandated } from '../../party-states/enterprise/state';
import { lookUpMembers } from './approvals';
import type { RecordedActionEvent } from './events';
import { findMemberDebt, listMemberDebts, type noDebt } from './member-debts';
import { memberRecordCommand, seesRecord } from './record-command';
import { refusal } from './refusals';
import type { RecordedAction } from './state';
import { maxRecordRows } from './statement';

const markSchema = named(
  'RepaymentMark',
  'What has arrived from one member for a record.',
  objectSchema({
    debtorId: described(enterpriseIdSchema, 'The member that paid it.'),
    total: described(
      amountSchema,
      'All that has arrived so far. `repaid` plus `open` settles a debt, and zero undoes it.',
    ),
    earlierTotal: optional(amountSchema, 'The debt’s `repaid` as the sender saw it. An outdated mark is then refused.'),
    givenUp: optional(amountSchema, 'All that the member no longer expects. Zero claims it again. Absent to keep it.'),
  }),
);

type Mark = Static<typeof markSchema>;

/** The marks are absent when the command is only tried, as for `viewerActions`. */
type Marks = ByEnterprise & { readonly repayments?: readonly Mark[] };
type Rule = ActionRule<RecordedAction, Marks, MemberLookups>;

const listDebts = ({ current, repayments }: RecordedAction) => listMemberDebts(current, repayments);

/** What is given up after a mark. Money that arrives after all lowers it for good. */
function findGivenUp({ total, givenUp }: Mark, debt: typeof noDebt, stated: number): number {
  if (givenUp) return givenUp.minor;
  const unpaid = debt.repaid + debt.givenUp + debt.open - total.minor;
  return total.minor > debt.repaid ? clamp(unpaid, 0, debt.givenUp) : stated;
}

/** Pairs each mark that changes something with its debt, and with what the sender owes that member. */
function listNewMarks(record: RecordedAction, { enterpriseId, repayments = [] }: Marks) {
  const debts = listDebts(record);
  const marks = repayments.map((mark, index) => {
    const debt = findMemberDebt(debts, mark.debtorId, enterpriseId);
    const earlier = record.repayments?.find(
      (pair) => pair.debtorId === mark.debtorId && pair.creditorId === enterpriseId,
    );
    const stated = earlier?.givenUp?.minor ?? 0;
    const givenUp = findGivenUp(mark, debt, stated);
    const newGivenUp = givenUp === stated ? undefined : money(givenUp, mark.total.currency);
    const ownDebt = findMemberDebt(debts, enterpriseId, mark.debtorId);
    return { ...mark, field: `repayments.${index}.total`, debt, ownDebt, newGivenUp };
  });
  return marks.filter(({ total, debt, newGivenUp }) => total.minor !== debt.repaid || newGivenUp);
}

/** Only a member that is or was owed something can mark. */
const isCreditor: Rule = (record, command, known) => {
  if (listDebts(record).some(({ creditorId }) => creditorId === command.data.enterpriseId)) return undefined;
  if (!seesRecord(record, command, known)) return noSuch('record', 'recordId');
  return refusal('NOT_PERMITTED', { who: 'the member that is owed the money' });
};

const namesEachOnce: Rule = (_record, { data: { repayments = [] } }) =>
  uniq(repayments.map(({ debtorId }) => debtorId)).length === repayments.length
    ? undefined
    : inputRefusal('repayments', 'must name each member only once');

/**
 * A mark can't exceed the debt. A share that its debtor has not confirmed counts only for a sender who knows it: a
 * coordinator, or the member that typed it. Other payers could find it out by trying amounts.
 */
const fitsDebts: Rule = (record, command, known) => {
  const { currency } = requireExisting(known.association.state);
  const isCoordinator = requiresRole('COORDINATOR')(command, record, known) === undefined;
  const hasTypedShares = record.current?.splitBy === command.data.enterpriseId && !record.current.isCorrectedByOfficers;
  const outdated = refusal('FIGURES_CHANGED', { field: 'repayments' });
  return findFirstRefusal(listNewMarks(record, command.data), ({ total, earlierTotal, givenUp, debt, field }) => {
    if ([total, givenUp ?? total].some((amount) => amount.currency !== currency))
      return refusal('WRONG_CURRENCY', { currency, field });
    const unconfirmed = isCoordinator || hasTypedShares ? debt.unconfirmed : 0;
    const most = money(debt.repaid + debt.givenUp + debt.open + unconfirmed, currency);
    if (earlierTotal && earlierTotal.minor !== debt.repaid) return outdated;
    if (total.minor + (givenUp?.minor ?? 0) <= most.minor) return undefined;
    return earlierTotal ? outdated : refusal('ABOVE_MEMBER_DEBT', { most, field });
  });
};

/** Nobody lowers a debt of their own firm: neither by a mark, nor by undoing one that has to be paid back. */
const lowersNoOwnDebt: Rule = (record, { association, actor, data }, known) => {
  const gainingIds = listNewMarks(record, data).flatMap(({ debtorId, total, givenUp, debt, ownDebt }) => {
    // A higher mark favours the debtor. A lower one favours the creditor if that has to pay something back.
    if (total.minor > debt.repaid || (givenUp?.minor ?? 0) > debt.givenUp) return [debtorId];
    // A mark in a split without an approval is only the payer's word, until that member confirms.
    const isOnlyOwnWord = record.split?.isAtOnce && !record.linkedFirms?.[debtorId];
    return ownDebt.open > 0 && !isOnlyOwnWord ? [data.enterpriseId] : [];
  });
  const members = Object.values(lookUpMembers(association, gainingIds, known));
  return members.some(({ state }) => everMandated(state, actor)) ? refusal('OWN_MATTER') : undefined;
};

export const MarkRepaid = memberRecordCommand({
  type: 'MarkRepaid',
  description:
    'A member marks what other members have repaid it for a record, gives up what they still owe, or undoes either. Nothing is posted, and it works in a closed association too. One person is enough: it is the member’s own affair.',
  fields: { repayments: described(nonEmptyListSchema(markSchema, maxRecordRows), 'One mark for each debtor.') },
  mandate: 'COMMIT',
  allowedWhenClosed: true,
  rules: [isCreditor, namesEachOnce, fitsDebts, lowersNoOwnDebt],
  decide({ data }, record) {
    const { recordId, enterpriseId, consent } = data;
    const events = listNewMarks(record, data).flatMap(({ debtorId, total, newGivenUp, debt }) => {
      const mark = { recordId, enterpriseId, consent, debtorId };
      return compact<RecordedActionEvent | false | undefined>([
        total.minor !== debt.repaid && { type: 'RepaymentMarked', data: { ...mark, total } },
        newGivenUp && { type: 'DebtGivenUp', data: { ...mark, total: newGivenUp } },
      ]);
    });
    return accept(...events);
  },
});
