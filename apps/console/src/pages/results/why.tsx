import Decimal from 'decimal.js';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Facts, Figure, Notice, SavingBar } from '../../components';
import type { Page } from '../../page';
import { EstimateCard, isCompared, savingFields } from '../../parts/results/calculation';
import { add, isZero, negate, subtract } from '../../parts/money/amounts';
import { useVisit, type Visit } from '../../visit';
import { groupBy } from '@jointly/kernel';
import { sumValues } from '../../components/table/columns';
import type { Money, Quantity } from '../../texts/formatter';
import { withHeader } from '../../parts/page-content';

const document = graphql(
  `
    query Why($id: ID!, $firm: ID!) {
      enterprise(id: $firm) {
        id
        name
      }
      bulkPurchase(id: $id) {
        id
        title
        item {
          unit
        }
        baselines {
          status
          source
          schedule {
            from
            unitPrice {
              amount
              currency
            }
          }
          quotedAt
          basis
          isWithOffer
          verifiedBy {
            name
          }
        }
        part(enterpriseId: $firm) {
          returnedQuantity {
            value
            unit
          }
          acceptedQuantity {
            value
            unit
          }
          allocations {
            lines {
              kind
              tax {
                amount
                currency
              }
              amount {
                amount
                currency
              }
            }
          }
        }
        results(enterpriseId: $firm) {
          ...SavingFields
        }
      }
    }
  `,
  [savingFields],
);

/**
 * The page that explains a member's saving in a bulk purchase. The saving is what the member would have paid alone,
 * minus what it paid. The page names the source of each amount. Officers put the member into the path:
 * `/why/<purchase>/<member>`.
 */
export const why: Page = async (visit, id, memberId = visit.firm?.id) => {
  const { t, format, firm, linkAs, linkTo } = visit;
  // An id has only letters, digits, underscores and hyphens. The API would answer any other text with an error.
  if (!memberId || !id || !/^[\w-]{1,80}$/.test(memberId)) return undefined;
  const { enterprise, bulkPurchase: purchase } = await visit.query(document, { id, firm: memberId });
  if (!enterprise || !purchase?.results) return undefined;
  const isOwn = memberId === firm?.id;
  const costLabel = t(isOwn ? 'saving.costPaid' : 'results.costTogether');
  const { costAlone: baselineCost, costTogether: jointCost, membersSaved: saving } = purchase.results;
  const page = withHeader(
    {
      back: [isOwn ? linkAs(memberId, 'purchases', id) : linkTo('benefits', memberId, id), purchase.title],
      title: t('saving.title', { firm: format.name(enterprise) }),
      isNarrow: true,
    },
    isCompared(purchase.results) ? (
      <>
        <Card>
          <Figure value={saving} />
          <SavingBar base={[Number(jointCost.amount), costLabel]} saved={[Number(saving.amount), t('saving.saved')]} />
          <Facts
            of={[
              [t('saving.costAlone'), format.exact(baselineCost)],
              [costLabel, `−${format.exact(jointCost)}`],
            ]}
            total={[t('saving.saved'), format.exact(saving)]}
          />
        </Card>
        <EstimateCard of={purchase.results} />
        <Sources purchase={purchase} cost={jointCost} costLabel={costLabel} />
      </>
    ) : (
      <>
        <EstimateCard of={purchase.results} />
        <Notice>
          {t('benefits.leftOut.BULK_PURCHASE')} {t('benefits.writtenOffHelp')}
        </Notice>
      </>
    ),
  );
  return { ...page, title: purchase.title };
};

type Purchase = ResultField<typeof document, 'bulkPurchase'>;

/**
 * Lists the sum of each cost without tax. If these sums don't add up to `cost`, a last line shows the difference as
 * adjustments. Sums of zero are left out, such as a charge that was taken back with a wrong invoice.
 */
function listCosts({ t, format }: Visit, { part }: Purchase, cost: Money): [label: string, amount: string][] {
  const lines = (part?.allocations ?? [])
    .flatMap((allocation) => allocation.lines)
    .map(({ kind, amount, tax }) => ({ kind, amount: tax ? subtract(amount, tax) : amount }));
  const linesByLabel = groupBy(lines, ({ kind }) => t(`saving.costKinds.${kind}`));
  const sums = [...linesByLabel].map(([label, linesOfKind]) => ({
    label,
    sum: sumValues(linesOfKind.map(({ amount }) => amount)) as Money,
  }));
  const adjustment = { label: t('saving.adjustments'), sum: add(cost, ...lines.map(({ amount }) => negate(amount))) };
  return [...sums, adjustment].filter(({ sum }) => !isZero(sum)).map(({ label, sum }) => [label, format.exact(sum)]);
}

interface SourcesProps {
  readonly purchase: Purchase;
  readonly cost: Money;
  readonly costLabel: string;
}

/** Where the price alone comes from, and what the member paid for each kind of cost. */
function Sources({ purchase, cost, costLabel }: SourcesProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const baselines = purchase.baselines.filter(({ status }) => status === 'VERIFIED');
  const { acceptedQuantity: received, returnedQuantity } = purchase.part ?? {};
  const acceptedQuantity = received && {
    ...received,
    value: Decimal.sub(received.value, returnedQuantity?.value ?? 0).toFixed(),
  };
  return (
    <>
      {acceptedQuantity && (
        <Card title={t('saving.costAlone')}>
          {baselines.map((baseline) => (
            <Baseline of={baseline} quantity={acceptedQuantity} />
          ))}
          {baselines.length > 1 && <small>{t('saving.lowestCounts')}</small>}
        </Card>
      )}
      <Card title={costLabel}>
        <Facts of={listCosts(visit, purchase, cost)} total={[t('table.total'), format.exact(cost)]} />
      </Card>
    </>
  );
}

/** Shows one baseline with its source. A baseline is a verified price that the member would have paid alone. */
function Baseline({
  of: baseline,
  quantity,
}: {
  readonly of: Purchase['baselines'][number];
  readonly quantity: Quantity;
}) {
  const { t, format } = useVisit();
  const { source, quotedAt, verifiedBy, schedule, basis, isWithOffer } = baseline;
  const values = { amount: format.quantity(quantity), day: format.day(quotedAt) };
  const prices = schedule?.map(({ from, unitPrice }) => {
    const price = format.perUnit(unitPrice, quantity.unit);
    return Number(from) > 0 ? t('round.tier', { from: format.number(from), price }) : price;
  });
  return (
    <p>
      {isWithOffer ? t('saving.shopPrice', { ...values, basis }) : t('saving.baselineSource', { ...values, source })}{' '}
      {verifiedBy?.name && t('saving.verifiedBy', { name: verifiedBy.name })} <small>{prices?.join(' · ')}</small>
    </p>
  );
}
