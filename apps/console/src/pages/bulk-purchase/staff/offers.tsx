// Suppliers' offers as a table, beside what members would pay alone.
import { Badge, Notice, present, Table, type Tone } from '../../../components';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import { comparesOffers } from '../stage';
import { type OfPurchase, type StaffPurchase, type Offer } from './data';
import { isAboveZero, subtract } from '../../../parts/money/amounts';
import { mayCorrectBaseline, mayCorrectOffer, MendLinks } from '../mending/links';

type Cost = NonNullable<StaffPurchase['offerComparison']>['offers'][number];

/** The valid offers with their suppliers, the cheapest in total first. */
export const offersByCost = ({ offerComparison, offers }: StaffPurchase) =>
  (offerComparison?.offers ?? []).map((one) => ({
    ...one,
    supplier: offers.find(({ id }) => id === one.offerId)?.supplier?.name,
  }));

interface Row {
  readonly name: string;
  readonly note?: string;
  readonly tiers?: Offer['tiers'] | null;
  readonly terms?: readonly string[];
  readonly badge?: readonly [text: string, tone: Tone | undefined] | undefined;
  readonly paper?: string | null | undefined;
  /** The id of the offer or baseline, if the viewer may correct it. */
  readonly correctable?: string | false;
  /** Set for a baseline that was corrected when an offer was known. */
  readonly isMarked?: boolean | null;
  /** What the quantity that members requested would cost. */
  readonly cost?: { readonly [Name in keyof Cost]?: Cost[Name] | null } | undefined;
}

/** Until an offer is chosen, the table says what each one costs in total, the cheapest first. */
export function Offers({ purchase }: OfPurchase) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { currency, item, phase } = purchase;
  // Null for viewers who may not see how much all members want.
  const compared = comparesOffers(phase) && purchase.offers.length > 0 ? purchase.offerComparison : null;
  const rows = [...offerRows(visit, purchase, compared), ...aloneRows(visit, purchase, compared)].sort(byCost);
  if (rows.length === 0) return null;
  return (
    <>
      {phase === 'AWARDED' && listWarnings(visit, purchase).map((warning) => <Notice tone="bad">{warning}</Notice>)}
      <Table
        title={t('purchase.offers.title')}
        note={describeOffers(visit, purchase, compared)}
        rows={rows}
        pageSize={Infinity}
        columns={{
          supplier: {
            label: t('common.supplier'),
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
          unitPrice: !!compared && {
            label: t('purchase.offers.allIn', { currency, unit: item.unit }),
            value: ({ cost }) => (cost?.canBeOrdered && cost.unitPrice ? Number(cost.unitPrice.amount) : undefined),
            cell: ({ cost }) => cost && <UnitPrices {...cost} />,
            place: 'full',
          },
          total: !!compared && { label: t('table.total'), value: ({ cost }) => cost?.total, place: 'key' },
          correct: rows.some(({ correctable }) => correctable) && {
            label: t('mend.correct'),
            cell: ({ correctable, name }) =>
              correctable && <MendLinks purchase={purchase} recordId={correctable} name={name} correct="correct" />,
            place: 'end',
          },
        }}
      />
    </>
  );
}

/** What the totals are for, and what to do about a price that can't be corrected. */
function describeOffers(
  { t, format }: MemberVisit,
  purchase: StaffPurchase,
  compared: StaffPurchase['offerComparison'],
) {
  if (purchase.confirmation) return t('purchase.offers.finalAfterOrder');
  const hasBids = purchase.offers.some(({ receivedAt, isOnPaper, expired }) => receivedAt && !isOnPaper && !expired);
  return present([
    compared && t('purchase.offers.compared', { quantity: format.quantity(compared.quantity) }),
    hasBids && t('purchase.offers.finalBids'),
  ]).join(' ');
}

/** What can't be ordered, because members want less than the smallest order, comes last. */
const byCost = ({ cost: a }: Row, { cost: b }: Row): number =>
  Number(b?.canBeOrdered ?? 0) - Number(a?.canBeOrdered ?? 0) ||
  Number(a?.total?.amount ?? 0) - Number(b?.total?.amount ?? 0);

function offerRows(
  { t, format }: MemberVisit,
  purchase: StaffPurchase,
  compared: StaffPurchase['offerComparison'],
): Row[] {
  const { offers, award, phase } = purchase;
  const cheapest =
    (compared?.offers.length ?? 0) > 1 ? compared!.offers.find((offer) => offer.canBeOrdered) : undefined;
  const correctableIds = offers.filter((offer) => mayCorrectOffer(purchase, offer)).map(({ id }) => id);
  const badgeOf = (id: string): Row['badge'] => {
    if (id !== award?.offerId) return id === cheapest?.offerId ? [t('purchase.offers.lowest'), 'good'] : undefined;
    return phase === 'AWARDED' ? [t('purchase.offers.proposed'), 'wait'] : [t('purchase.offers.chosen'), 'good'];
  };
  return offers
    .filter(({ expired }) => !expired)
    .map(({ id, supplier, tiers, expiresAt, paper, evidence, charges, deliveryDays, minimumOrder, payment }) => ({
      name: format.name(supplier),
      note: t('purchase.offers.validUntil', { day: format.lastDay(expiresAt) }),
      tiers,
      terms: present([
        ...charges.map(({ kind, amount }) => `${t(`saving.costKinds.${kind}`)}: ${format.money(amount)}`),
        minimumOrder && t('purchase.offers.minimumOrder', { quantity: format.quantity(minimumOrder) }),
        deliveryDays ? t('purchase.offers.deliveryDays', { count: deliveryDays }) : undefined,
        payment && t('purchase.offers.payment', { when: t(`tender.bid.paymentTerms.${payment}`) }),
      ]),
      badge: badgeOf(id),
      correctable: correctableIds.includes(id) && id,
      // The signed offer is the `paper` if it came with a sealed bid, and the `evidence` otherwise.
      paper: (paper ?? evidence)?.path,
      cost: compared?.offers.find(({ offerId }) => offerId === id),
    }));
}

/** A baseline is a price list for members that buy alone. The cost of several has a row of its own. */
function aloneRows({ t }: MemberVisit, purchase: StaffPurchase, compared: StaffPurchase['offerComparison']): Row[] {
  const name = t('purchase.offers.alone');
  const rows = purchase.baselines.map((baseline): Row => {
    const { id, schedule, source, status, isAfterOffer } = baseline;
    const badge = [t(`purchase.offers.baseline.${status}`), status === 'VERIFIED' ? undefined : 'wait'] as const;
    return {
      name,
      note: source,
      tiers: schedule,
      badge,
      isMarked: isAfterOffer,
      correctable: mayCorrectBaseline(purchase, baseline) && id,
    };
  });
  if (!compared?.alone) return rows;
  const cost = { total: compared.alone, unitPrice: compared.aloneUnitPrice, canBeOrdered: true };
  return rows.length === 1 ? [{ ...rows[0]!, cost }] : [...rows, { name, cost }];
}

function NameWithBadges({ name, badge, isMarked }: Row) {
  const { t } = useVisit();
  return (
    <>
      {name} {badge && <Badge tone={badge[1]}>{badge[0]}</Badge>}{' '}
      {isMarked && <Badge tone="wait">{t('change.field.isAfterOffer')}</Badge>}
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
  const offers = offersByCost(purchase);
  const chosenOffer = offers.find(({ offerId }) => offerId === award?.offerId);
  if (!chosenOffer) return [];
  const chosen = format.name(chosenOffer.supplier);
  const cheapest = offers[0]!;
  const [overOffer, overAlone] = [cheapest.canBeOrdered ? cheapest.total : null, offerComparison?.alone].map(
    (other) => {
      const extraCost = other && subtract(chosenOffer.total, other);
      return extraCost && isAboveZero(extraCost) && `${format.whole(extraCost, 'ceil')} ${extraCost.currency}`;
    },
  );
  return present([
    overOffer && t('purchase.offers.dearerThan', { chosen, more: overOffer, other: format.name(cheapest.supplier) }),
    overAlone && t('purchase.offers.dearerThanAlone', { chosen, more: overAlone }),
  ]);
}
