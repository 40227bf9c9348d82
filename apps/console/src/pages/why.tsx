import type { ResultOf } from 'gql.tada';
import { graphql } from '../api/graphql';
import { PageHeader } from '../frame';
import { Bar } from '../pictures/bar';
import type { Page } from '../page';
import type { MemberVisit } from '../visit';
import { provenSaving, stageFields } from './gain';
import { BigAmount } from './amount';
import { plus } from './account/owed';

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
  const { t, firm, linkAs } = visit;
  if (!firm || !id) return undefined;
  const { bulkPurchase: purchase } = await visit.query(document, { id, firm: firm.id });
  const realised = provenSaving(purchase?.savings)?.realised;
  if (!purchase || !realised) return undefined;
  const { baselineCost, jointCost, saving } = realised;
  return {
    title: purchase.title,
    body: (
      <>
        <PageHeader
          back={[linkAs(firm.id, 'purchases', purchase.id), purchase.title]}
          title={t('saving.title', { firm: firm.name })}
        />
        <div class="two">
          <section>
            <BigAmount of={saving} />
            <Bar
              whole={Number(baselineCost.amount)}
              parts={[
                { of: 'mine', value: Number(jointCost.amount) },
                { of: 'ours', value: Number(saving.amount) },
              ]}
            />
            <Calculation visit={visit} purchase={purchase} realised={realised} />
          </section>
        </div>
      </>
    ),
  };
};

type CostLine = NonNullable<
  NonNullable<ResultOf<typeof document>['bulkPurchase']>['part']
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
  return [...sums.values()].filter(({ amount }) => Number(amount.amount) !== 0);
}

interface CalculationProps {
  readonly visit: MemberVisit;
  readonly purchase: NonNullable<ResultOf<typeof document>['bulkPurchase']>;
  readonly realised: ResultOf<typeof stageFields>;
}

/** What the member would have paid alone, with the source; what it paid for each kind of cost; and the difference. */
function Calculation({ visit: { t, format }, purchase, realised }: CalculationProps) {
  const { baselineCost, jointCost, saving } = realised;
  const alone = purchase.baselines.find(({ status }) => status === 'VERIFIED');
  const acceptedQuantity = purchase.part?.acceptedQuantity;
  const lines = linesByKind((purchase.part?.allocations ?? []).flatMap((one) => one.lines));
  return (
    <ol class="sum">
      <li>
        <p class="ends">
          <b>
            {/* The colour of this part in the bar above. */}
            <i class="k" />
            {t('saving.costAlone')}
          </b>
          <b>{format.exact(baselineCost)}</b>
        </p>
        {alone && acceptedQuantity && (
          <p class="small">
            {t('saving.baselineSource', {
              amount: format.quantity(acceptedQuantity),
              source: alone.source,
              day: format.day(alone.quotedAt),
            })}{' '}
            {alone.verifiedBy?.name && t('saving.verifiedBy', { name: alone.verifiedBy.name })}
          </p>
        )}
      </li>
      <li>
        <p class="ends">
          <b>
            <i class="k mine" />
            {t('saving.costPaid')}
          </b>
          <b>−{format.exact(jointCost)}</b>
        </p>
        {lines.map(({ kind, amount }) => (
          <span class="item">
            <span>{t(`saving.costKinds.${kind}`)}</span>
            <span>{format.exact(amount)}</span>
          </span>
        ))}
      </li>
      <li>
        <p class="ends">
          <b>
            <i class="k ours" />
            {t('saving.saved')}
          </b>
          <b>{format.exact(saving)}</b>
        </p>
      </li>
    </ol>
  );
}
