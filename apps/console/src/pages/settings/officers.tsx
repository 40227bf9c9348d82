import type { ResultOf } from 'gql.tada';
import { measureFit } from '../../components/form-identity';
import { graphql } from '../../api/graphql';
import { addressWithForm, Badge, Card, Form, Input, MenuForm, MenuLink, MenuStep, Table } from '../../components';
import { uses } from '../../components/shell/sections';
import type { PageContent } from '../../frame';
import { isCoordinator, isViewer, useMemberVisit, type MemberVisit } from '../../visit';
import { openFormByParameter } from '../../parts/corrections/former-address';
import { currentMandates } from '../../parts/members/current-mandates';
import { Search } from '../../parts/pickers/search';
import { Phone } from '../../parts/members/phone';
import { joinWithCommas } from '../../texts/join';
import { settingsPage } from './header';

/**
 * The roles that are given on this page. `CDA` is a cluster development agent. An auditor is invited in the audit's
 * pages.
 */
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
    enterprises(first: 100, membership: MEMBER, orderBy: NAME, search: $search, searchesNumbers: true) {
      pageInfo {
        hasNextPage
      }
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
    jointActions(first: 100, withoutRecords: true) {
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
interface AppointProps {
  readonly data: Data;
  /** The person whose role was just revoked, or is entered again. The form offers to give them a role again. */
  readonly former: ResultOf<typeof formerDocument>['person'];
}

/** The officers with their roles, and the forms to give somebody a role. */
export async function officers(visit: MemberVisit): Promise<PageContent> {
  const { t, address } = visit;
  // Earlier versions searched with `?q=`, which also opened the form.
  const formerSearch = address.searchParams.get('q');
  if (formerSearch) address.searchParams.set('name', formerSearch);
  if (isCoordinator(visit)) openFormByParameter(visit, 'q', 'grantRole');
  const data = await visit.query(document, { search: address.searchParams.get('name') });
  const id = address.searchParams.get('former') ?? visit.draft?.values.get('personId');
  const former = id && typeof id === 'string' ? (await visit.query(formerDocument, { id })).person : null;
  return settingsPage(
    {
      title: t('people.officers.title'),
      actions: isCoordinator(visit) && <AppointmentForms data={data} former={former} />,
    },
    <Roles {...data} />,
  );
}

function Roles({ association }: Data) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Table
      name={t('people.officers.title')}
      // The API also lists roles that have ended, which can be given again.
      rows={(association?.roles ?? []).filter(({ end }) => !end || end > format.now)}
      download="officers"
      columns={{
        name: { label: t('common.name'), value: ({ person }) => format.name(person) },
        role: {
          label: t('people.officers.role'),
          value: ({ role, clusters, actions }) =>
            joinWithCommas(
              t(`code.role.${role}`),
              ...clusters.map((cluster) => cluster?.name),
              ...actions.map((action) => action?.title),
            ),
          note: ({ awaits }) => awaits && <Badge tone="wait">{t('people.awaitingApproval')}</Badge>,
        },
        phone: {
          label: t('people.phone'),
          value: ({ person }) => person?.phone,
          cell: ({ person }) => <Phone number={person?.phone} />,
        },
      }}
      menu={(grant) => <RoleMenu {...grant} />}
    />
  );
}

function RoleMenu({ person, role, awaits }: NonNullable<Data['association']>['roles'][number]) {
  const visit = useMemberVisit();
  const { t, who, address, linkTo } = visit;
  if (!person || !(isCoordinator(visit) || isViewer(who, person))) return null;
  return (
    <>
      {isCoordinator(visit) && person.name && <MenuLink href={linkTo('members', person.id)} label={t('mend.edit')} />}
      <MenuForm
        title={t('people.officers.revoke')}
        mutation="revokeRole"
        // `awaits` means that this grant waits for approval. The person may already hold the role in an earlier form, so
        // `onlyProposed` takes back only the waiting grant.
        values={{ personId: person.id, role, ...(awaits && { onlyProposed: 'true' }) }}
        then={isCoordinator(visit) ? `${address.pathname}?former=${person.id}` : linkTo()}
        isDangerous
      />
    </>
  );
}

/**
 * Returns the names of the people who can get a role, by id. These are the members' delegates and the officers. During
 * a search, the officers are left out, since the API searches only among members.
 */
function nameCandidates(visit: MemberVisit, { data, former }: AppointProps): Record<string, string> {
  const { format, address } = visit;
  const names: Record<string, string> = {};
  if (former) names[former.id] = format.name(former);
  for (const enterprise of data.enterprises?.nodes ?? []) {
    for (const { person } of currentMandates(visit, enterprise)) {
      // The set drops the name of the enterprise if it is the same as the person's.
      if (person) names[person.id] = joinWithCommas(...new Set([format.name(person), enterprise.name]));
    }
  }
  if (address.searchParams.has('name')) return names;
  for (const { person } of data.association?.roles ?? []) {
    if (person) names[person.id] = format.name(person);
  }
  return names;
}

/**
 * The two forms that give a role. One is for an officer or a delegate, who is found by name. The other is for a new
 * person.
 */
function AppointmentForms({ data, former }: AppointProps) {
  const visit = useMemberVisit();
  const { t, format, address } = visit;
  const roles = data.association?.roles ?? [];
  const people = nameCandidates(visit, { data, former });
  // The list begins with a blank option, so that nobody gets a role by mistake. The blank is left out if there is only
  // one person, or if a person's role was just revoked. That person comes first and is selected.
  const isPersonPreselected = former !== null || Object.keys(people).length === 1;
  const personOptions = isPersonPreselected ? people : { '': '–', ...people };
  const roleHolderOptions = format.namesById(roles.flatMap(({ person }) => person ?? []));
  const clusters = { '': '–', ...format.namesById(data.clusters?.nodes ?? []) };
  const actions = {
    '': '–',
    ...Object.fromEntries((data.jointActions?.nodes ?? []).map(({ id, title }) => [id, title])),
  };
  // A draft always names a known person, even one who was new when the role was proposed.
  const fit = visit.refused?.form.has('person.name') ? undefined : measureFit(visit, { mutation: 'grantRole' });
  const roleFields = (
    <>
      <Input name="role" label={t('people.officers.role')} options={t.labels('code.role', grantedRoles)} />
      <Input name="predecessorId" label={t('people.officers.predecessor')} options={roleHolderOptions} blank="–" />
      {uses(visit, 'clusters') && (
        <Input
          name="clusterIds.0"
          label={t('people.officers.onlyCluster')}
          options={clusters}
          value={visit.draft?.values.get('clusterIds')}
        />
      )}
    </>
  );
  return (
    <>
      <MenuStep name="grantRole" row="listed" title={t('people.officers.add')} button="primary" fit={fit}>
        <Card>
          <Search name="name" found={Object.keys(people).length} label={t('people.officers.search')} />
          <a href={addressWithForm(visit, { form: 'grantRole', row: 'new' })}>{t('people.officers.newPerson')}</a>
          <Form
            mutation="grantRole"
            then={address.pathname}
            cancel={address.pathname}
            submit={t('people.officers.submit')}
          >
            <Input name="personId" label={t('people.officers.person')} options={personOptions} required />
            {roleFields}
            <Input
              name="actionIds.0"
              label={t('people.officers.onlyAction')}
              options={actions}
              value={visit.draft?.values.get('actionIds')}
            />
            <small>{t('people.officers.help')}</small>
          </Form>
        </Card>
      </MenuStep>
      <MenuForm
        title={t('people.officers.newPerson')}
        row="new"
        then={address.pathname}
        mutation="grantRole"
        submit={t('people.officers.submit')}
      >
        <Input name="person.name" size={24} required />
        <Input name="person.phone" type="tel" label={t('people.phone')} size={20} />
        <Input name="person.email" label={t('people.email')} size={24} />
        {roleFields}
      </MenuForm>
      <MenuLink href={visit.linkTo('audit', 'auditors', 'new')} label={t('audit.invite.title')} />
    </>
  );
}
