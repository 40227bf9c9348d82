// Asks the API what the typed figures come to for each member.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { moneyFields } from '../../parts/joint-actions/summary';
import { add, sum } from '../../parts/money/amounts';
import { askAboutGaps } from '../../parts/prices-alone/gaps';
import { createFigureReader, ignoreRefusedQuery, type Outputs } from '../../parts/records/live-form';
import type { MemberVisit } from '../../visit';
import { isRefundAsPaid, readRows } from './typed';

const document = graphql(
  `
    query SplitShares($figures: SplitFiguresInput!) {
      splitShares(figures: $figures) {
        enterprise {
          id
        }
        amount {
          ...MoneyFields
        }
        tax {
          ...MoneyFields
        }
      }
    }
  `,
  [moneyFields],
);

function readFigures(visit: MemberVisit, form: FormData) {
  const read = createFigureReader(visit);
  const field = (name: string) => readText(form, name).trim();
  const paid = read.money(field('paid.amount'));
  const rows = readRows(form)
    .filter(({ isTicked }) => isTicked)
    .map(({ id, quantity, amount, extra }) => ({
      enterpriseId: id,
      quantity: read.quantity(quantity),
      amount: read.money(amount),
      extra: read.money(extra),
    }));
  const happenedAt = read.day(field('happenedAt.start')) ?? visit.format.now;
  const tax = read.money(field('tax.amount'));
  const refund = read.money(field('refund.amount'));
  return {
    figures: paid && { enterpriseId: field('enterpriseId'), paid, tax, refund, happenedAt, rows },
    doubt: read.doubts[0],
  };
}

export async function loadOutputs(visit: MemberVisit, form: FormData): Promise<Outputs> {
  const { t, format } = visit;
  if (isRefundAsPaid(form)) return visit.refused ? {} : { shares: t('formError.SPLIT_REFUND') };
  const { figures, doubt } = readFigures(visit, form);
  if (doubt) return visit.refused ? {} : { shares: format.refusal(doubt) };
  if (!figures?.rows.some(({ enterpriseId }) => enterpriseId !== figures.enterpriseId)) return {};
  const answer = await visit.query(document, { figures }).catch(ignoreRefusedQuery);
  const shares = (answer?.splitShares ?? []).map(({ enterprise, amount, tax }) => ({
    id: enterprise?.id,
    cost: add(amount, tax),
  }));
  const owed = sum(shares.filter(({ id }) => id !== figures.enterpriseId).map(({ cost }) => cost));
  if (!owed) return { shares: t('split.form.notCalculated') };
  return {
    ...Object.fromEntries(shares.map(({ id, cost }) => [`share-${id}`, format.exact(cost)])),
    shares: t('split.form.getBack', { amount: format.money(owed) }),
  };
}

/** Catches the price of one piece in place of all, and a zero too many. */
export const askAboutShopPrice: Ask = (form, visit) => {
  const read = createFigureReader(visit);
  const [paid, shopPrice] = ['paid', 'shopPrice'].map((name) => read.money(readText(form, `${name}.amount`).trim()));
  if (!paid || !shopPrice) return [];
  const alone = [{ amount: Number(shopPrice.amount), path: 'shopPrice.amount' }];
  const together = [{ amount: Number(paid.amount) }];
  return askAboutGaps(visit, [{ name: readText(form, 'title'), alone, together, isLossDoubtful: true }]);
};
