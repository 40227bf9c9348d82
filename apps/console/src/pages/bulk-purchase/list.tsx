import type { ComponentChild } from 'preact';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { StageProgress } from '../../pictures/stage-bar';
import type { MemberVisit } from '../../visit';
import { campaignProgress } from '../campaign/stage';
import { saleProgress } from '../joint-sale/stage';
import { purchaseProgress, failedOrWasCancelled } from './stage';

const document = graphql(`
  query Purchases {
    bulkPurchases(first: 50) {
      nodes {
        id
        title
        phase
        demandClosesAt
        commitmentsCloseAt
      }
    }
    jointSales(first: 50) {
      nodes {
        id
        title
        phase
        dueAt
      }
    }
    campaigns(first: 50) {
      nodes {
        id
        title
        phase
      }
    }
    consortia(first: 50) {
      nodes {
        id
        title
        phase
      }
    }
  }
`);

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly phase: string;
}

/** The name of the present stage or, if the action is over, how it ended. */
const stageOf = ({ t }: MemberVisit, { phase }: Listed, { stages, current }: StageProgress): string =>
  stages[current] ?? t(`purchase.ended.${phase as 'CLOSED'}`);

/** A joint action with its stage, and the days left in it. */
export const stageRow = (visit: MemberVisit, page: string, one: Listed, progress: StageProgress) => (
  <li>
    <a href={visit.linkTo(page, one.id)}>{one.title}</a>
    <span>{stageOf(visit, one, progress)}</span>
    <b>{progress.timeLeft}</b>
  </li>
);

interface RowsProps {
  readonly title: string;
  readonly rows: readonly ComponentChild[];
  readonly isPast?: boolean;
}

const Rows = ({ title, rows, isPast = false }: RowsProps) =>
  rows.length > 0 ? (
    <section>
      <h2>{title}</h2>
      <ul class={isPast ? 'rows' : 'rows large'}>{rows}</ul>
    </section>
  ) : null;

/** The buttons to begin a purchase, a sale or a consortium. */
const NewActions = ({ visit: { t, linkTo } }: { readonly visit: MemberVisit }) => (
  <section class="line">
    <a class="button" href={linkTo('purchases', 'new')}>
      {t('purchase.open.title')}
    </a>
    <a class="button" href={linkTo('sales', 'new')}>
      {t('sale.open.title')}
    </a>
    <a class="button" href={linkTo('consortia', 'new')}>
      {t('consortium.propose.title')}
    </a>
  </section>
);

/** All joint actions with their stages: purchases first, then sales, campaigns and consortia. */
export async function purchaseList(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const data = await visit.query(document, {});
  const purchases = (data.bulkPurchases?.nodes ?? []).map((one) => ({ one, progress: purchaseProgress(one, visit) }));
  const sales = (data.jointSales?.nodes ?? []).map((one) => ({ one, progress: saleProgress(one, visit) }));
  const campaigns = (data.campaigns?.nodes ?? []).map((one) => ({ one, progress: campaignProgress(one, visit) }));
  const ended = purchases.filter(({ one: { phase } }) => phase === 'CLOSED' || failedOrWasCancelled(phase));
  const underway = purchases.filter((purchase) => !ended.includes(purchase));
  const rowsOf = (page: string, all: readonly { one: Listed; progress: StageProgress }[]) =>
    all.map(({ one, progress }) => stageRow(visit, page, one, progress));
  const consortia = (data.consortia?.nodes ?? []).map(({ id, title, phase }) => (
    <li>
      <a href={linkTo('consortia', id)}>{title}</a>
      <span>{t(`consortium.phases.${phase}`)}</span>
    </li>
  ));
  return {
    title: t('frame.tabs.purchases'),
    body: (
      <>
        <PageHeader title={t('frame.tabs.purchases')} />
        {underway.length > 0 && <ul class="rows large">{rowsOf('purchases', underway)}</ul>}
        {purchases.length + sales.length === 0 && <section>{t('purchase.list.empty')}</section>}
        {visit.who.me?.roles.includes('COORDINATOR') && <NewActions visit={visit} />}
        <Rows title={t('sale.title')} rows={rowsOf('sales', sales)} />
        <Rows title={t('campaign.title')} rows={rowsOf('campaigns', campaigns)} />
        <Rows title={t('consortium.listTitle')} rows={consortia} />
        <Rows title={t('purchase.list.past')} rows={rowsOf('purchases', ended)} isPast />
      </>
    ),
    table: {
      name: t('frame.tabs.purchases'),
      head: [t('print.columns.action'), t('print.columns.stage')],
      rows: [
        ...[...underway, ...ended, ...sales, ...campaigns].map(({ one, progress }) => [
          one.title,
          stageOf(visit, one, progress),
        ]),
        ...(data.consortia?.nodes ?? []).map(({ title, phase }) => [title, t(`consortium.phases.${phase}`)]),
      ],
    },
  };
}
