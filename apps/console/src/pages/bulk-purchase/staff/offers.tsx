// The table of suppliers' offers in a purchase. It also has a row for each baseline, which is the price list for a
// member that buys alone. `offerComparison` says what the requested quantity would cost with each offer, and alone.
import { Badge, Notice, present, Table, type Tone } from '../../../components';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { comparesOffers } from '../stage';
import { type OfPurchase, type StaffPurchase, type Offer } from './data';
import { isAboveZero, subtract } from '../../../parts/money/amounts';
import { mayCorrectBaseline, mayCorrectOffer, MendLinks } from '../mending/links';
import { joinWithDots } from '../../../texts/join';

type Cost = NonNullable<StaffPurchase['offerComparison']>['offers'][number];

/** The valid offers with their suppliers, the cheapest in total first. */
export const listOffersByCost = ({ offerComparison, offers }: StaffPurchase) =>
  (offerComparison?.offers ?? []).map((cost) => ({
    ...cost,
    supplier: offers.find(({ id }) => id === cost.offerId)?.supplier?.name,
  }));

interface Row {
  readonly name: string;
  readonly note?: string;
  readonly tiers?: Offer['tiers'] | null;
  readonly terms?: readonly string[];
  readonly badge?: { readonly text: string; readonly tone: Tone | undefined } | undefined;
  /** The address of the signed offer. */
  readonly paper?: string | null | undefined;
  /** The id of the offer or baseline, if the viewer may correct it. */
  readonly correctableId?: string | false;
  /** Set for a baseline that was corrected when an offer was known. */
  readonly isAfterOffer?: boolean | null;
  /** What the quantity that members requested would cost. */
  readonly cost?: { readonly [Name in keyof Cost]?: Cost[Name] | null } | undefined;
}

/** Shows the offers. Until one is chosen, the table also has the total cost of each, with the cheapest first. */
export function Offers({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { currency, item, phase } = purchase;
  const hasOffersToCompare = !purchase.knownPrice && comparesOffers(phase) && purchase.offers.length > 0;
  // `offerComparison` is null for viewers who may not see the total that members have requested.
  const comparison = hasOffersToCompare ? purchase.offerComparison : null;
  const offerRows = buildOfferRows(visit, purchase, comparison);
  const baselineRows = buildBaselineRows(visit, purchase, comparison);
  const rows = [...offerRows, ...baselineRows].sort(byCost);
  if (rows.length === 0) return null;
  return (
    <>
      {phase === 'AWARDED' && listWarnings(visit, purchase).map((warning) => <Notice tone="bad">{warning}</Notice>)}
      <Table
        title={t('purchase.offers.title')}
        note={describeOffers(visit, purchase, comparison)}
        outcome={!comparesOffers(phase) && summarize(visit, rows)}
        rows={rows}
        pageSize={Infinity}
        columns={{
          supplier: {
            label: t('common.supplier'),
            value: 'name',
            cell: (row) => <NameWithBadges {...row} />,
            note: (row) => row.note,
          },
          prices: {
            label: t('purchase.offers.priceList', { unit: item.unit }),
            cell: (row) => <Tiers of={row.tiers} unit={item.unit} />,
            place: 'full',
          },
          terms: rows.some(({ terms }) => terms) && {
            label: t('common.terms'),
            cell: (row) => <Terms {...row} />,
            place: 'full',
          },
          unitPrice: !!comparison && {
            label: t('purchase.offers.allIn', { currency, unit: item.unit }),
            value: ({ cost }) => (cost?.canBeOrdered && cost.unitPrice ? Number(cost.unitPrice.amount) : undefined),
            cell: ({ cost }) => cost && <UnitPrices {...cost} />,
            place: 'full',
          },
          total: !!comparison && { label: t('table.total'), value: ({ cost }) => cost?.total, place: 'key' },
        }}
        menu={
          rows.some(({ correctableId }) => correctableId) &&
          (({ correctableId }) =>
            correctableId && <MendLinks purchase={purchase} recordId={correctableId} correct="correct" />)
        }
      />
    </>
  );
}

/** Names the chosen offer, and says whether the price of buying alone is verified. */
function summarize({ format }: MemberVisit, rows: readonly Row[]): string {
  const outcomes = rows.map(({ name, badge }) => badge && `${name} (${badge.text})`);
  return joinWithDots(...outcomes) || format.list(rows.map(({ name }) => name));
}

/** Returns the table's note. It names the quantity that is compared, and says which prices can't be corrected. */
function describeOffers(
  { t, format }: MemberVisit,
  purchase: StaffPurchase,
  comparison: StaffPurchase['offerComparison'],
) {
  const isOrdered = Boolean(purchase.confirmation);
  if (isOrdered) return t('purchase.offers.finalAfterOrder');
  const hasBids = purchase.offers.some(({ receivedAt, isOnPaper, expired }) => receivedAt && !isOnPaper && !expired);
  return present([
    comparison && t('purchase.offers.compared', { quantity: format.quantity(comparison.quantity) }),
    hasBids && t('purchase.offers.finalBids'),
  ]).join(' ');
}

/** Sorts the cheapest first. Offers that can't be ordered, because members want less than their minimum, come last. */
function byCost({ cost: a }: Row, { cost: b }: Row): number {
  if (a?.canBeOrdered && !b?.canBeOrdered) return -1;
  if (b?.canBeOrdered && !a?.canBeOrdered) return 1;
  return Number(a?.total?.amount ?? 0) - Number(b?.total?.amount ?? 0);
}

function buildOfferRows(
  visit: MemberVisit,
  purchase: StaffPurchase,
  comparison: StaffPurchase['offerComparison'],
): Row[] {
  const { t, format } = visit;
  const costs = comparison?.offers ?? [];
  // A single offer is not marked as the cheapest.
  const cheapest = costs.length > 1 ? costs.find((offer) => offer.canBeOrdered) : undefined;
  const validOffers = purchase.offers.filter(({ expired }) => !expired);
  return validOffers.map((offer) => ({
    name: format.name(offer.supplier),
    note: t('purchase.offers.validUntil', { day: format.lastDay(offer.expiresAt) }),
    tiers: offer.tiers,
    terms: listTerms(visit, offer),
    badge: chooseBadge(visit, purchase, offer.id, cheapest?.offerId),
    correctableId: mayCorrectOffer(purchase, offer) && offer.id,
    // The signed offer is the `paper` if it came with a sealed bid, and the `evidence` otherwise.
    paper: (offer.paper ?? offer.evidence)?.path,
    cost: costs.find(({ offerId }) => offerId === offer.id),
  }));
}

function listTerms({ t, format }: MemberVisit, { charges, minimumOrder, deliveryDays, payment }: Offer): string[] {
  return present([
    ...charges.map(({ kind, amount }) => `${t(`saving.costKinds.${kind}`)}: ${format.money(amount)}`),
    minimumOrder && t('purchase.offers.minimumOrder', { quantity: format.quantity(minimumOrder) }),
    deliveryDays ? t('purchase.offers.deliveryDays', { count: deliveryDays }) : undefined,
    payment && t('purchase.offers.payment', { when: t(`tender.bid.paymentTerms.${payment}`) }),
  ]);
}

function chooseBadge({ t }: MemberVisit, purchase: StaffPurchase, offerId: string, cheapestId?: string): Row['badge'] {
  const isAwarded = offerId === purchase.award?.offerId;
  if (isAwarded && purchase.phase === 'AWARDED') return { text: t('purchase.offers.proposed'), tone: 'wait' };
  if (isAwarded) return { text: t('purchase.offers.chosen'), tone: 'good' };
  return offerId === cheapestId ? { text: t('purchase.offers.lowest'), tone: 'good' } : undefined;
}

/**
 * Builds a row for each baseline. The cost of buying alone is shown in the baseline's row if there is only one
 * baseline, and otherwise in a further row.
 */
function buildBaselineRows(
  { t }: MemberVisit,
  purchase: StaffPurchase,
  comparison: StaffPurchase['offerComparison'],
): Row[] {
  const name = t('purchase.offers.alone');
  const rows = purchase.baselines.map((baseline): Row => {
    const { id, schedule, source, status, isAfterOffer, isWithOffer, basis } = baseline;
    const tone = status === 'VERIFIED' ? undefined : 'wait';
    return {
      name,
      note: isWithOffer ? t('purchase.known.statedWithOffer', { basis }) : source,
      tiers: schedule,
      badge: { text: t(`purchase.offers.baseline.${status}`), tone },
      isAfterOffer,
      correctableId: mayCorrectBaseline(purchase, baseline) && id,
    };
  });
  if (!comparison?.alone) return rows;
  const cost = { total: comparison.alone, unitPrice: comparison.aloneUnitPrice, canBeOrdered: true };
  if (rows.length === 1) return rows.map((row) => ({ ...row, cost }));
  return [...rows, { name, cost }];
}

function NameWithBadges({ name, badge, isAfterOffer }: Row) {
  const { t } = useVisit();
  return (
    <>
      {name} {badge && <Badge tone={badge.tone}>{badge.text}</Badge>}{' '}
      {isAfterOffer && <Badge tone="wait">{t('change.field.isAfterOffer')}</Badge>}
    </>
  );
}

function Tiers({ of, unit }: { readonly of: Row['tiers']; readonly unit: string }) {
  const { t, format } = useVisit();
  return of?.map(({ from, unitPrice }) => {
    const price = `${format.quoted(unitPrice)} ${unitPrice.currency}`;
    const quantity = format.quantity({ value: from, unit });
    return <p>{Number(from) > 0 ? t('purchase.offers.tier', { price, quantity }) : price}</p>;
  });
}

const Terms = ({ terms, paper }: Row) => (
  <>
    {terms?.map((term) => (
      <small>{term}</small>
    ))}
    {paper && <a href={paper}>{useVisit().t('purchase.offers.paper')}</a>}
  </>
);

/** The price of one unit with all charges, and how it changes if members take half or double the quantity. */
function UnitPrices({ canBeOrdered, unitPrice, atHalf, atDouble }: NonNullable<Row['cost']>) {
  const { t, format } = useVisit();
  return (
    <>
      {canBeOrdered ? unitPrice && format.price(unitPrice) : <Badge tone="bad">{t('purchase.offers.tooLittle')}</Badge>}
      {atHalf && <small>{t('purchase.offers.atHalf', { price: format.price(atHalf) })}</small>}
      {atDouble && <small>{t('purchase.offers.atDouble', { price: format.price(atDouble) })}</small>}
    </>
  );
}

/** Why the proposed offer may be the wrong one: another offer costs less, or buying alone does. */
function listWarnings({ t, format }: MemberVisit, purchase: StaffPurchase): string[] {
  const { offerComparison, award } = purchase;
  const offers = listOffersByCost(purchase);
  const chosenOffer = offers.find(({ offerId }) => offerId === award?.offerId);
  const [cheapest] = offers;
  if (!chosenOffer || !cheapest) return [];
  const chosenName = format.name(chosenOffer.supplier);
  const describeExtraCost = (alternative: Cost['total'] | null | undefined) => {
    const extraCost = alternative && subtract(chosenOffer.total, alternative);
    if (!extraCost || !isAboveZero(extraCost)) return undefined;
    return `${format.whole(extraCost, 'ceil')} ${extraCost.currency}`;
  };
  const extraOverCheapest = cheapest.canBeOrdered && describeExtraCost(cheapest.total);
  const extraOverBuyingAlone = describeExtraCost(offerComparison?.alone);
  return present([
    extraOverCheapest &&
      t('purchase.offers.dearerThan', {
        chosen: chosenName,
        more: extraOverCheapest,
        other: format.name(cheapest.supplier),
      }),
    extraOverBuyingAlone && t('purchase.offers.dearerThanAlone', { chosen: chosenName, more: extraOverBuyingAlone }),
  ]);
}
