import { graphql, type ResultRow } from '../../api/graphql';
import { Card, Checkbox, FieldGroup, Form, Input, Stack, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { currentMandates } from '../../parts/members/current-mandates';
import { Search } from '../../parts/pickers/search';
import { linkWith, type AuditVisit } from './frame';
import { loadSubjects, type Subjects } from './subjects';
import { useVisit } from '../../visit';
import { withHeader } from '../../parts/page-content';

const document = graphql(`
  query PossibleAuditors($search: String) {
    association {
      roles {
        person {
          id
          name
        }
      }
    }
    enterprises(first: 100, membership: MEMBER, orderBy: NAME, search: $search, searchesNumbers: true) {
      pageInfo {
        hasNextPage
      }
      nodes {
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
  }
`);

const yearsDocument = graphql(`
  query YearsToAudit {
    financialYears {
      startsAt
      endsAt
      status
    }
  }
`);

type Year = ResultRow<typeof yearsDocument, 'financialYears'>;

/** Finds the latest closed year, or else the last one that has ended. An association in its first year has none. */
async function findYearToAudit({ query }: AuditVisit): Promise<Year | undefined> {
  const years = (await query(yearsDocument)).financialYears ?? [];
  return years.find(({ status }) => status === 'CLOSED') ?? years.find(({ status }) => status === 'OPEN');
}

/**
 * The form that gives an auditor a permit to read the log. The auditor is a new person or, with `?known`, somebody whom
 * the association knows, such as a former auditor.
 */
export async function invite(visit: AuditVisit): Promise<PageContent> {
  const { t, linkTo, address } = visit;
  // `q` is the search among known people.
  const choosesKnownPerson = address.searchParams.has('known') || address.searchParams.has('q');
  const people = choosesKnownPerson ? await loadKnownPeople(visit) : undefined;
  const { actions } = await loadSubjects(visit);
  const title = t('audit.invite.title');
  const back = linkTo('audit', 'auditors');
  const tabs = [
    { href: linkTo('audit', 'auditors', 'new'), label: t('audit.invite.newPerson'), isCurrent: !choosesKnownPerson },
    {
      href: linkWith(visit, ['auditors', 'new'], { known: '1' }),
      label: t('audit.invite.knownPerson'),
      isCurrent: choosesKnownPerson,
    },
  ];
  return withHeader(
    { back: [back, t('audit.tabs.auditors')], title, note: t('audit.invite.about'), isNarrow: true },
    <>
      <Tabs label={title} tabs={tabs} />
      <Card>
        {people && <Search found={Object.keys(people).length} label={t('people.officers.search')} />}
        <Form
          mutation="grantRole"
          values={{ role: 'AUDITOR' }}
          then={back}
          cancel={back}
          submit={t('audit.invite.submit')}
          done={t('audit.invite.done')}
        >
          {people ? (
            <Input name="personId" label={t('people.officers.person')} options={people} blank="–" required />
          ) : (
            <>
              <Input name="person.name" size={24} required />
              <Input name="person.phone" type="tel" label={t('people.phone')} size={20} />
            </>
          )}
          <ScopeFields actions={actions} year={await findYearToAudit(visit)} />
        </Form>
      </Card>
    </>,
  );
}

/** Loads the names of people with a role and of members' delegates, by id. A search finds only delegates. */
async function loadKnownPeople(visit: AuditVisit): Promise<Record<string, string>> {
  const search = visit.address.searchParams.get('q');
  const { association, enterprises } = await visit.query(document, { search });
  const mandates = (enterprises?.nodes ?? []).flatMap((enterprise) => currentMandates(visit, enterprise));
  const roles = search ? [] : (association?.roles ?? []);
  const people = [...roles, ...mandates].flatMap(({ person }) => person ?? []);
  return visit.format.namesById(people);
}

function ScopeFields({ actions, year }: { readonly actions: Subjects['actions']; readonly year: Year | undefined }) {
  const { t, refused: refusedSubmission } = useVisit();
  return (
    <>
      <Input
        name="scope.purpose"
        label={t('audit.invite.purpose')}
        hint={t('audit.invite.purposeHelp')}
        size={32}
        required
      />
      <Input name="end" day="end" label={t('audit.invite.until')} required />
      <FieldGroup label={t('audit.invite.period')}>
        <Input name="scope.start" day="start" label={t('audit.permit.from')} value={year?.startsAt} />
        <Input name="scope.end" day="end" label={t('audit.permit.to')} value={year?.endsAt} />
      </FieldGroup>
      <Checkbox name="scope.coversLateEntries" checked>
        {t('audit.invite.lateEntries')}
      </Checkbox>
      {actions.length > 0 && (
        <details open={refusedSubmission?.form.has('scope.actions')}>
          <summary>{t('audit.invite.actions')}</summary>
          <Stack isTight>
            {actions.map(({ id, name }) => (
              <Checkbox name="scope.actions" value={id}>
                {name}
              </Checkbox>
            ))}
          </Stack>
        </details>
      )}
      <small>{t('audit.invite.limitsHelp')}</small>
    </>
  );
}
