// All order rounds, and the next one of each supplier.
import { graphql } from '../../api/graphql';
import { EmptyState, LinkButton, PageHeader, loadPage, Table, Tabs, Task, TaskCard } from '../../components';
import { unlessWithheld } from '../../api/withheld';
import type { PageContent } from '../../frame';
import { isStaff, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { allAgreements } from './prices/agreement.query';
import { OpenAsUsual } from './prices/open';
import { PhaseBadge } from './progress';
import { joinWithDots } from '../../texts/join';

const document = graphql(`
  query OrderRounds($first: Int!, $after: String, $agreementId: ID, $phases: [OrderRoundPhase!]) {
    orderRounds(first: $first, after: $after, agreementId: $agreementId, phases: $phases) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        reference
        phase
        closesAt
        supplier {
          name
        }
        orderTotal {
          amount
          currency
        }
      }
    }
  }
`);

export const isCoordinator = (visit: MemberVisit): boolean =>
  isStaff(visit) && Boolean(visit.who.me?.roles.includes('COORDINATOR'));

/** The table of all rounds, or of those under one agreement. */
export async function roundsTable(visit: MemberVisit, agreementId?: string) {
  const { t, format, linkTo, query } = visit;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await query(document, { first, after, agreementId: agreementId ?? null })).orderRounds,
  );
  const seesTotals = isStaff(visit) && unlessWithheld(() => rows.nodes.map((one) => one.orderTotal));
  return (
    <Table
      name={t('navigation.to.rounds')}
      title={agreementId && t('navigation.to.rounds')}
      rows={rows}
      hasDownload={isStaff(visit)}
      columns={{
        title: {
          label: t('round.round'),
          value: (one) => one.title,
          href: (one) => linkTo('rounds', one.id),
          note: (one) => joinWithDots(one.title !== one.reference && one.reference, format.name(one.supplier)),
        },
        phase: {
          label: t('common.status'),
          value: (one) => t(`round.phase.${one.phase}`),
          cell: (one) => <PhaseBadge phase={one.phase} />,
          place: 'key',
        },
        closesAt: { label: t('round.deadline'), value: (one) => ({ at: one.closesAt }), place: 'brief' },
        total: seesTotals && { label: t('round.sum.total'), value: (one) => one.orderTotal, place: 'brief' },
      }}
      empty={
        <EmptyState icon="basket" title={t('round.list.empty')}>
          {t('round.list.about')}
        </EmptyState>
      }
    />
  );
}

/** The header that the list of rounds and the list of prices share. */
export function RoundsHeader({ isFirst }: { readonly isFirst?: boolean }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const title = t('navigation.to.rounds');
  const actions = (
    <>
      {(keepsBooks(visit) || visit.firm) && <LinkButton href={linkTo('invoices')}>{t('invoices.title')}</LinkButton>}
      {isCoordinator(visit) && (
        <LinkButton href={linkTo('rounds', 'import')} look={isFirst ? 'primary' : undefined} icon="add">
          {t('round.import.title')}
        </LinkButton>
      )}
    </>
  );
  const tabs = [
    { href: linkTo('rounds'), label: t('round.list.rounds') },
    { href: linkTo('rounds', 'prices'), label: t('round.prices.title') },
  ];
  return (
    <>
      <PageHeader title={title} actions={actions} />
      {isStaff(visit) && <Tabs label={title} tabs={tabs} />}
    </>
  );
}

export async function roundList(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const agreements = isCoordinator(visit) ? await allAgreements(visit) : [];
  const ready = agreements.filter(({ nextRound }) => !nextRound.refusal);
  const open =
    ready.length > 0 ? (await visit.query(document, { first: 100, phases: ['OPEN'] })).orderRounds?.nodes : [];
  // While a supplier's round is open, a second one is seldom meant. It can be opened from the agreement.
  const next = ready.filter(({ code }) => !open?.some(({ reference }) => reference.startsWith(`${code}-`)));
  const body = (
    <>
      <RoundsHeader isFirst={agreements.length === 0} />
      {next.length > 0 && (
        <TaskCard title={t('round.list.next')}>
          {next.map((agreement) => (
            <Task
              icon="basket"
              title={format.name(agreement.supplier)}
              note={
                <>
                  {joinWithDots(
                    t('round.closes', { time: format.shortDayAndTime(agreement.nextRound.closesAt) }),
                    agreement.nextRound.cluster?.name,
                    agreement.nextRound.pickUp,
                  )}
                  {' · '}
                  <a href={linkTo('rounds', agreement.id, 'open')}>{t('round.open.edit')}</a>
                </>
              }
            >
              <OpenAsUsual agreement={agreement} />
            </Task>
          ))}
        </TaskCard>
      )}
      {await roundsTable(visit)}
    </>
  );
  return { title: t('navigation.to.rounds'), body };
}
