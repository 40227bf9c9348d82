// The summary of a round: its stage, its sums, and the lists of its articles, baskets and invoices.
import { loadAll } from '../../api/all';
import { unlessWithheld } from '../../api/withheld';
import { defineSummaryList, type LoadSummary, type SummaryFigure } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import { padToCurrencyDigits } from '../../parts/money/amounts';
import type { MemberVisit, Visit } from '../../visit';
import { articleColumn, quantityColumn } from './article-lines';
import { roundFigures } from './figures';
import { describeSums } from './words';
import { roundDocument, basketsDocument, type Round } from './summary.query';

/** Lists the sums of the members' bills. Before the billing, it lists the sums of the order. */
function listFigures(visit: Visit, round: Round): SummaryFigure[] {
  const { order, billing, supplier } = round;
  if (!order) return [];
  return [
    [visit.t('common.supplier'), supplier?.name],
    ...(billing?.isBilled
      ? describeSums(visit, billing, ['goods', 'freight', 'other', 'fee', 'tax'])
      : describeSums(visit, order, ['goods', 'freight', 'deposits', 'tax'])),
    ...roundFigures(visit, round).map(({ label, value }) => [label, value] as const),
  ];
}

function listArticles(visit: Visit, { order, orderedAt }: Round) {
  const { t } = visit;
  const rows = order?.lines.map((line) => ({ ...line, id: line.article.code }));
  return defineSummaryList(t('round.articles'), rows, {
    article: articleColumn(visit),
    price: { label: t('common.price'), value: ({ unitPrice }) => padToCurrencyDigits(unitPrice), place: 'brief' },
    wanted: quantityColumn(t('round.wanted'), 'wanted'),
    ordered: quantityColumn(t(orderedAt ? 'round.ordered' : 'round.toOrder'), 'quantity'),
    received: quantityColumn(t('round.received'), 'received'),
    taken: quantityColumn(t('round.taken'), 'taken'),
    amount: { label: t('common.amount'), value: 'amount', total: true, place: 'key' },
  });
}

async function listBaskets(visit: MemberVisit, id: string, { billing }: Round) {
  const { t } = visit;
  const baskets = await loadAll(
    async (after) => (await visit.query(basketsDocument, { id, after })).orderRound?.baskets,
  );
  return defineSummaryList(t('round.baskets'), baskets, {
    member: nameColumn(visit),
    status: { label: t('common.status'), value: ({ status }) => t(`round.answer.${status}`), place: 'brief' },
    goods: { label: t('round.sum.goods'), value: 'goods', total: true, place: 'key' },
    billed: billing?.isBilled && { label: t('round.phase.BILLED'), value: ({ bill }) => bill?.total, total: true },
  });
}

const listInvoices = ({ t }: Visit, { invoices }: Round) =>
  defineSummaryList(t('round.invoice.list'), invoices, {
    number: {
      label: t('invoices.number'),
      value: ({ isCreditNote, number }) =>
        `${t(`invoices.kind.${isCreditNote ? 'CREDIT_NOTE' : 'INVOICE'}`)} ${number}`,
    },
    status: { label: t('common.status'), value: ({ status }) => t(`round.invoice.status.${status}`), place: 'brief' },
    day: { label: t('common.date'), day: 'invoicedAt', place: 'brief' },
    total: { label: t('round.sum.total'), value: 'total', place: 'key' },
  });

export const roundSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const { orderRound: round } = await visit.query(roundDocument, { id });
  if (!round) return undefined;
  return {
    stage: t(`round.phase.${round.phase}`),
    saving: { label: t('saving.membersSaved'), of: round.billedAt ? unlessWithheld(() => round.results) : null },
    figures: listFigures(visit, round),
    lists: [listArticles(visit, round), await listBaskets(visit, id, round), listInvoices(visit, round)],
  };
};
