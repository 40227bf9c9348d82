// A record is a joint action that happened outside Jointly and was entered afterwards. A request to enter or correct
// one lists its changes, each with a field's values `before` and `after`. This file orders and words them, so that the
// approver can compare them with the bill.
import { isEqual, partition, sortBy } from 'es-toolkit';
import { uses } from '../../components/shell/sections';
import type { MemberVisit } from '../../visit';
import type { Change } from '../approvals/change-words';
import { Changes } from '../approvals/changes';
import { getNewValue, type Proposal } from '../approvals/proposal';
import { findMissingProof } from './missing-proof';

/** The order in which one reads a bill. Other fields come last. */
const fieldOrder =
  `reason upholds title kind happenedAt supplierId partyName partyMemberId machineId isOwnMachine reference discount amount costs
  tax grant total enterpriseId settlement defaultBorneBy paidBy isRepaid payTo purchaseFee fee commission salesTax taxOwed recovered isTurnover
  unit priceOfOthers shopPriceWithTax priceAlone unitPriceAlone comparedAt saved proof`.split(/\s+/);

/**
 * Gives the supplier or buyer, the paying member and the tax the labels that they have in the form. A request to
 * withdraw a record states no `kind`, so its party gets a general label.
 */
function withFormLabels({ t }: MemberVisit, changes: readonly Change[]): Change[] {
  const kind = getNewValue(changes, 'kind')[0]?.text;
  const labels: Readonly<Record<string, string>> = {
    supplierId: kind ? t('recorded.form.party', { kind }) : t('recorded.page.party'),
    enterpriseId: t('change.field.paidBy'),
    tax: t('recorded.form.amounts.tax'),
  };
  return changes.map((change) => {
    const label = labels[change.field];
    if (!label) return change;
    // A field's standard text would win over `label`. So the field gets a name that has no text.
    const field = `record_${change.field}`;
    const rename = (values: Change['after']) => values.map((value) => ({ ...value, field }));
    return { field, label, before: rename(change.before), after: rename(change.after) };
  });
}

/**
 * Drops two lines that would repeat others: `isEstimate`, which the line about the proof states too, and a sale's
 * `taxOwed` if it equals the tax on the invoice.
 */
function withoutRepeats(changes: readonly Change[]): Change[] {
  const listAmounts = (name: string) =>
    changes.filter(({ field }) => field === name).flatMap(({ before, after }) => [before[0]?.money, after[0]?.money]);
  const isSale = getNewValue(changes, 'kind')[0]?.text === 'SALE';
  const repeatsTax = isSale && isEqual(listAmounts('tax'), listAmounts('taxOwed'));
  return changes.filter(({ field }) => field !== 'isEstimate' && !(repeatsTax && field === 'taxOwed'));
}

/** Replaces the general "lacks papers" with the paper that is missing. */
function withExactProof(visit: MemberVisit, request: Proposal, change: Change): Change {
  const [proof] = change.after;
  if (change.field !== 'proof' || proof?.text !== 'LACKS_PAPERS') return change;
  return { ...change, after: [{ ...proof, text: findMissingProof(visit, request) }] };
}

/**
 * The settlement OUTSIDE reads as if nothing were owed. If a member paid for the others, they still have to repay it,
 * and the line then says so. Such a record is recognised by the payer bearing the risk of their default.
 */
function withExactSettlement(change: Change, changes: readonly Change[]): Change {
  if (change.field !== 'settlement') return change;
  const bearer = changes.find(({ field }) => field === 'defaultBorneBy');
  const restate = (side: 'before' | 'after') =>
    change[side].map((value) => (bearer?.[side][0]?.text === 'PAYER' ? { ...value, text: 'REPAID_TO_PAYER' } : value));
  return { ...change, before: restate('before'), after: restate('after') };
}

/** Orders the changes, and leaves out those that the heading states or that go without saying. */
export function withOrderedChanges(visit: MemberVisit, request: Proposal): Proposal {
  if (!request.changes) return request;
  const allChanges = withoutRepeats(request.changes);
  const [amount, total] = ['amount', 'total'].map((field) => getNewValue(allChanges, field)[0]?.money);
  const obviousFields = [
    'command',
    'title',
    isEqual(amount, total) && 'amount',
    !uses(visit, 'clusters') && 'clusterId',
  ];
  const changes = allChanges.filter(
    ({ field, before, after }) => !obviousFields.includes(field) || (before.length > 0 && !isEqual(before, after)),
  );
  const placeOf = (field: string) => (fieldOrder.includes(field) ? fieldOrder.indexOf(field) : fieldOrder.length);
  const exactChanges = changes.map((change) => withExactSettlement(withExactProof(visit, request, change), changes));
  return { ...request, changes: withFormLabels(visit, sortBy(exactChanges, [({ field }) => placeOf(field)])) };
}

const fold = (title: string, changes: Change[]) =>
  changes.length > 0 && (
    <details>
      <summary>{title}</summary>
      <Changes of={{ changes }} />
    </details>
  );

/** Leaves the single figures in the proposal, and puts the tables and the unchanged figures below them. */
export function arrangeChanges(visit: MemberVisit, request: Proposal) {
  const { changes } = withOrderedChanges(visit, request);
  if (!changes) return { proposal: request };
  const has = (name: string) => changes.some(({ field }) => field === name);
  const [lists, figures] = partition(changes, ({ field }) =>
    ['members', 'rows', 'postings', 'repayments'].includes(field),
  );
  // Unchanged figures are folded away, with two exceptions. New papers have to be checked against them, unless a table
  // of bills (`postings`) needs the room. And a member's delegate, who gets `priceOfOthers`, sees all of them.
  const needsAll = (has('hasOtherPapers') && !has('postings')) || has('priceOfOthers');
  const [unchanged, changed] = partition(
    figures,
    ({ before, after }) => !needsAll && before.length > 0 && isEqual(before, after),
  );
  // Beside the tables of members and of bills, the rows as they were entered are folded away.
  const [enteredRows, tables] = partition(lists, ({ field }) => field === 'rows' && has('postings'));
  const below = (
    <>
      {fold(visit.t('recorded.page.unchanged'), unchanged)}
      <Changes of={{ changes: tables }} />
      {fold(visit.t('change.field.rows'), enteredRows)}
    </>
  );
  return { proposal: { ...request, changes: changed }, below };
}
