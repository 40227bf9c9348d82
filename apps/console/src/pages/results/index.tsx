import { gatePrice, groupBy } from '@jointly/kernel';
import { allOf } from '../../api/all';
import { unlessWithheld } from '../../api/withheld';
import { Card, EmptyState, Notice, PageHeader, Stats, Task, Tasks } from '../../components';
import type { Table } from '../../download';
import type { Page } from '../../page';
import { keepsBooks, type MemberVisit } from '../../visit';
import { openItems, plus } from '../account/owed';
import { priced } from '../order-round/words';
import { monthsBefore } from '../programme/months';
import { Participation, Trust } from './members';
import { actionsDocument, figuresDocument } from './query';
import { basisText, ByAction, ByMonth, Total, type Row } from './savings';

/** The first part of a joint action’s page address, by its type. */
export const folders: Readonly<Record<string, string>> = {
  BulkPurchase: 'purchases',
  OrderRound: 'rounds',
  JointSale: 'sales',
  Campaign: 'campaigns',
  SharedAsset: 'equipment',
  Consortium: 'consortia',
};

/** The hard savings, and the number of joint actions that have only soft ones. */
async function savingsOf(visit: MemberVisit) {
  const [actions, items] = await Promise.all([
    allOf(async (after) => (await visit.query(actionsDocument, { after })).jointActions),
    openItems(visit),
  ]);
  const owed = groupBy(
    items.filter(({ inFavourOf }) => inFavourOf === 'ASSOCIATION'),
    ({ action }) => action?.id ?? '',
  );
  const rows = actions.flatMap(({ __typename, id, title, savings }) =>
    (savings ?? []).flatMap(({ basis, class: kind, realised }): Row | [] => {
      if (kind !== 'HARD' || !realised) return [];
      const amounts = (owed.get(id) ?? []).map((item) => item.open.amount);
      const open = priced({ ...realised.saving, amount: amounts.reduce(plus, '0') });
      return { title, href: visit.linkTo(folders[__typename] ?? 'purchases', id), basis, open, ...realised };
    }),
  );
  const classesOf = ({ savings }: (typeof actions)[number]) =>
    (savings ?? []).flatMap((one) => (one.realised ? one.class : []));
  return { rows, unproven: actions.map(classesOf).filter((all) => all.length > 0 && !all.includes('HARD')).length };
}

function sheetOf(visit: MemberVisit, rows: readonly Row[]): Table {
  const { t } = visit;
  const difference = t(rows.some(({ basis }) => basis === gatePrice) ? 'results.savingOrGain' : 'results.saving');
  return {
    name: t('results.title'),
    head: [
      t('results.action'),
      t('results.alone'),
      t('results.together'),
      difference,
      t('results.unpaid'),
      t('results.currency'),
      t('results.basis'),
    ],
    rows: rows.map(({ title, basis, baselineCost, jointCost, saving, open }) => [
      title,
      ...[baselineCost, jointCost, saving, open].map(({ amount }) => Number(amount)),
      saving.currency,
      basisText(visit, basis),
    ]),
  };
}

/** What joint actions saved, who took part, and how well members kept their commitments. */
export const results: Page = async (visit) => {
  const { t, linkTo, format } = visit;
  if (!keepsBooks(visit)) return undefined;
  const [{ rows, unproven }, figures] = await Promise.all([
    savingsOf(visit),
    visit.query(figuresDocument, { start: monthsBefore(visit, format.now, 12), end: format.now }),
  ]);
  const [months, participation] = [
    unlessWithheld(() => figures.figuresByMonth) ?? [],
    unlessWithheld(() => figures.participation),
  ];
  const groups = [...groupBy(rows, ({ basis, saving }) => `${basis} ${saving.currency}`).values()];
  const body = (
    <>
      <PageHeader title={t('results.title')} note={groups.length > 1 ? t('results.totalsHelp') : t('results.about')} />
      {groups.length === 0 ? (
        <Card>
          <EmptyState icon="chart" title={t('results.empty')}>
            {t('results.emptyHelp')}
          </EmptyState>
        </Card>
      ) : (
        <Stats>
          {groups.map((group) => (
            <Total rows={group} />
          ))}
        </Stats>
      )}
      {unproven > 0 && <Notice>{t('results.unproven', { count: unproven })}</Notice>}
      {groups.map((group, place) => (
        <>
          <ByMonth rows={group} months={months} />
          <ByAction rows={group} id={`savings${place}`} />
        </>
      ))}
      {participation && <Participation participation={participation} months={months.slice(1)} />}
      {participation && <Trust participation={participation} months={months.slice(1)} />}
      <Card title={t('results.network')} isFlush>
        <Tasks>
          {figures.clusters?.nodes.map(({ id, name }) => (
            <Task icon="share" title={name} note={t('results.networkHelp')} href={linkTo('clusters', id, 'cycle')} />
          ))}
        </Tasks>
      </Card>
    </>
  );
  return { title: t('results.title'), body, table: sheetOf(visit, rows) };
};
