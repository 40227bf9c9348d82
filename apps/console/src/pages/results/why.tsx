import type { ResultOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Facts, Figure, PageHeader, SavingBar } from '../../components';
import type { Page } from '../../page';
import { provenSaving, stageFields } from '../../parts/money/gain';
import { plus, isZero } from '../../parts/money/amounts';
import { useVisit } from '../../visit';

const document = graphql(
  `
    query Why($id: ID!, $firm: ID!) {
      bulkPurchase(id: $id) {
        id
        title
        item {
          unit
        }
        baselines {
          status
          source
          quotedAt
          verifiedBy {
            name
          }
        }
        part(enterpriseId: $firm) {
          acceptedQuantity {
            value
            unit
          }
          allocations {
            lines {
              kind
              amount {
                amount
                currency
              }
            }
          }
        }
        savings(enterpriseId: $firm) {
          class
          realised {
            ...StageFields
          }
        }
      }
    }
  `,
  [stageFields],
);

/** Explains a saving: what the member would have paid alone, minus what it paid. Each amount has its source. */
export const why: Page = async (visit, id) => {
  const { t, format, firm, linkAs } = visit;
  if (!firm || !id) return undefined;
  const { bulkPurchase: purchase } = await visit.query(document, { id, firm: firm.id });
  const realised = provenSaving(purchase?.savings)?.realised;
  if (!purchase || !realised) return undefined;
  const { baselineCost, jointCost, saving } = realised;
  return {
    title: purchase.title,
    isNarrow: true,
    body: (
      <>
        <PageHeader
          back={[linkAs(firm.id, 'purchases', purchase.id), purchase.title]}
          title={t('saving.title', { firm: firm.name })}
        />
        <Card>
          <Figure value={saving} />
          <SavingBar
            base={[Number(jointCost.amount), t('saving.costPaid')]}
            saved={[Number(saving.amount), t('saving.saved')]}
          />
          <Facts
            of={[
              [t('saving.costAlone'), format.exact(baselineCost)],
              [t('saving.costPaid'), `−${format.exact(jointCost)}`],
            ]}
            total={[t('saving.saved'), format.exact(saving)]}
          />
        </Card>
        <Sources purchase={purchase} realised={realised} />
      </>
    ),
  };
};

type CostLine = NonNullable<
  ResultField<typeof document, 'bulkPurchase'>['part']
>['allocations'][number]['lines'][number];

/** One line for each kind of cost. What was charged by a wrong invoice and taken back adds up to nothing. */
function linesByKind(lines: readonly CostLine[]): CostLine[] {
  const sums = new Map<CostLine['kind'], CostLine>();
  for (const line of lines) {
    const { amount, currency } = line.amount;
    const before = sums.get(line.kind)?.amount.amount ?? '0';
    const sum = plus(amount, before);
    sums.set(line.kind, { ...line, amount: { amount: sum, currency } });
  }
  return [...sums.values()].filter(({ amount }) => !isZero(amount));
}

interface SourcesProps {
  readonly purchase: ResultField<typeof document, 'bulkPurchase'>;
  readonly realised: ResultOf<typeof stageFields>;
}

/** Where the price alone comes from, and what the member paid for each kind of cost. */
function Sources({ purchase, realised }: SourcesProps) {
  const { t, format } = useVisit();
  const alone = purchase.baselines.find(({ status }) => status === 'VERIFIED');
  const acceptedQuantity = purchase.part?.acceptedQuantity;
  const lines = linesByKind((purchase.part?.allocations ?? []).flatMap((one) => one.lines));
  return (
    <>
      {alone && acceptedQuantity && (
        <Card title={t('saving.costAlone')}>
          <p>
            {t('saving.baselineSource', {
              amount: format.quantity(acceptedQuantity),
              source: alone.source,
              day: format.day(alone.quotedAt),
            })}{' '}
            {alone.verifiedBy?.name && t('saving.verifiedBy', { name: alone.verifiedBy.name })}
          </p>
        </Card>
      )}
      <Card title={t('saving.costPaid')}>
        <Facts
          of={lines.map(({ kind, amount }) => [t(`saving.costKinds.${kind}`), format.exact(amount)])}
          total={[t('table.total'), format.exact(realised.jointCost)]}
        />
      </Card>
    </>
  );
}
