// The page that lists all order rounds. Coordinators also see the next round of each supplier.
import { graphql } from '../../api/graphql';
import {
  AddButton,
  EmptyState,
  LinkButton,
  MenuLink,
  Notice,
  PageHeader,
  loadPage,
  Table,
  Tabs,
} from '../../components';
import { unlessWithheld } from '../../api/withheld';
import type { PageContent } from '../../frame';
import {
  isCoordinator as hasCoordinatorsRights,
  isStaff,
  keepsBooks,
  useMemberVisit,
  type MemberVisit,
} from '../../visit';
import { loadNextRounds, NextRounds } from '../../parts/rounds/next-rounds';
import { loadBooks, startButtons, whoseBook, type Books } from '../../parts/joint-actions/books';
import { joinWithDots } from '../../texts/join';
import { handsOutGoods } from './pickup/day';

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

/** Whether the viewer has a coordinator's rights, and is on the officers' pages rather than acting for a firm. */
export const actsAsCoordinator = (visit: MemberVisit): boolean => isStaff(visit) && hasCoordinatorsRights(visit);

const tones = {
  OPEN: 'good',
  CLOSED: 'wait',
  ORDERED: 'wait',
  RECEIVED: 'wait',
  BILLED: undefined,
  CANCELLED: 'bad',
  FAILED: 'bad',
} as const;

const allPhases = Object.keys(tones) as (keyof typeof tones)[];

/** The table of all rounds, or of those under one agreement. */
export async function roundsTable(visit: MemberVisit, agreementId?: string, books: Books = []) {
  const { t, format, linkTo, query } = visit;
  // Members don't see cancelled rounds in their list.
  const phases = isStaff(visit) ? null : allPhases.filter((phase) => phase !== 'CANCELLED');
  const rows = await loadPage(
    visit,
    async ({ first, after }) =>
      (await query(document, { first, after, agreementId: agreementId ?? null, phases })).orderRounds,
  );
  // Reading a field that the API withheld from the viewer throws. `unlessWithheld` then returns undefined.
  const seesTotals = isStaff(visit) && unlessWithheld(() => rows.nodes.map((round) => round.orderTotal));
  return (
    <Table
      name={t('navigation.to.rounds')}
      title={agreementId && t('navigation.to.rounds')}
      rows={rows}
      download={isStaff(visit) && 'rounds'}
      columns={{
        title: {
          label: t('round.round'),
          value: 'title',
          href: (round) => linkTo('rounds', round.id),
          note: (round) =>
            joinWithDots(
              round.title !== round.reference && round.reference,
              format.name(round.supplier),
              whoseBook(visit, books, round.id),
            ),
        },
        phase: {
          label: t('common.status'),
          value: (round) => t(`round.phase.${round.phase}`),
          tone: (round) => tones[round.phase],
          place: 'key',
        },
        closesAt: { label: t('round.deadline'), day: 'closesAt', place: 'brief' },
        total: seesTotals && { label: t('round.sum.total'), value: 'orderTotal', place: 'brief' },
      }}
      empty={
        <EmptyState icon="basket" title={t('round.list.empty')}>
          {t('round.list.about')}
        </EmptyState>
      }
    />
  );
}

interface HeaderProps {
  /** Whether the import of a price list is the page's main button. */
  readonly stressesImport?: boolean;
  readonly books?: Books;
}

/** The header that the list of rounds and the list of prices share. */
export function RoundsHeader({ stressesImport, books = [] }: HeaderProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const title = t('navigation.to.rounds');
  const isInAssociationsBook = !visit.book;
  const linksToInvoices = isInAssociationsBook && (keepsBooks(visit) || Boolean(visit.firm));
  const mayStartInAssociation = false;
  const actions = (
    <>
      {visit.firm && !isStaff(visit) && (
        <LinkButton href={linkTo('rounds', 'baskets')}>{t('pickup.ownBaskets')}</LinkButton>
      )}
      {handsOutGoods(visit) && <LinkButton href={linkTo('rounds', 'pickup')}>{t('pickup.title')}</LinkButton>}
      {linksToInvoices && <LinkButton href={linkTo('invoices')}>{t('invoices.title')}</LinkButton>}
      {actsAsCoordinator(visit) && (
        <AddButton href={linkTo('rounds', 'import')} look={stressesImport ? 'primary' : undefined}>
          {t('round.import.title')}
        </AddButton>
      )}
      {startButtons(visit, 'rounds', books, mayStartInAssociation)}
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
  const { next: nextRounds = [], hasAgreements } = actsAsCoordinator(visit) ? await loadNextRounds(visit) : {};
  const books = await loadBooks(visit);
  const offersEmpties = hasAgreements ?? handsOutGoods(visit);
  const anyAgreement = undefined;
  const body = (
    <>
      <RoundsHeader stressesImport={!hasAgreements} books={books} />
      {actsAsCoordinator(visit) && !hasAgreements && <Notice>{visit.t('round.list.priceListFirst')}</Notice>}
      {offersEmpties && (
        <MenuLink href={visit.linkTo('rounds', 'empties')} label={visit.t('search.to.recordRoundEmpties')} />
      )}
      <NextRounds all={nextRounds} />
      {await roundsTable(visit, anyAgreement, books)}
    </>
  );
  return { title: visit.t('navigation.to.rounds'), body };
}
