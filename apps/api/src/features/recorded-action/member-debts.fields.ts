// Shows what members owe each other, to the two members and to those who see all accounts.
import { Type } from '@sinclair/typebox';
import { groupBy, mapAsync, mapValues, partition, pick, sortBy, sumBy } from 'es-toolkit';
import { enterpriseIdSchema, findNextReminder, hasDebtAmounts, idSchema, noDebt } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  described,
  ifSet,
  instantSchema,
  money,
  moneySchema,
  nullable,
  oneLine,
  optional,
  orThrow,
} from '@jointly/kernel';
import {
  defineDocument,
  directory,
  enterpriseShape,
  recordedActions,
  recordedActionShape,
  withOpenedTexts,
  type MemberDebtDocument,
} from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { MemberArgs } from '../../core/fields/general.args';
import { filterAsync } from '../../core/queries/filter-async';
import { loadEnterprise } from '../../core/queries/states';
import { writeEpcCode } from '../accounts/epc-code';
import { loadPartners } from './split/partners.fields';

const undoneShape = defineDocument(
  'UndoneRepayment',
  'A repayment that its creditor marked, and then lowered or undid.',
  {
    total: described(moneySchema, 'The highest amount that was marked as received.'),
    markedAt: described(instantSchema, 'When the creditor had said that the money arrived.'),
    undoneAt: described(instantSchema, 'When it was last lowered or undone.'),
  },
);

const debtShape = defineDocument('MemberDebt', 'What a member owes another for one record, outside the books.', {
  recordedActionId: described(idSchema, 'The record that it comes from.'),
  debtorId: nullable(enterpriseIdSchema, 'Who owes it. Null for the sum of those who have not confirmed.'),
  creditorId: described(enterpriseIdSchema, 'Who is owed it, and may send `markRepaid`.'),
  share: described(moneySchema, 'What the creditor paid for the debtor, as far as that is confirmed or repaid.'),
  unconfirmed: described(
    moneySchema,
    'What is added once the debtor confirms. The creditor sees only the sum, unless it typed the shares.',
  ),
  repaid: described(moneySchema, 'What the creditor has marked as received.'),
  givenUp: described(moneySchema, 'What the creditor no longer expects. It is not in `open`.'),
  offset: described(moneySchema, 'What is settled by the creditor’s own debts to the debtor in other records.'),
  open: described(moneySchema, 'What is left to pay. It includes repayments that are owed back after a correction.'),
  undone: optional(undoneShape, 'An earlier mark that was higher than `repaid`. Null if there is none.'),
});

const openDebtsShown = 100;
const settledDebtsShown = 5;
const longestReference = 60;

const balanceShape = defineDocument('MemberBalance', 'What two members owe each other in all records.', {
  enterpriseId: described(enterpriseIdSchema, 'The other member.'),
  net: described(moneySchema, 'What the other member owes. It is negative if that member is owed.'),
  debts: described(
    Type.Array(debtShape),
    `The latest ${openDebtsShown} open debts, and then the latest ${settledDebtsShown} settled ones. \`net\` counts all.`,
  ),
  payTo: optional(Type.String(), 'If `net` is negative: where the other member wants it, by its latest open split.'),
  earlierPayTo: optional(Type.String(), 'Where it wanted the money before a correction that is not confirmed yet.'),
  epcCode: optional(
    Type.String(),
    'The text of an EPC QR code for that payment. It needs euros and an IBAN in the EEA.',
  ),
  nextReminderAt: optional(instantSchema, 'From when `remindDebtor` works again. Null if it does now.'),
});

type Debt = MemberDebtDocument & { readonly offset: number };

const withMoney = (debt: Debt) => ({
  ...debt,
  ...mapValues(pick(debt, ['share', 'unconfirmed', 'repaid', 'givenUp', 'offset', 'open']), (minor) =>
    money(minor, debt.currency),
  ),
});

/** An erased member can neither be paid nor mark a payment, so nothing is owed to it. */
const withoutErasedCreditors = (debts: readonly Debt[], models: ReadModels) =>
  filterAsync(debts, async ({ creditorId }) => (await loadEnterprise(creditorId, models)).status !== 'ERASED');

const keepConfirmed = (debts: readonly Debt[]): Debt[] =>
  debts.map((debt) => ({ ...debt, unconfirmed: 0 })).filter((debt) => hasDebtAmounts(debt) || debt.offset > 0);

/**
 * Joins a payer's unconfirmed claims in each record: 30 on Birch and 20 on Cedar become 50 without a debtor. The payer
 * could work that sum out from its outlay, so it learns nothing of a competitor's share or objection.
 */
function sumUnconfirmed(debts: readonly Debt[]) {
  const awaited = debts.filter(({ unconfirmed }) => unconfirmed > 0);
  return Object.values(groupBy(awaited, (debt) => `${debt.recordedActionId}/${debt.creditorId}`)).map((group) => {
    const unconfirmed = sumBy(group, (debt) => debt.unconfirmed);
    return {
      ...withMoney({ ...orThrow(group[0], 'a debt'), ...noDebt, offset: 0, unconfirmed }),
      debtorId: null,
      undone: undefined,
    };
  });
}

export const debtsOfRecord = defineField(recordedActionShape, 'memberDebts', {
  description: 'What members owe those who paid, outside the books. A member sees only what it owes or is owed.',
  type: [debtShape],
  args: MemberArgs,
  waitsFor: [recordedActions, directory],
  async answer(viewer, { id, enterpriseId }, models) {
    const debts = await withoutErasedCreditors(await models.recordedActions.debtsOfRecord(id), models);
    if (enterpriseId) await viewer.mustSee(enterpriseId);
    else if (viewer.seesMembers) return debts.map(withMoney);
    const own: readonly string[] = enterpriseId ? [enterpriseId] : await viewer.ownEnterprises();
    const [ownDebts, others] = partition(debts, ({ debtorId }) => own.includes(debtorId));
    const claims = others.filter(({ creditorId }) => own.includes(creditorId));
    const [record] = claims.length > 0 ? await models.recordedActions.recordsById([id]) : [];
    const hasTypedShares = record?.isAsTyped && own.includes(record.splitBy ?? '');
    if (hasTypedShares) return [...ownDebts, ...claims].map(withMoney);
    return [...[...ownDebts, ...keepConfirmed(claims)].map(withMoney), ...sumUnconfirmed(claims)];
  },
});

function toBalance(enterpriseId: string, debts: readonly Debt[]) {
  const [openDebts, settled] = partition(debts, ({ open }) => open > 0);
  const net = sumBy(openDebts, ({ debtorId, open }) => (debtorId === enterpriseId ? open : -open));
  return {
    enterpriseId,
    net: money(net, orThrow(debts[0], 'a debt').currency),
    debts: [...openDebts.slice(0, openDebtsShown), ...settled.slice(0, settledDebtsShown)].map(withMoney),
  };
}

/** The account is that of the latest open split which the creditor entered itself. */
async function describeHowToPay(
  debtorId: string,
  { enterpriseId, net, debts }: ReturnType<typeof toBalance>,
  models: ReadModels,
) {
  const ids = debts.flatMap(({ recordedActionId, open }) => (open.minor > 0 ? recordedActionId : []));
  const records = sortBy(await models.recordedActions.recordsById(ids), ['enteredAt']);
  const split = records.findLast(({ splitBy, payTo }) => splitBy === enterpriseId && payTo);
  const payTo = models.name(split?.payTo ?? null);
  if (!split || !payTo) return {};
  const [creditor] = await models.directory.enterprisesById([enterpriseId]);
  const account = { number: payTo, holder: models.name(creditor?.name ?? null) ?? '' };
  const reference = oneLine(withOpenedTexts(split, models).title).slice(0, longestReference);
  const epcCode = writeEpcCode(account, money(-net.minor, net.currency), reference);
  const confirmed = [...split.earlierVersions, split].findLast(({ parts }) =>
    parts.some((part) => part.enterpriseId === debtorId && part.answer === 'CONFIRMED'),
  );
  const earlierPayTo = models.name(confirmed?.payTo ?? null);
  return { payTo, ...ifSet({ epcCode }), ...(earlierPayTo && earlierPayTo !== payTo && { earlierPayTo }) };
}

const forOwnPeople = 'Null unless the viewer acts for it or keeps the books.';

export const memberBalances = defineField(enterpriseShape, 'memberBalances', {
  description: `One net sum for each member that it paid for, or that paid for it, the latest first. ${forOwnPeople}`,
  type: [balanceShape],
  nullable: true,
  waitsFor: [recordedActions, directory],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const debts = await withoutErasedCreditors(keepConfirmed(await models.recordedActions.debtsOfMember(id)), models);
    const byOther = groupBy(debts, ({ debtorId, creditorId }): string => (debtorId === id ? creditorId : debtorId));
    const partners = await loadPartners(id, models);
    return mapAsync(Object.entries(byOther), async ([other, debtsWithOther]) => {
      const balance = toBalance(other, debtsWithOther);
      if (balance.net.minor < 0) return { ...balance, ...(await describeHowToPay(id, balance, models)) };
      return { ...balance, nextReminderAt: findNextReminder(partners, other, models.clock.now()) };
    });
  },
});

export const unconfirmedClaims = defineField(enterpriseShape, 'unconfirmedClaims', {
  description: `For each record, what it is owed once the others confirm their parts, the latest first. ${forOwnPeople}`,
  type: [debtShape],
  pageSize: openDebtsShown,
  nullable: true,
  waitsFor: [recordedActions],
  async answer(viewer, { id }, models) {
    if (!(await viewer.sees(id))) return null;
    const debts = await models.recordedActions.debtsOfMember(id);
    return sumUnconfirmed(debts.filter(({ creditorId }) => creditorId === id));
  },
});
