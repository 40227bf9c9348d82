// The table that shows how each joint action's saving is calculated. For example, goods cost 1,000 alone and 800
// together, so members saved 200. If the association bore 30 for leftovers (`borne`), the saving is 170. `uncounted`
// has gains that are no saving, such as grants.
import { Stack, Table } from '../../components';
import { isZero, unlessZero } from '../../parts/money/amounts';
import { associationColumns } from '../../parts/results/associations-part';
import { isCompared, toComparison } from '../../parts/results/calculation';
import {
  chooseSort,
  describeSaving,
  estimatedAndProvenColumns,
  hasEstimate,
  isOnlyEstimated,
  sortByEstimate,
} from '../../parts/results/estimate';
import { useMemberVisit } from '../../visit';
import type { Results } from './query';
import { actionColumn } from './tables';

export function Reconciliation({ of: results }: { readonly of: Results }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const rows = sortByEstimate(results.byAction).map((row) => ({
    ...row,
    comparison: isCompared(row) ? toComparison(row) : undefined,
  }));
  const hasComparison = rows.some(({ comparison }) => comparison);
  const { membersSaved, borne, uncounted } = associationColumns(t, rows, { total: true });
  return (
    <Stack isTight>
      <Table<(typeof rows)[number]>
        id="actions"
        title={t('results.tables.calculation')}
        note={rows.some(hasEstimate) ? t('results.tables.estimateHelp') : undefined}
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

/** Says how much comes from actions that were entered afterwards, unless that is none or all of them. */
function RecordedPart({ recorded, byAction }: Results) {
  const visit = useMemberVisit();
  if (recorded.actions === 0 || recorded.actions >= byAction.length) return null;
  return <p>{visit.t('results.recordedPart', { count: recorded.actions, saved: describeSaving(visit, recorded) })}</p>;
}

/** Names two sums that the saving does not include: sales that members reported, and the running costs. */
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
