// Tells a member that its payment was received, and that it has a new invoice.
import { sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, money, type EnterpriseId, type Money } from '@jointly/kernel';
import type { MemberInvoiceDocument } from '@jointly/read-models';
import { isRecent } from '../../joint-actions/outcomes';
import type { FindNews, FoundNews } from './news';

/** The payments and invoices of a member that are looked at. */
const pageSize = 20;

const formatAmount = ({ minor, currency }: Money) => ({
  amount: formatMoney(money(Math.abs(minor), currency)),
  currency,
});

export const newsOfPayments: FindNews = async (enterpriseId, models) => {
  const only = { party: enterpriseId, kinds: ['PAYMENT_IN', 'DEPOSIT'], status: 'POSTED' } as const;
  const { entries } = await models.accounts.items({ first: pageSize, backward: true }, only);
  return entries
    .filter(({ amount, recordedAt }) => amount.minor !== 0 && isRecent(recordedAt, models))
    .map(({ id: subjectId, amount, paidAt, recordedAt }): FoundNews => ({
      subjectId,
      enterpriseId,
      title: '',
      became: 'PAYMENT_RECEIVED',
      amount: formatAmount(amount),
      at: paidAt ?? recordedAt,
    }));
};

export const newsOfInvoices: FindNews = async (enterpriseId, models) => {
  const { entries } = await models.memberInvoices.list({ first: pageSize }, { enterpriseId });
  const found = entries
    .filter(({ issuedAt }) => isRecent(issuedAt, models))
    .map(async ({ id: subjectId, kind: became, number, actionId, total, dueAt }): Promise<FoundNews> => {
      const ofSameAction = entries.filter((one) => one.actionId === actionId);
      const [round] = await models.orderRounds.roundsById([actionId]);
      const { title = '' } = round ?? (await models.bulkPurchases.action(actionId)) ?? {};
      const isPaid = await arePaid(ofSameAction, enterpriseId, models);
      return { subjectId, enterpriseId, title, became, number, amount: formatAmount(total), ...(!isPaid && { dueAt }) };
    });
  return Promise.all(found);
};

/** The charge may reach the account a moment after its invoice. Until then, the invoice does not count as paid. */
async function arePaid(
  invoices: readonly MemberInvoiceDocument[],
  party: EnterpriseId,
  { accounts }: ReadModels,
): Promise<boolean> {
  const only = { party, actionId: invoices[0]!.actionId, kinds: ['CHARGE'] } as const;
  const { entries } = await accounts.items({ first: pageSize }, only);
  const settled = sumBy(entries, ({ amount, open }) => amount.minor - open.minor);
  return settled >= sumBy(invoices, ({ total }) => total.minor);
}
