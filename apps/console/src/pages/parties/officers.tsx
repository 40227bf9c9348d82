import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { SelectField, Field, FoldedForm, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { currentMandates } from './current-mandates';
import { Search } from './search';
import { joinWithCommas } from '../../texts/join-with-commas';

/** The roles that are given on this page. An auditor needs a purpose and an end date, which it does not ask for. */
const grantedRoles = [
  'COORDINATOR',
  'TREASURER',
  'INSPECTOR',
  'VERIFIER',
  'MEDIATOR',
  'AWARD_COMMITTEE',
  'COMMISSION',
  'CDA',
  'PROGRAMME',
] as const;

const document = graphql(`
  query People($search: String) {
    association {
      roles {
        role
        awaits
        end
        clusters {
          name
        }
        actions {
          title
        }
        person {
          id
          name
          phone
        }
      }
    }
    members: enterprises(first: 1, membership: MEMBER) {
      totalCount
    }
    enterprises(first: 100, membership: MEMBER, byName: true, search: $search) {
      nodes {
        name
        mandates {
          end
          endedAt
          person {
            id
            name
          }
        }
      }
    }
    clusters(first: 100) {
      nodes {
        id
        name
      }
    }
    jointActions(first: 100) {
      nodes {
        id
        title
      }
    }
  }
`);

const formerDocument = graphql(`
  query FormerOfficer($id: ID!) {
    person(id: $id) {
      id
      name
    }
  }
`);

type Data = ResultOf<typeof document>;
interface Parts {
  readonly visit: MemberVisit;
  readonly data: Data;
  /** Whose role was taken back just now, so that it can be given to them again. */
  readonly former: ResultOf<typeof formerDocument>['person'];
}

/** The officers, what a second person has to confirm about people, and links to the other pages about people. */
export async function officers(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, address } = visit;
  const data = await visit.query(document, { search: address.searchParams.get('q') });
  const id = address.searchParams.get('former');
  const former = id ? (await visit.query(formerDocument, { id })).person : null;
  return {
    title: t('people.title'),
    body: (
      <>
        <PageHeader title={t('people.title')} />
        <div class="side">
          <ul class="rows large">
            <li>
              <a href={linkTo('members')}>{t('people.members.count', { count: data.members?.totalCount ?? 0 })}</a>
            </li>
            <li>
              <a href={linkTo('people', 'codes')}>{t('people.codes.title')}</a>
            </li>
            <li>
              <a href={linkTo('people', 'lost-phone')}>{t('lostPhone.title')}</a>
            </li>
            {visit.who.me?.roles.length !== 0 && (
              <li>
                <a href={linkTo('people', 'suppliers')}>{t('people.suppliers.title')}</a>
              </li>
            )}
            {visit.who.me?.roles.includes('COORDINATOR') &&
              (['messages', 'settings'] as const).map((page) => (
                <li>
                  <a href={linkTo('people', page)}>{t(`people.${page}.title`)}</a>
                </li>
              ))}
          </ul>
          <div>
            <Roles visit={visit} data={data} former={former} />
          </div>
        </div>
      </>
    ),
    table: {
      name: t('people.officers.title'),
      head: [t('people.name'), t('people.officers.role'), t('people.phone')],
      rows: currentRoles(visit, data).map(({ person, role }) => [person?.name, t(`role.${role}`), person?.phone]),
    },
  };
}

/** The API also lists roles that have ended, which can be given again. */
const currentRoles = ({ format }: MemberVisit, { association }: Data) =>
  (association?.roles ?? []).filter(({ end }) => !end || end > format.now);

/** The names of people with a role, by their ids. */
const officersIn = ({ t }: MemberVisit, { association }: Data): Readonly<Record<string, string>> =>
  Object.fromEntries(
    (association?.roles ?? []).flatMap(({ person }) =>
      person ? [[person.id, person.name ?? t('common.erasedName')]] : [],
    ),
  );

function Roles({ visit, data, former }: Parts) {
  const { t, who, address } = visit;
  const isCoordinator = who.me?.roles.includes('COORDINATOR');
  return (
    <section>
      <h2>{t('people.officers.title')}</h2>
      <ul class="rows large">
        {currentRoles(visit, data).map(({ role, person, awaits: awaitsConfirmation, clusters, actions }) => (
          <li>
            <span>
              {person?.name ?? t('common.erasedName')}
              <small>
                {joinWithCommas(
                  t(`role.${role}`),
                  ...clusters.map((one) => one?.name),
                  ...actions.map((one) => one?.title),
                  awaitsConfirmation && t('people.awaitingApproval'),
                )}
              </small>
            </span>
            {person?.phone ? <a href={`tel:${person.phone}`}>{person.phone}</a> : <span />}
            {isCoordinator && person && (
              <MutationForm
                mutation="revokeRole"
                // A person can have a role whose new version still waits. Only the new version is then taken back.
                values={{ personId: person.id, role, ...(awaitsConfirmation && { onlyProposed: 'true' }) }}
                then={`${address.pathname}?former=${person.id}`}
              >
                <button class="link">{t('people.officers.revoke')}</button>
              </MutationForm>
            )}
          </li>
        ))}
      </ul>
      {isCoordinator && <Appoint visit={visit} data={data} former={former} />}
    </section>
  );
}

/** Gives a role to an officer or delegate, who is found by name, or to a new person. */
function Appoint({ visit, data, former }: Parts) {
  const { t, address } = visit;
  const isSearched = address.searchParams.has('q');
  const delegates = (data.enterprises?.nodes ?? []).flatMap((one) =>
    currentMandates(visit, one).map(({ person }) => ({ person, of: one.name })),
  );
  const officers = isSearched ? [] : (data.association?.roles ?? []).map(({ person }) => ({ person, of: null }));
  // `of` is the enterprise of a delegate. The set drops it if it has the same name as the person.
  const people = Object.fromEntries(
    [{ person: former, of: null }, ...delegates, ...officers].flatMap(({ person, of }) =>
      person ? [[person.id, joinWithCommas(...new Set([person.name ?? t('common.erasedName'), of]))]] : [],
    ),
  );
  // The person whose role was just taken back comes first and is selected. Otherwise, nobody among several people is
  // selected beforehand, so that nobody gets a role by mistake.
  const offered = former || Object.keys(people).length === 1 ? people : { '': '–', ...people };
  const holders = officersIn(visit, data);
  // An auditor's role needs a scope, for which these forms have no field.
  const anyOf = (all: readonly (readonly [string, string])[]) => ({ '': '–', ...Object.fromEntries(all) });
  const clusters = anyOf((data.clusters?.nodes ?? []).map(({ id, name }) => [id, name]));
  const actions = anyOf((data.jointActions?.nodes ?? []).map(({ id, title }) => [id, title]));
  return (
    <>
      <details open={isSearched || former !== null}>
        <summary>{t('people.officers.add')}</summary>
        <Search visit={visit} found={Object.keys(people).length} label={t('people.officers.search')} />
        <MutationForm mutation="grantRole" class="line" then={address.pathname}>
          <SelectField name="personId" label={t('people.officers.person')} options={offered} required />
          <SelectField name="role" label={t('people.officers.role')} options={t.labels('role', grantedRoles)} />
          <SelectField
            name="predecessorId"
            label={t('people.officers.predecessor')}
            options={{ '': '–', ...holders }}
          />
          <SelectField name="clusterIds.0" label={t('purchase.open.cluster')} options={clusters} />
          <SelectField name="actionIds.0" label={t('results.action')} options={actions} />
          <button>{t('people.officers.submit')}</button>
          <p class="small wide">{t('people.officers.help')}</p>
        </MutationForm>
      </details>
      <FoldedForm title={t('people.officers.newPerson')} mutation="grantRole" class="line">
        <Field name="person.name" label={t('people.name')} size={24} required />
        <Field name="person.phone" type="tel" label={t('people.phone')} size={20} />
        <SelectField name="role" label={t('people.officers.role')} options={t.labels('role', grantedRoles)} />
        <SelectField name="predecessorId" label={t('people.officers.predecessor')} options={{ '': '–', ...holders }} />
        <button>{t('people.officers.submit')}</button>
      </FoldedForm>
    </>
  );
}
