import type { ResultOf } from 'gql.tada';
import { entriesFor } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { currentMandates } from './current-mandates';
import { NextNames, Search } from './search';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(`
  query Members($search: String, $after: String) {
    enterprises(first: 100, after: $after, membership: MEMBER, search: $search, byName: true) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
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
      }
    }
  }
`);

type Enterprise = NonNullable<ResultOf<typeof document>['enterprises']>['nodes'][number];

/** All members by name, each with its delegates. */
export async function members(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, who, address } = visit;
  const search = address.searchParams.get('q');
  const loadPage = async (after: string | null) => (await visit.query(document, { search, after })).enterprises;
  const enterprises = await loadPage(address.searchParams.get('after'));
  // The downloaded table has all members, and not only those on this page.
  const listEntries = await entriesFor(address, enterprises, loadPage);
  const { nodes = [], totalCount, pageInfo } = enterprises ?? {};
  const isCoordinator = who.me?.roles.includes('COORDINATOR');
  const isEmpty = nodes.length === 0 && !search;
  return {
    title: t('people.members.title'),
    body: (
      <>
        <PageHeader
          back={[linkTo('people'), t('people.title')]}
          title={isEmpty ? t('people.members.empty') : t('people.members.count', { count: totalCount ?? 0 })}
        />
        {isCoordinator && (
          <p class="line">
            <a class={isEmpty ? 'button do' : 'button'} href={linkTo('members', 'import')}>
              {t('people.members.import')}
            </a>
            <a class="button" href={linkTo('members', 'new')}>
              {t('people.members.add')}
            </a>
          </p>
        )}
        {!isEmpty && (
          <section>
            <Search visit={visit} found={nodes.length} />
            <ul class="rows large">
              {nodes.map((one) => (
                <Row visit={visit} one={one} />
              ))}
            </ul>
            <NextNames visit={visit} page={pageInfo} />
          </section>
        )}
      </>
    ),
    table: {
      name: t('people.members.title'),
      head: [t('people.name'), t('people.village'), t('people.members.delegate'), t('people.phone')],
      rows: listEntries.map((one) => {
        const people = currentMandates(visit, one).map(({ person }) => person);
        const names = joinWithCommas(...people.map((person) => person?.name));
        const phones = joinWithCommas(...people.map((person) => person?.phone));
        return [one.name, one.village, names, phones];
      }),
    },
  };
}

function Row({ visit, one }: { readonly visit: MemberVisit; readonly one: Enterprise }) {
  const { t, linkTo } = visit;
  const delegates = currentMandates(visit, one);
  const [first] = delegates;
  // A coordinator entered the delegate, and no second person has confirmed it yet.
  const isWaiting = first?.given === 'RECORDED_ON_BEHALF';
  const delegateNames = delegates.map(({ person }) => person?.name ?? t('common.erasedName')).join(', ');
  return (
    <li>
      <span>
        <a href={linkTo('members', one.id)}>{one.name ?? t('common.erasedName')}</a>
        <small>{joinWithCommas(delegateNames, one.village, isWaiting && t('people.awaitingApproval'))}</small>
      </span>
      {first?.person?.phone && <a href={`tel:${first.person.phone}`}>{first.person.phone}</a>}
    </li>
  );
}
