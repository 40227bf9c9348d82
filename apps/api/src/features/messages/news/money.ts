// Tells a member of money that was received from it, credited to it, paid out or written off, and of new invoices.
import { mapAsync, sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { formatMoney, isIdOf, money, type EnterpriseId, type Money } from '@jointly/kernel';
import type { ItemDocument, MemberInvoiceDocument } from '@jointly/read-models';
import { isRecent, loadActionTitle, type FindNews, type FoundNews } from '../../joint-actions/news';

/** The number of a member's latest payments and invoices that are looked at. */
const pageSize = 20;

const formatAmount = ({ minor, currency }: Money) => ({
  amount: formatMoney(money(Math.abs(minor), currency)),
  currency,
});

/** The kinds of account item that a member is told of, each with the code of its news. */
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

/** Whether the member is told of this item on its account. */
function isWorthTelling({ id, kind, actionId, inFavourOf }: ItemDocument): boolean {
  switch (kind) {
    case 'CREDIT':
      // A credit from a purchase or an order round is left out, since the member is told of its credit note.
      return !isIdOf(actionId, 'bulkPurchase', 'orderRound');
    case 'CORRECTION':
      // A correction is told only if a funding gives money back.
      return id.startsWith('return_') && inFavourOf === 'PARTY';
    case 'WRITE_OFF':
      // The member is told only if its own credit was written off. Such a write-off is in the association's favour.
      return inFavourOf === 'ASSOCIATION';
    default:
      return true;
  }
}

export const newsOfPayments: FindNews = async (enterpriseId, models, viewer) => {
  const filter = { party: enterpriseId, kinds, status: 'POSTED' } as const;
  const { entries } = await models.accounts.items({ first: pageSize, backward: true }, filter);
  const items = entries
    .filter(({ amount, recordedAt }) => amount.minor !== 0 && isRecent(recordedAt, models))
    .filter(isWorthTelling);
  return mapAsync(items, async ({ id: subjectId, kind, actionId, purpose, amount, paidAt, recordedAt }) => ({
    subjectId,
    title: purpose ?? (await loadActionTitle(actionId, viewer, models)),
    became: newsOfKind[kind as keyof typeof newsOfKind],
    amount: formatAmount(amount),
    at: paidAt ?? recordedAt,
  }));
};

/** Tells a member that officers dismissed its notice of a payment. */
export const newsOfDismissedNotices: FindNews = async (party, models) => {
  // The search for bills to pay reads the same list.
  const openItems = await models.accounts.itemsOfParty(party, { isOpen: 1 });
  const entries = openItems
    .filter(({ paymentNotice }) => paymentNotice?.status === 'DISMISSED')
    .slice(-pageSize)
    .reverse();
  return entries.flatMap(({ id: subjectId, paymentNotice: notice }): FoundNews | [] => {
    if (!notice?.dismissedAt || !isRecent(notice.dismissedAt, models)) return [];
    const details = { amount: formatAmount(notice.amount), at: notice.paidAt, wording: models.name(notice.reason) };
    return { subjectId, title: '', became: 'NOTICE_DISMISSED', version: notice.dismissedAt, ...details };
  });
};

export const newsOfInvoices: FindNews = async (enterpriseId, models, viewer) => {
  const { entries } = await models.memberInvoices.list({ first: pageSize }, { enterpriseId });
  // An invoice without an item only cancels a credit note that is replaced. Nothing is owed on it.
  const recentInvoices = entries.filter(
    ({ issuedAt, kind, itemId }) => isRecent(issuedAt, models) && (kind !== 'INVOICE' || itemId !== undefined),
  );
  return mapAsync(
    recentInvoices,
    async ({ id: subjectId, kind: became, number, actionId, total, dueAt, ...issued }): Promise<FoundNews> => {
      const invoicesOfAction = entries.filter((invoice) => invoice.actionId === actionId);
      const title = (await loadActionTitle(actionId, viewer, models)) || issued.title;
      const isPaid = await arePaid(invoicesOfAction, actionId, enterpriseId, models);
      return { subjectId, title, became, number, amount: formatAmount(total), ...(!isPaid && { dueAt }) };
    },
  );
};

/**
 * Whether a member has paid its invoices in one joint action. The charge may reach the account a moment after its
 * invoice. Until then, the invoice does not count as paid.
 */
async function arePaid(
  invoices: readonly MemberInvoiceDocument[],
  actionId: MemberInvoiceDocument['actionId'],
  party: EnterpriseId,
  { accounts }: ReadModels,
): Promise<boolean> {
  const filter = { party, actionId, kinds: ['CHARGE', 'DUES', 'JOINING_FEE'] } as const;
  const { entries } = await accounts.items({ first: pageSize, backward: true }, filter);
  const paidAmount = sumBy(entries, ({ amount, open }) => amount.minor - open.minor);
  // Both checks are needed, since charges and invoices need not match: a fee for a machine is a charge without an
  // invoice.
  return entries.every(({ open }) => open.minor === 0) && paidAmount >= sumBy(invoices, ({ total }) => total.minor);
}
