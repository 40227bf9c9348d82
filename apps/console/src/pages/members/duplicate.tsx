// The page for a member or a contact person that was entered twice. It joins the duplicate to the original, which is
// the entry that stays. It can also separate joined entries again.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Facts, Field, Form, Input, Stack } from '../../components';
import type { PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import { currentMandates } from '../../parts/members/current-mandates';
import type { Named } from '../../parts/pickers/parties';
import { DuplicateAccount, loadDuplicateAccount } from './duplicate-account';
import { withHeader } from '../../parts/page-content';

const entryFields = graphql(`
  fragment EntryFields on Enterprise {
    id
    name
    village
    memberNumber
    mandates {
      end
      endedAt
      person {
        id
        name
        phone
      }
    }
  }
`);

const memberDocument = graphql(
  `
    query Duplicate($id: ID!) {
      enterprise(id: $id) {
        ...EntryFields
        duplicates {
          id
          ... on Enterprise {
            name
          }
        }
        delegates: mandates {
          person {
            duplicates {
              id
              ... on Person {
                name
              }
            }
          }
        }
      }
    }
  `,
  [entryFields],
);

const originalsDocument = graphql(
  `
    query Originals($search: String) {
      enterprises(first: 20, orderBy: NAME, search: $search, searchesNumbers: true) {
        nodes {
          ...EntryFields
        }
      }
    }
  `,
  [entryFields],
);

type Entry = ResultOf<typeof entryFields>;

interface FormProps {
  /** The address of the member's page, to which each form leads back. */
  readonly then: string;
}

export async function duplicate(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  const memberId = address.searchParams.get('member') ?? '';
  const isEnterpriseId = /^enterprise_[\w-]{1,64}$/.test(memberId);
  if (!isEnterpriseId) return undefined;
  const { enterprise } = await visit.query(memberDocument, { id: memberId });
  if (!enterprise) return undefined;
  const { id, name, duplicates, delegates } = enterprise;
  const typedSearch = address.searchParams.get('q')?.trim();
  const firstWordOfName = name?.split(' ')[0];
  const search = typedSearch ?? firstWordOfName ?? '';
  const matches = (await visit.query(originalsDocument, { search })).enterprises?.nodes ?? [];
  const otherMembers = matches.filter((match) => match.id !== id);
  const ownPeople = listPeople(visit, enterprise);
  const possibleOriginalPeople = [enterprise, ...otherMembers].flatMap((entry) => listPeople(visit, entry));
  const duplicatesOfDelegates = delegates.flatMap(({ person }) => person?.duplicates ?? []);
  const joinedDuplicates = [...duplicates, ...duplicatesOfDelegates];
  const account = await loadDuplicateAccount(visit, id);
  const title = t('people.join.title');
  const then = linkTo('members', id);
  return withHeader(
    { back: [then, name ?? ''], title, note: t('people.join.help'), isNarrow: true },
    <>
      <Card>
        <form class="inline" role="search">
          <input type="hidden" name="member" value={id} />
          <Field name="q" label={t('people.join.find')} value={search} />
          <button>{t('table.search')}</button>
        </form>
      </Card>
      {account && <DuplicateAccount account={account} />}
      <SameMember
        then={then}
        originalId={account?.originalId}
        member={toOption(visit, enterprise)}
        originals={otherMembers.map((match) => toOption(visit, match))}
      />
      {ownPeople.length > 0 && possibleOriginalPeople.length > 1 && (
        <SamePerson then={then} duplicates={ownPeople} originals={possibleOriginalPeople} />
      )}
      {joinedDuplicates.length > 0 && (
        <Joined then={then} entries={joinedDuplicates.map((entry) => ({ name: null, ...entry }))} />
      )}
    </>,
  );
}

/**
 * Turns a member into an option of a list. A duplicate often has the same name as its original, so the option also
 * shows the member's number, village and delegates.
 */
const toOption = (visit: MemberVisit, entry: Entry): Named => ({
  id: entry.id,
  name: joinWithCommas(
    entry.name,
    entry.memberNumber,
    entry.village,
    ...currentMandates(visit, entry).map(({ person }) => person?.name),
  ),
});

/** Lists the people who act for a member, as options. */
function listPeople(visit: MemberVisit, entry: Entry): Named[] {
  const delegates = currentMandates(visit, entry).flatMap(({ person }) => person ?? []);
  return delegates.map(({ id, name, phone }) => ({ id, name: joinWithCommas(name, phone, entry.name) }));
}

interface SameMemberProps extends FormProps {
  readonly member: Named;
  /** The members of which it may be a duplicate. */
  readonly originals: readonly Named[];
  /** The original that the officer chose earlier, when the join was refused because of the duplicate's account. */
  readonly originalId: string | undefined;
}

function SameMember({ member, originals, originalId, then }: SameMemberProps) {
  const { t } = useMemberVisit();
  return (
    <Card title={t('people.join.member')} note={t('people.join.memberHelp', { name: member.name ?? '' })}>
      {originals.length === 0 ? (
        <p>{t('people.join.noOther')}</p>
      ) : (
        <Form
          mutation="joinEntries"
          values={{ duplicateId: member.id }}
          submit={t('people.join.submitMembers')}
          then={then}
          done={`${t('people.join.done')} ${t('people.join.contactNext')}`}
        >
          <Input name="originalId" options={originals} value={originalId} blank="–" required />
        </Form>
      )}
    </Card>
  );
}

interface SamePersonProps extends FormProps {
  /** The people who may be a duplicate. */
  readonly duplicates: readonly Named[];
  /** The people who may be the original. */
  readonly originals: readonly Named[];
}

function SamePerson({ duplicates, originals, then }: SamePersonProps) {
  const { t } = useVisit();
  return (
    <Card id="person" title={t('people.join.person')} note={t('people.join.personHelp')}>
      <Form
        mutation="joinEntries"
        values={{ form: 'people' }}
        submit={t('people.join.submitPeople')}
        then={then}
        done={t('people.join.done')}
        look="plain"
      >
        <Input name="duplicateId" options={duplicates} blank="–" required />
        <Input name="originalId" label={t('people.join.personStays')} options={originals} blank="–" required />
      </Form>
    </Card>
  );
}

/**
 * Lists the duplicates that were joined to this member or its delegates, each with a button that separates it again.
 */
function Joined({ entries, then }: FormProps & { readonly entries: readonly Named[] }) {
  const { t, format } = useVisit();
  const separateButton = (duplicateId: string) => (
    <Form
      mutation="separateEntries"
      values={{ duplicateId }}
      submit={t('people.join.separate')}
      then={then}
      done={t('people.join.separated')}
      look="plain"
    />
  );

  return (
    <Card title={t('people.join.joined')} note={t('people.join.separateHelp')}>
      <Stack>
        <Facts of={Object.entries(format.namesById(entries)).map(([id, name]) => [name, separateButton(id)])} />
      </Stack>
    </Card>
  );
}
