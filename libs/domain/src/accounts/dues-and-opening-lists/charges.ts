// Proposes to charge chosen members an amount beside their dues, such as a levy, or to credit them an amount. Each of
// the members gets the same amount. A second person approves the whole run.
import { Type } from '@sinclair/typebox';
import { accept, described, money, moneySchema, optional, refuse } from '@jointly/kernel';
import { spendingRefusal } from '../../book-owner/spending';
import { enterpriseIdSchema } from '../../framework/schemas';
import { isValidAmount } from '../commands/entries';
import { memberParty } from '../settlement/postings';
import { categoryExists, categoryNameField, withCategories, type CategoryLookups } from '../years/categories';
import { batchCommand, isNotOwnAccount, newBatch, withMembers } from './batch-command';
import { dateInPeriod, hasValidPeriod } from './dues';
import { chargesFields, mostBatchLines } from './events';
import { refusal } from './refusals';
import { findSimilarRuns } from './state';

const fields = {
  ...chargesFields,
  memberIds: described(
    Type.Array(enterpriseIdSchema, { minItems: 1, maxItems: mostBatchLines, uniqueItems: true }),
    'The present or former members.',
  ),
  amount: described(moneySchema, 'The amount for each of them.'),
  isCredit: optional(Type.Boolean(), 'True if the book owes them the amount. It first settles what they owe.'),
};

export const ProposeCharges = batchCommand<typeof fields, CategoryLookups>({
  type: 'ProposeCharges',
  foundByServer: ['isForAll'],
  description:
    'A treasurer or coordinator charges chosen members an amount, such as a levy, or credits them one. It takes two people. If one of them was charged for the period before, or credited beside a credit, it needs `isRepeated`. `reverseBatch` takes it back.',
  fields,
  lookups: ({ association, data }) => {
    // The members that the run singles out are looked up, so that `isNotOwnAccount` can refuse their representatives.
    // A run singles out its only member, or the members of a credit that not all members get.
    const singlesOutMembers = (data.isCredit && !data.isForAll) || data.memberIds.length === 1;
    return {
      ...withCategories({ association, data }),
      ...withMembers({ association }, singlesOutMembers ? data.memberIds : []),
    };
  },
  rules: [isNotOwnAccount, categoryExists, isValidAmount, hasValidPeriod],
  decide: ({ id, now, data: { memberIds, amount, isCredit, ...terms } }, state, known) => {
    const kind = isCredit ? ('PAYABLE' as const) : ('RECEIVABLE' as const);
    const lines = memberIds.map((member) => ({ party: memberParty(member), kind, amount }));
    const run = { ...terms, ...newBatch(id, terms.book, lines), datedAt: dateInPeriod(terms, now) };
    if (isCredit) {
      // Credits count as spending, for which the officers of a consortium have a limit.
      const total = money(amount.minor * lines.length, amount.currency);
      const limitRefusal = spendingRefusal(known, { total });
      if (limitRefusal) return refuse(limitRefusal);
    }
    const similarRunTitle = findSimilarRuns(state, run).at(-1);
    if (similarRunTitle && !terms.isRepeated) return refuse(refusal('CHARGED_ALREADY', { title: similarRunTitle }));
    return accept({ type: 'ChargesProposed', data: { ...run, ...categoryNameField(terms.account, known) } });
  },
});
