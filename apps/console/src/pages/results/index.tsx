import { campaignSales, groupBy } from '@jointly/kernel';
import type { ComponentChildren } from 'preact';
import { unlessWithheld } from '../../api/withheld';
import { Card, EmptyState, Notice, Download, Stat, Stats } from '../../components';
import type { Page } from '../../page';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { loadOpenItems } from './open-items.query';
import { plus, priced } from '../../parts/money/amounts';
import { AssociationRecord, loadAssociationRecord } from './association-record';
import { Participation, Trust } from './members';
import { Choice, chosenPeriod } from './period';
import { lastTwelveMonths, type Period } from '../../parts/results/months';
import { choicesDocument, resultsDocument, type Results } from './query';
import { ByAction, ByMember, ByMonth, buildSheet, Totals, type Unpaid } from './savings';
import { withHeader } from '../../parts/page-content';
import { SavingsByBasis, splitSavings } from '../../parts/money/gain';

/** What joint actions saved in a period, who took part, and how well commitments were kept. */
export const results: Page = async (visit) => {
  const { t, format, address } = visit;
  if (!keepsBooks(visit)) return undefined;
  const choices = await visit.query(choicesDocument);
  const [{ foundedAt }, clusters] = [choices.association!, choices.clusters?.nodes ?? []];
  const cluster = clusters.find(({ id }) => id === address.searchParams.get('cluster'));
  const period = chosenPeriod(visit, foundedAt);
  const days =
    period &&
    t('print.period', {
      from: format.dayAndYear(period.start),
      until: format.dayAndYear(lastMomentBefore(period.end)),
    });
  return withHeader(
    { title: t('results.title'), note: joinWithDots(cluster?.name, days) },
    <>
      <Choice foundedAt={foundedAt} clusters={clusters} clusterId={cluster?.id} />
      {period ? await loadResults(visit, period, cluster?.id ?? null) : <Notice>{t('results.noDays')}</Notice>}
    </>,
  );
};

async function loadResults(visit: MemberVisit, period: Period, clusterId: string | null): Promise<ComponentChildren> {
  const record = await loadAssociationRecord(visit);
  const [data, unpaid] = await Promise.all([visit.query(resultsDocument, { ...period, clusterId }), loadUnpaid(visit)]);
  const found = unlessWithheld(() => data.results);
  // A role that is limited to a cluster shows the results of that cluster only.
  if (!found) return <Notice>{visit.t('results.chooseCluster')}</Notice>;
  return (
    <>
      <AllSavings of={found} unpaid={unpaid} isUnfinished={period.end === lastTwelveMonths(visit).end} />
      <Participation of={found} />
      <Trust of={found} />
      {record?.quarters[0] && <AssociationRecord of={record} />}
      <Download sheet={() => buildSheet(visit, hardSavings(found), unpaid)} />
    </>
  );
}

async function loadUnpaid(visit: MemberVisit): Promise<Unpaid> {
  const items = (await loadOpenItems(visit)).filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION');
  const owed = groupBy(items, ({ action }) => action?.id ?? '');
  return (actionId, currency) =>
    priced({
      currency,
      amount: ((actionId && owed.get(actionId)) || []).map(({ open }) => open.amount).reduce(plus, '0'),
    });
}

const hardSavings = ({ savings }: Results) => savings.filter((one) => one.class === 'HARD');

const collectActionIds = (savings: Results['savings']) =>
  new Set(
    savings.flatMap(({ basis, byAction }) => (basis === campaignSales ? [] : byAction.map(({ action }) => action?.id))),
  );

interface AllSavingsProps {
  readonly of: Results;
  readonly unpaid: Unpaid;
  readonly isUnfinished: boolean;
}

function AllSavings({ of, unpaid, isUnfinished }: AllSavingsProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const groups = hardSavings(of);
  const { total } = splitSavings(visit, of.savings);
  // The number of joint actions that have a saving, but no hard one.
  const unproven = collectActionIds(of.savings).size - collectActionIds(groups).size;
  return (
    <>
      {groups.length === 0 && (
        <Card>
          <EmptyState icon="chart" title={t('results.empty')}>
            {t('results.emptyHelp')}
          </EmptyState>
        </Card>
      )}
      {total && of.savings.length > 1 && (
        <Stats>
          <Stat label={t('saving.total')} value={total} isSaved>
            <SavingsByBasis all={of.savings} />
          </Stat>
        </Stats>
      )}
      {groups.length > 1 && <small>{t('results.totalsHelp')}</small>}
      {unproven > 0 && <Notice>{t('results.unproven', { count: unproven })}</Notice>}
      {groups.map((group, place) => (
        <>
          <Totals of={group} hardShare={place === 0 ? of.hardShare : null} />
          <ByMonth of={group} months={of.months} isUnfinished={isUnfinished} />
          <ByAction of={group} id={`savings${place}`} unpaid={unpaid} />
          <ByMember of={group} id={`members${place}`} />
        </>
      ))}
    </>
  );
}
