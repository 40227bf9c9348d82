// How each joint action's saving follows from what its members saved, and what the totals leave out.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Stack, Table } from '../../components';
import { moneyFields } from '../../parts/joint-actions/summary';
import { isZero, unlessZero } from '../../parts/money/amounts';
import { associationColumns } from '../../parts/results/associations-part';
import { isCompared, toComparison } from '../../parts/results/calculation';
import {
  chooseSort,
  describeSaving,
  estimatedAndProvenColumns,
  isOnlyEstimated,
  sortByEstimate,
} from '../../parts/results/estimate';
import { useMemberVisit } from '../../visit';
import type { Results } from './query';
import { actionColumn } from './tables';

export const comparisonFields = graphql(
  `
    fragment ComparisonFields on PeriodResults {
      savings {
        class
        byAction {
          action {
            id
          }
          baselineCost {
            ...MoneyFields
          }
          jointCost {
            ...MoneyFields
          }
          saving {
            amount
          }
        }
      }
    }
  `,
  [moneyFields],
);

type Props = ResultOf<typeof comparisonFields> & { readonly of: Results };

/** Adds the amounts alone and together. An estimate can have several bases, so it gets the one that gives its amount. */
function listComparedActions({ of: { byAction }, savings }: Props) {
  const estimates = savings.filter((group) => group.class === 'SOFT').flatMap((group) => group.byAction);
  return sortByEstimate(byAction).map((row) => ({
    ...row,
    comparison: isCompared(row)
      ? toComparison(row)
      : estimates.find(({ action, saving }) => action?.id === row.action?.id && saving.amount === row.softSaved.amount),
  }));
}

export function Reconciliation(props: Props) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { of: results } = props;
  const rows = listComparedActions(props);
  const hasComparison = rows.some(({ comparison }) => comparison);
  const { membersSaved, borne, uncounted } = associationColumns(t, rows, { total: true });
  return (
    <Stack isTight>
      <Table<(typeof rows)[number]>
        id="actions"
        title={t('results.tables.calculation')}
        rows={rows}
        sort={chooseSort(rows)}
        columns={{
          action: actionColumn(visit),
          alone: hasComparison && { label: t('results.alone'), value: (row) => row.comparison?.baselineCost },
          together: hasComparison && { label: t('results.together'), value: (row) => row.comparison?.jointCost },
          open: rows.some(({ account }) => unlessZero(account?.unpaid)) && {
            total: true,
            place: 'brief',
            label: t('results.unpaidToday'),
            value: ({ account }) => unlessZero(account?.unpaid),
          },
          membersSaved: rows.some((row) => unlessZero(row.membersSaved)) &&
            membersSaved && { ...membersSaved, value: (row) => (isOnlyEstimated(row) ? null : row.membersSaved) },
          borne,
          uncounted,
          ...estimatedAndProvenColumns(visit, rows),
        }}
        empty={false}
      />
      <RecordedPart {...results} />
      {borne && <small>{t('results.associationHelp')}</small>}
      {uncounted && <small>{t('results.uncountedHelp')}</small>}
      <LeftOut {...results} />
    </Stack>
  );
}

function RecordedPart({ recorded, byAction }: Results) {
  const visit = useMemberVisit();
  if (recorded.actions === 0 || recorded.actions >= byAction.length) return null;
  return <p>{visit.t('results.recordedPart', { count: recorded.actions, saved: describeSaving(visit, recorded) })}</p>;
}

function LeftOut({ unproven: { reportedSales }, runningCosts }: Results) {
  const { t, format } = useMemberVisit();
  return (
    <>
      {!isZero(reportedSales) && <small>{t('results.reportedSales', { amount: format.money(reportedSales) })}</small>}
      {runningCosts && !isZero(runningCosts) && (
        <small>{t('results.runningCostsBeside', { amount: format.money(runningCosts) })}</small>
      )}
    </>
  );
}
