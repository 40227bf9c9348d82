import { loadAll } from '../../api/all';
import type { Some } from '../../components';
import { sumValues } from '../../components/table/columns';
import { defineSummaryList, stageName } from '../../parts/joint-actions/summary';
import type { LoadSummary, SummaryFigure } from '../../parts/joint-actions/summary';
import { nameColumn } from '../../parts/members/member-column';
import { padToCurrencyDigits } from '../../parts/money/amounts';
import type { MemberVisit, Visit } from '../../visit';
import { purchaseProgress } from './stage';
import { purchaseDocument, membersDocument, type Purchase } from './summary.query';

// The summary of a purchase: its stage, its main figures, and lists of its members, prices, deliveries and invoices.

type Tiers = NonNullable<Purchase['offers']>[number]['tiers'];

function listFigures({ t }: Visit, purchase: Purchase): Some<SummaryFigure> {
  const { demanded, committed, confirmation, award } = purchase;
  const isOrdering = purchase.phase === 'COMMITTING' || confirmation !== null;
  return [
    [t('purchase.figures.requested'), demanded?.quantity],
    [t('common.members'), (isOrdering ? committed : demanded)?.members],
    [t('common.supplier'), award?.supplier?.name],
    isOrdering && [t('purchase.figures.ordered'), confirmation?.quantity ?? committed?.quantity],
    [t('purchase.figures.accepted'), purchase.acceptedQuantity],
    [t('purchase.figures.cost'), confirmation?.landedCost],
  ];
}

async function listMembers(visit: MemberVisit, id: string) {
  const { t } = visit;
  const loadPage = async (after: string | null) => (await visit.query(membersDocument, { id, after })).bulkPurchase;
  const participants = await loadAll(async (after) => (await loadPage(after))?.participants);
  const totalledColumn = { total: true, place: 'brief' } as const;
  return defineSummaryList(
    t('common.members'),
    participants.filter(({ demand, commitment }) => demand ?? commitment),
    {
      member: nameColumn(visit),
      requested: { label: t('purchase.figures.requested'), value: ({ demand }) => demand?.quantity, ...totalledColumn },
      ordered: {
        label: t('purchase.figures.ordered'),
        value: ({ commitment }) => (commitment?.status === 'BINDING' ? commitment.quantity : null),
        ...totalledColumn,
      },
      share: { label: t('purchase.handOut.share'), value: 'acceptedQuantity', ...totalledColumn },
      billed: {
        label: t('round.phase.BILLED'),
        value: ({ allocations }) => sumValues(allocations.flatMap(({ amount, tax }) => (tax ? [amount, tax] : amount))),
        ...totalledColumn,
      },
    },
  );
}

function listPrices({ t, format }: Visit, { offers, baselines, item: { unit } }: Purchase) {
  const describeTiers = (tiers: Tiers | null) =>
    tiers
      ?.map(({ from, unitPrice }) =>
        t('purchase.offers.tier', {
          price: format.money(padToCurrencyDigits(unitPrice)),
          quantity: format.quantity({ value: from, unit }),
        }),
      )
      .join('; ');
  const baselineRows = baselines
    .filter(({ status, schedule }) => status === 'VERIFIED' && schedule)
    .map(({ id, source, schedule }) => ({
      id,
      name: `${t('purchase.offers.alone')}: ${source}`,
      prices: describeTiers(schedule),
    }));
  const offerRows = (offers ?? []).map(({ id, supplier, tiers }) => ({
    id,
    name: format.name(supplier),
    prices: describeTiers(tiers),
  }));
  const rows = [...baselineRows, ...offerRows];
  return defineSummaryList(t('purchase.offers.title'), rows, {
    supplier: { label: t('common.supplier'), value: 'name' },
    prices: { label: t('purchase.offers.priceList', { unit }), value: 'prices', place: 'full' },
  });
}

function getInvoiceStatus({ voided, awaitsApproval }: NonNullable<Purchase['invoices']>[number]) {
  if (voided) return 'VOIDED';
  return awaitsApproval ? 'WAITING' : 'COUNTED';
}

const listPapers = ({ t }: Visit, { deliveries, invoices }: Purchase) => [
  defineSummaryList(t('purchase.stages.delivery'), deliveries, {
    day: { label: t('common.date'), day: 'recordedAt', note: ({ reference }) => reference },
    quantity: { label: t('common.quantity'), value: 'quantity', place: 'key' },
  }),
  defineSummaryList(t('round.invoice.list'), invoices, {
    number: {
      label: t('invoices.number'),
      value: ({ creditsId, number }) => `${t(`invoices.kind.${creditsId ? 'CREDIT_NOTE' : 'INVOICE'}`)} ${number}`,
    },
    status: {
      label: t('common.status'),
      value: (invoice) => t(`campaign.costStatuses.${getInvoiceStatus(invoice)}`),
    },
    total: { label: t('round.sum.total'), value: 'total', place: 'key' },
  }),
];

export const purchaseSummary: LoadSummary = async (visit, id) => {
  const { bulkPurchase: purchase } = await visit.query(purchaseDocument, { id });
  if (!purchase) return undefined;
  return {
    stage: stageName(visit, purchaseProgress(purchase, visit)),
    saving: { label: visit.t('saving.membersSaved'), of: purchase.results },
    figures: listFigures(visit, purchase),
    lists: [await listMembers(visit, id), listPrices(visit, purchase), ...listPapers(visit, purchase)],
  };
};
