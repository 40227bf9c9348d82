import { loadAll } from '../../api/all';
import { sumValues } from '../../components/table/columns';
import { defineSummaryList, stageName, type LoadSummary } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import type { Visit } from '../../visit';
import { shareColumns, sharesToShow, sumQuantities } from './members';
import { saleProgress } from './stage';
import { document, type Sale } from './summary.query';

function buildLists(visit: Visit, sale: Sale, parts: Sale['parts']['nodes']) {
  const { t, format } = visit;
  const { unit } = sale.item;
  return [
    defineSummaryList(t('common.members'), parts, {
      name: nameColumn(visit),
      promised: { label: t('sale.promisedTotal'), value: (part) => sumQuantities(part.promised, unit), total: true },
      delivered: {
        label: t('sale.deliveredTotal'),
        value: (part) => sumQuantities(part.deliveries, unit),
        total: true,
      },
    }),
    defineSummaryList(t('purchase.offers.title'), sale.offers, {
      buyer: { label: t('sale.fields.buyer'), value: ({ buyer }) => format.name(buyer) },
      value: { label: t('sale.offerValue'), value: 'value', place: 'key' },
    }),
    defineSummaryList(t('sale.lots'), sale.lots, {
      lot: { label: t('sale.fields.lot'), value: 'reference', note: ({ grade }) => grade },
      sent: { label: t('sale.sent'), value: 'quantity', total: true },
      accepted: { label: t('purchase.figures.accepted'), value: ({ result }) => result?.accepted, total: true },
      amount: { label: t('sale.sold'), value: ({ result }) => result?.amount, total: true },
    }),
    defineSummaryList(t('sale.costs'), sale.costs, {
      what: { label: t('sale.fields.costPurpose'), value: 'what', note: ({ supplier }) => supplier?.name },
      amount: { label: t('sale.cost'), value: 'amount', total: true, place: 'key' },
    }),
    defineSummaryList(t('sale.shares.title'), sharesToShow(sale.shares), shareColumns(visit, sale.shares)),
  ];
}

/**
 * Loads a sale's stage, figures and lists, for the page that shows a joint action as it was at a past moment. Each of
 * the sale's `parts` has what one member promised and delivered.
 */
export const saleSummary: LoadSummary = async (visit, id) => {
  const { t } = visit;
  const loadPage = async (after: string | null) => (await visit.query(document, { id, after })).jointSale;
  const sale = await loadPage(null);
  if (!sale) return undefined;
  // The sale came with the first page of members' parts, so only the later pages are loaded here.
  const parts = await loadAll(async (after) => {
    const page = after ? await loadPage(after) : sale;
    return page?.parts;
  });
  return {
    stage: stageName(visit, saleProgress(sale, visit)),
    saving: { label: t('results.sale.saved'), of: sale.results, isTotal: true },
    figures: [
      [t('sale.open.target'), sale.terms.target],
      [t('sale.promisedTotal'), sale.promised],
      [t('sale.fields.buyer'), sale.contract?.buyer?.name],
      [t('sale.deliveredTotal'), sale.contract && sale.handedOver],
      [t('sale.sold'), sumValues(sale.lots.map(({ result }) => result?.amount))],
    ],
    lists: buildLists(visit, sale, parts),
  };
};
