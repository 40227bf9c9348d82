// Tells a member of money that was received from it, credited to it, paid out or written off, and of new invoices.
import { mapAsync, sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, money, type EnterpriseId, type Money } from '@jointly/kernel';
import type { MemberInvoiceDocument } from '@jointly/read-models';
import { isRecent, titleOf, type FindNews, type FoundNews } from '../../joint-actions/news';

/** The payments and invoices of a member that are looked at. */
const pageSize = 20;

const formatAmount = ({ minor, currency }: Money) => ({
  amount: formatMoney(money(Math.abs(minor), currency)),
  currency,
});

const newsOfKind = {
  PAYMENT_IN: 'PAYMENT_RECEIVED',
  DEPOSIT: 'PAYMENT_RECEIVED',
  CREDIT: 'CREDITED',
  CORRECTION: 'CREDITED',
  PAYMENT_OUT: 'PAID_OUT',
  ADVANCE: 'PAID_OUT',
  WRITE_OFF: 'CREDIT_WRITTEN_OFF',
} as const;
const kinds = Object.keys(newsOfKind) as (keyof typeof newsOfKind)[];

export const newsOfPayments: FindNews = async (enterpriseId, models, viewer) => {
  const only = { party: enterpriseId, kinds, status: 'POSTED' } as const;
  const { entries } = await models.accounts.items({ first: pageSize, backward: true }, only);
  const found = entries
    .filter(({ amount, recordedAt }) => amount.minor !== 0 && isRecent(recordedAt, models))
    // Purchases and rounds tell of a credit with its credit note.
    .filter(({ kind, actionId }) => kind !== 'CREDIT' || !/^(purchase|round)_/.test(actionId ?? ''))
    // Of corrections, only what a funding gives back is told here.
    .filter(({ kind, id, inFavourOf }) => kind !== 'CORRECTION' || (id.startsWith('return_') && inFavourOf === 'PARTY'))
    // The write-off of a credit is itself in the association's favour.
    .filter(({ kind, inFavourOf }) => kind !== 'WRITE_OFF' || inFavourOf === 'ASSOCIATION');
  return mapAsync(found, async ({ id: subjectId, kind, actionId, purpose, amount, paidAt, recordedAt }) => ({
    subjectId,
    title: purpose ?? (await titleOf(actionId, viewer, models)),
    became: newsOfKind[kind as keyof typeof newsOfKind],
    amount: formatAmount(amount),
    at: paidAt ?? recordedAt,
  }));
};

export const newsOfDismissedNotices: FindNews = async (party, models) => {
  const { entries } = await models.accounts.items(
    { first: pageSize, backward: true },
    { party, isNoticeDismissed: true },
  );
  return entries.flatMap(({ id: subjectId, paymentNotice: notice }): FoundNews | [] => {
    if (!notice?.dismissedAt || !isRecent(notice.dismissedAt, models)) return [];
    const told = { amount: formatAmount(notice.amount), at: notice.paidAt, wording: models.name(notice.reason) };
    return { subjectId, title: '', became: 'NOTICE_DISMISSED', version: notice.dismissedAt, ...told };
  });
};

export const newsOfInvoices: FindNews = async (enterpriseId, models, viewer) => {
  const { entries } = await models.memberInvoices.list({ first: pageSize }, { enterpriseId });
  const recent = entries.filter(({ issuedAt }) => isRecent(issuedAt, models));
  return mapAsync(
    recent,
    async ({ id: subjectId, kind: became, number, actionId, total, dueAt }): Promise<FoundNews> => {
      const ofSameAction = entries.filter((one) => one.actionId === actionId);
      const title = await titleOf(actionId, viewer, models);
      const isPaid = await arePaid(ofSameAction, enterpriseId, models);
      return { subjectId, title, became, number, amount: formatAmount(total), ...(!isPaid && { dueAt }) };
    },
  );
};

/** The charge may reach the account a moment after its invoice. Until then, the invoice does not count as paid. */
async function arePaid(
  invoices: readonly MemberInvoiceDocument[],
  party: EnterpriseId,
  { accounts }: ReadModels,
): Promise<boolean> {
  const only = { party, actionId: invoices[0]!.actionId, kinds: ['CHARGE'] } as const;
  const { entries } = await accounts.items({ first: pageSize, backward: true }, only);
  const settled = sumBy(entries, ({ amount, open }) => amount.minor - open.minor);
  // Fees for a machine are charges too, and no invoice lists them.
  return entries.every(({ open }) => open.minor === 0) && settled >= sumBy(invoices, ({ total }) => total.minor);
}
