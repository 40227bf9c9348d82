import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { EmptyState, Table } from '../../components';
import { addMachine } from './add';
import { asset } from './asset';
import { PhaseBadge, getPhase, isCalledOff } from './header';
import { isCoordinator, type MemberVisit } from '../../visit';
import { memberRateInWords } from './tariff';
import { loadBooks, seesAsOfficer, startButtons, whoseBook } from '../../parts/joint-actions/books';
import { withHeader } from '../../parts/page-content';
import { recordColumns } from '../../parts/records/columns';
import { loadRecords, RecordLink } from '../../parts/records/listed';
import { route, forCoordinators } from '../../page';
import type { PageContent } from '../../frame';
import { calendarFeedPage } from './calendar-feed';

const document = graphql(`
  query Equipment($after: String) {
    sharedAssets(first: 25, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        title
        phase
        meterUnit
        acquisition {
          acquiredAt
        }
        fundings {
          outcome
        }
        owner {
          kind
        }
        rules {
          pieces
        }
        tariffs {
          taxRate
          basis
          startsAt
          member {
            amount
            currency
          }
        }
      }
    }
  }
`);

/** `/equipment`: all shared assets, one of them, or the form to add one. */
export const equipment = route({ '': assetList, new: forCoordinators(addMachine), calendar: calendarFeedPage }, asset);

async function assetList(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const assets = await loadAll(async (after) => (await visit.query(document, { after })).sharedAssets);
  // A book holds the accounts of one owner, such as a consortium. An asset that was called off is listed only for the
  // officers of its owner.
  const books = await loadBooks(visit);
  const rows = assets.filter((listed) => seesAsOfficer(visit, books, listed.id) || !isCalledOff(listed));
  const records = await loadRecords(visit, 'MACHINE');
  const title = t('equipment.title');
  const addButtons = startButtons(visit, 'equipment', books, isCoordinator(visit));

  return withHeader(
    { title, actions: rows.length > 0 && addButtons },
    <>
      <Table
        name={title}
        rows={rows}
        hasSearch={rows.length > 10}
        empty={
          <EmptyState icon="equipment" title={t('equipment.empty')} action={addButtons}>
            {t('equipment.addHelp')}
          </EmptyState>
        }
        columns={{
          name: {
            label: t('common.name'),
            value: 'title',
            href: (row) => linkTo('equipment', row.id),
            note: (row) => whoseBook(visit, books, row.id),
          },
          price: { label: t('equipment.prices.member'), value: (row) => memberRateInWords(visit, row), place: 'full' },
          status: {
            label: t('funding.status'),
            value: (row) => t(`equipment.phases.${getPhase(row)}`),
            cell: (row) => <PhaseBadge of={row} />,
            place: 'key',
          },
        }}
      />
      <Table
        id="recorded"
        title={t('recorded.badge')}
        {...records}
        columns={recordColumns(visit, records.rows)}
        empty={false}
      />
      <RecordLink kind="MACHINE" />
    </>,
  );
}
