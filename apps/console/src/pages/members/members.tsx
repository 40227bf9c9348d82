// All members: their contact persons, how they take part, their record, what they saved and what they owe.
import { graphql, type ResultRow } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { EmptyState, LinkButton, loadPage, Table, Ticks, type Column, type FileCells } from '../../components';
import { isOnlyEstimated, noteEstimate } from '../../parts/results/estimate';
import { loadUsualPeriod } from '../../parts/results/usual-period';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, isClosed, isCoordinator, isDownload, type MemberVisit } from '../../visit';
import { currentMandates } from '../../parts/members/current-mandates';
import { listTicks } from '../../parts/members/record-in-brief';
import { Phone } from '../../parts/members/phone';
import { membersPage } from './header';
import { CreditBadge, owedFields, OwedParts } from '../../parts/money/owed';

/**
 * The size of a page is fixed, since 100 members with all their figures would cost more than a request may. A member's
 * `record` says that it kept `k` of its `n` commitments. Its `mandates` name the people who act for it.
 */
const document = graphql(
  `
    query Members(
      $after: String
      $search: String
      $membership: Membership
      $only: EnterpriseFilter
      $orderBy: EnterpriseOrder
      $descending: Boolean
      $hasFigures: Boolean!
      $start: DateTime
    ) {
      enterprises(
        first: 50
        after: $after
        search: $search
        searchesNumbers: true
        membership: $membership
        only: $only
        orderBy: $orderBy
        descending: $descending
        periodStartsAt: $start
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          name
          memberNumber
          village
          mandates {
            end
            endedAt
            given
            person {
              name
              phone
            }
          }
          results @include(if: $hasFigures) {
            actions
          }
          savings: results(start: $start) @include(if: $hasFigures) {
            softSaved {
              amount
              currency
            }
            saved {
              amount
              currency
            }
          }
          record @include(if: $hasFigures) {
            kept {
              k
              n
            }
            entries {
              kind
              result
            }
          }

          owed @include(if: $hasFigures) {
            ...OwedFields
          }
        }
      }
    }
  `,
  [owedFields],
);

type Member = ResultRow<typeof document, 'enterprises'>;
type Columns = Readonly<Record<string, Column<Member>>>;

const apiOrderByColumn = {
  name: 'NAME',
  tookPart: 'ACTIONS',
  record: 'RELIABILITY',
  saved: 'SAVED',
  owed: 'OWED',
} as const;
const selections = ['OWING', 'OVERDUE', 'NOT_TAKEN_PART'] as const;
/** The API's filter for each selection in the address. */
const apiFilters = { OWING: 'OWING', OVERDUE: 'OVERDUE', NOT_TAKEN_PART: 'IDLE' } as const;

export async function members(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, address } = visit;
  const seesFigures = keepsBooks(visit);
  const sortableColumns = seesFigures
    ? (Object.keys(apiOrderByColumn) as (keyof typeof apiOrderByColumn)[])
    : (['name'] as const);
  const offeredSelections = seesFigures ? selections : [];
  const period = seesFigures ? await loadUsualPeriod(visit) : undefined;
  const rows = await loadPage(visit, async ({ after, search }, { show, sort }) => {
    // `sort` and `show` come from the address. `sort` names a column, with a leading "-" for descending order.
    const requestedColumn = sort?.replace(/^-/, '');
    const sortColumn = sortableColumns.find((column) => column === requestedColumn);
    const selection = offeredSelections.find((name) => name === show);
    const { enterprises } = await visit.query(document, {
      after,
      search,
      membership: show === 'FORMER' ? 'FORMER' : 'MEMBER',
      only: selection ? apiFilters[selection] : null,
      orderBy: apiOrderByColumn[sortColumn ?? 'name'],
      descending: Boolean(sortColumn && sort?.startsWith('-')),
      hasFigures: seesFigures && !isDownload(visit),
      start: period?.start ?? null,
    });
    return enterprises && { ...enterprises, nodes: enterprises.nodes.map(withVisibleFigures) };
  });
  // A limited role lacks figures, and the API does not let it sort or filter by them.
  const lacksFigures = rows.nodes.some(({ results }) => !results);
  const filters = t.labels('people.members.filters', ['ALL', ...(lacksFigures ? [] : offeredSelections), 'FORMER']);
  const isUnfiltered = address.search === '';
  const hasNoMembersYet = isUnfiltered && rows.nodes.length === 0;
  const isWholeList = isUnfiltered && rows.nodes.length === rows.totalCount;
  // Before the first joint action, the only meaningful figure is what members owe.
  const isBeforeFirstAction = isWholeList && !rows.nodes.some(hasHistory);
  const figures = figureColumns(visit, period?.name);
  const shownFigures = isBeforeFirstAction ? { owed: figures.owed } : figures;
  const actions = isCoordinator(visit) && !isClosed(visit) && (
    <>
      <LinkButton href={linkTo('members', 'invite')}>{t('invite.title')}</LinkButton>
      <LinkButton href={linkTo('members', 'import')}>{t('people.members.import')}</LinkButton>
      <LinkButton href={linkTo('members', hasNoMembersYet ? 'names' : 'new')} look="primary" icon="add">
        {t(hasNoMembersYet ? 'firstSteps.members' : 'people.members.add')}
      </LinkButton>
    </>
  );
  const title = t('common.members');
  return membersPage(
    visit,
    { title, note: t('people.members.count', { count: rows.totalCount ?? 0 }), actions },
    <Table
      name={title}
      rows={rows}
      hasSearch
      download="members"
      {...(!hasNoMembersYet && { filters })}
      sort="name"
      sortable={lacksFigures ? ['name'] : sortableColumns}
      fileCells={fileCells(visit)}
      columns={{ ...contactColumns(visit), ...(seesFigures && shownFigures) }}
      empty={<EmptyState icon="people" title={t('people.members.empty')} />}
    />,
  );
}

/**
 * Replaces each figure that the viewer may not see with null, since reading such a field would throw. For example, an
 * officer whose role is limited to a cluster sees only the figures of that cluster's members.
 */
function withVisibleFigures(member: Member): Member {
  const { id, name, memberNumber, village, mandates } = member;
  const figure = <Name extends keyof Member>(field: Name) => unlessWithheld(() => member[field]) ?? null;
  const figures = { results: figure('results'), savings: figure('savings'), record: figure('record') };
  return { id, name, memberNumber, village, mandates, ...figures, owed: figure('owed') };
}

const hasHistory = ({ results, record }: Member): boolean => Boolean(results?.actions || record?.entries.length);

function contactColumns(visit: MemberVisit): Columns {
  const { t, format, linkTo } = visit;
  const note = (member: Member) => {
    const mandates = currentMandates(visit, member);
    // A coordinator entered the contact person, and no second person has approved it yet.
    const isWaiting = mandates[0]?.given === 'RECORDED_ON_BEHALF';
    const names = mandates.map(({ person }) => format.name(person));
    return joinWithCommas(...names, member.village, isWaiting && t('people.awaitingApproval'));
  };
  return {
    name: {
      label: t('common.name'),
      value: (member) => format.name(member),
      href: (member) => linkTo('members', member.id),
      note,
    },
    phone: {
      label: t('people.phone'),
      cell: (member) => <Phone number={currentMandates(visit, member)[0]?.person?.phone} />,
      place: 'full',
    },
  };
}

type FigureColumns = Readonly<Record<'tookPart' | 'record' | 'saved' | 'owed', Column<Member>>>;

const figureColumns = ({ t, format, linkTo }: MemberVisit, period = ''): FigureColumns => ({
  tookPart: {
    label: t('people.members.tookPart'),
    cell: ({ results }) => (results?.actions ? t('people.members.actionCount', { count: results.actions }) : '–'),
  },
  record: {
    label: t('people.members.record'),
    href: ({ id, record }) => (record?.kept.n ? linkTo('records', id, 'commitments') : undefined),
    cell: ({ record }) =>
      record ? (
        <>
          {t('memberRecord.title', record.kept)}
          <Ticks kept={listTicks(record.entries)} />
        </>
      ) : (
        '–'
      ),
  },
  saved: {
    label: t('people.members.savedIn', { period: period.toLowerCase() }),
    value: ({ savings }) => savings?.saved ?? '–',
    cell: ({ savings }) => (savings ? format.exact(isOnlyEstimated(savings) ? savings.softSaved : savings.saved) : '–'),
    note: ({ savings }) => savings && noteEstimate({ t, format }, savings),
  },
  owed: {
    label: t('people.members.owes'),
    value: ({ owed }) => owed?.open ?? '–',
    note: ({ owed }) =>
      owed && (
        <>
          <OwedParts of={owed} /> <CreditBadge of={owed} />
        </>
      ),
    place: 'key',
  },
});

/** The columns of the downloaded file. They are plain and have no figures, so that the file can be imported again. */
function fileCells(visit: MemberVisit): FileCells<Member> {
  const joinDelegates = (member: Member, field: 'name' | 'phone') =>
    joinWithCommas(...currentMandates(visit, member).map(({ person }) => person?.[field]));
  return {
    name: (member) => member.name,
    number: (member) => member.memberNumber,
    village: (member) => member.village,
    person: (member) => joinDelegates(member, 'name'),
    phone: (member) => joinDelegates(member, 'phone'),
  };
}
