import type { ResultOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { Card, Facts, Figure, SavingBar } from '../../components';
import type { Page } from '../../page';
import { provenSaving, stageFields } from '../../parts/money/gain';
import { isZero } from '../../parts/money/amounts';
import { useVisit, type Visit } from '../../visit';
import { groupBy } from '@jointly/kernel';
import { sumValues } from '../../components/table/columns';
import type { Money } from '../../texts/formatter';
import { withHeader } from '../../parts/page-content';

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
  const page = withHeader(
    {
      back: [linkAs(firm.id, 'purchases', purchase.id), purchase.title],
      title: t('saving.title', { firm: firm.name }),
      isNarrow: true,
    },
    <>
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
    </>,
  );
  return { ...page, title: purchase.title };
};

type Purchase = ResultField<typeof document, 'bulkPurchase'>;

/** One line for each kind of cost. What was charged by a wrong invoice and taken back adds up to nothing. */
function listCosts({ t, format }: Visit, { part }: Purchase): [label: string, amount: string][] {
  const lines = part?.allocations.flatMap((one) => one.lines) ?? [];
  return [...groupBy(lines, ({ kind }) => t(`saving.costKinds.${kind}`))].flatMap(([label, ofKind]) => {
    const sum = sumValues(ofKind.map(({ amount }) => amount)) as Money;
    return isZero(sum) ? [] : [[label, format.exact(sum)]];
  });
}

interface SourcesProps {
  readonly purchase: Purchase;
  readonly realised: ResultOf<typeof stageFields>;
}

/** Where the price alone comes from, and what the member paid for each kind of cost. */
function Sources({ purchase, realised }: SourcesProps) {
  const visit = useVisit();
  const { t, format } = visit;
  const alone = purchase.baselines.find(({ status }) => status === 'VERIFIED');
  const acceptedQuantity = purchase.part?.acceptedQuantity;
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
        <Facts of={listCosts(visit, purchase)} total={[t('table.total'), format.exact(realised.jointCost)]} />
      </Card>
    </>
  );
}
