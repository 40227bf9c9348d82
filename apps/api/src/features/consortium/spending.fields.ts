// What a consortium's officers may still spend. The statutes limit each expense, and a meeting of the members can add a
// budget. The part of an expense that is above the limit is an "excess", which goes onto the agenda of a meeting.
import { Type } from '@sinclair/typebox';
import {
  listBudgetedPurposes,
  excessStatusSchema,
  instantSchema,
  leftOfBudget,
  listExcesses,
  mostToSpend,
  spentOfBudget,
  type Consortium,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, indexBy, moneySchema, nullable, sumMoney } from '@jointly/kernel';
import { accounts, consortia, consortiumShape, defineDocument, directory, sealedText } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadConsortium } from '../../core/queries/states';
import { consortiumVisibility } from './consortium.fields';
import { hasSmallAction } from './lone-amounts';

const budgetShape = defineDocument('ConsortiumBudget', 'What a meeting lets officers spend in total.', {
  amount: described(moneySchema, 'What the meeting approved.'),
  endsAt: described(instantSchema, 'When what is left lapses.'),
  spent: described(
    moneySchema,
    'Expenses, orders and costs of joint actions since its approval, without what a meeting approved separately. Expenses that wait for a second person count too.',
  ),
  left: described(moneySchema, 'What officers can still spend of it. Never below zero.'),
});

const excessShape = defineDocument('SpendingExcess', 'An expense that was above the officers’ limit.', {
  reason: nullable(sealedText, 'The text with which officers recorded the expense.'),
  spentAt: described(instantSchema, 'The date of the expense.'),
  amount: described(moneySchema, 'The part that was above the limit.'),
  status: described(excessStatusSchema, 'What members said about it.'),
});

const spendingShape = defineDocument('ConsortiumSpending', 'The limits within which a consortium’s officers spend.', {
  budget: nullable(budgetShape, 'Null if none is in force.'),
  officersLimit: described(moneySchema, 'What the statutes let officers spend on one expense, also without a budget.'),
  mostForExpense: described(moneySchema, 'The largest expense now: the rest of the budget, or `officersLimit`.'),
  excesses: described(Type.Array(excessShape), 'The latest 100 expenses above the limit, newest first.'),
  waitingExcess: nullable(moneySchema, 'The total that goes onto the next agenda. Null if there is none.'),
});

const maxExcessesShown = 100;

/** The id of an expense that is not recorded yet. `mostToSpend` counts the budget only if an expense is named. */
const newExpenseId = 'item_new';

async function readExcesses(consortium: Consortium, models: ReadModels) {
  const excesses = listExcesses(consortium);
  const latestExcesses = excesses.slice(-maxExcessesShown).toReversed();
  const items = indexBy(await models.accounts.itemsById(latestExcesses.map(({ itemId }) => itemId)), 'id');
  const waitingAmounts = excesses.filter(({ status }) => status === 'WAITING').map(({ amount }) => amount);
  return {
    excesses: latestExcesses.map(({ itemId, spentAt, amount, status }) => ({
      spentAt,
      amount,
      status,
      reason: items.get(itemId)?.reason ?? null,
    })),
    waitingExcess: waitingAmounts.length > 0 ? sumMoney(waitingAmounts, consortium.currency) : null,
  };
}

export const consortiumSpending = defineField(consortiumShape, 'spending', {
  description:
    'Its budget and limits. Only for those who may see the shareholders, and null before its registration. Also null for owners without an office while the budget includes an order of one or two members.',
  type: spendingShape,
  nullable: true,
  waitsFor: [accounts, consortia, directory],
  async answer(viewer, { id }, models) {
    const state = await loadConsortium(id, models);
    // A consortium gets its `enterpriseId` when it is registered.
    if (state.status === 'ABSENT' || !state.enterpriseId) return null;
    const visibility = await consortiumVisibility(viewer, id, models);
    if (!visibility.all) return null;
    // Orders count against the budget. Officers need to know what is left of it, but other owners do not.
    const isOnlyOwner = !viewer.seesMembers && !state.officers.has(viewer.person);
    if (isOnlyOwner && (await hasSmallAction(listBudgetedPurposes(state), visibility.own, models))) return null;
    return {
      budget: state.budget ? { ...state.budget, spent: spentOfBudget(state), left: leftOfBudget(state) } : null,
      officersLimit: mostToSpend(state),
      mostForExpense: mostToSpend(state, newExpenseId),
      ...(await readExcesses(state, models)),
    };
  },
});
