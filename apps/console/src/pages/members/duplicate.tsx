// Joins a member or a contact person that was entered twice to the entry that stays, and takes that back.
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

const ownDocument = graphql(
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

const othersDocument = graphql(
  `
    query Originals($search: String) {
      enterprises(first: 20, orderBy: NAME, search: $search) {
        nodes {
          ...EntryFields
        }
      }
    }
  `,
  [entryFields],
);

type Entry = ResultOf<typeof entryFields>;

/** The member's page, to which each form leads back. */
interface Then {
  readonly then: string;
}

export async function duplicate(visit: MemberVisit): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  const asked = address.searchParams.get('member') ?? '';
  if (!/^enterprise_[\w-]{1,64}$/.test(asked)) return undefined;
  const { enterprise } = await visit.query(ownDocument, { id: asked });
  if (!enterprise) return undefined;
  const { id, name, duplicates, delegates } = enterprise;
  const search = address.searchParams.get('q')?.trim() ?? name?.split(' ')[0] ?? '';
  const found = (await visit.query(othersDocument, { search })).enterprises?.nodes ?? [];
  const others = found.filter((other) => other.id !== id);
  const ownPeople = listPeople(visit, [enterprise]);
  const people = listPeople(visit, [enterprise, ...others]);
  const joined = [...duplicates, ...delegates.flatMap(({ person }) => person?.duplicates ?? [])];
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
        own={toOption(visit, enterprise)}
        others={others.map((other) => toOption(visit, other))}
      />
      {ownPeople.length > 0 && people.length > 1 && <SamePerson then={then} own={ownPeople} all={people} />}
      {joined.length > 0 && <Joined then={then} entries={joined.map((one) => ({ name: null, ...one }))} />}
    </>,
  );
}

/** The two entries often have one name, so each option says more. */
const toOption = (visit: MemberVisit, entry: Entry): Named => ({
  id: entry.id,
  name: joinWithCommas(
    entry.name,
    entry.memberNumber,
    entry.village,
    ...currentMandates(visit, entry).map(({ person }) => person?.name),
  ),
});

const listPeople = (visit: MemberVisit, entries: readonly Entry[]): Named[] =>
  entries.flatMap((entry) =>
    currentMandates(visit, entry).flatMap(({ person }) =>
      person ? [{ id: person.id, name: joinWithCommas(person.name, person.phone, entry.name) }] : [],
    ),
  );

interface SameMemberProps extends Then {
  readonly own: Named;
  readonly others: readonly Named[];
  /** The entry that was chosen before the duplicate's account was emptied. */
  readonly originalId: string | undefined;
}

function SameMember({ own, others, originalId, then }: SameMemberProps) {
  const { t } = useMemberVisit();
  return (
    <Card title={t('people.join.member')} note={t('people.join.memberHelp', { name: own.name ?? '' })}>
      {others.length === 0 ? (
        <p>{t('people.join.noOther')}</p>
      ) : (
        <Form
          mutation="joinEntries"
          values={{ duplicateId: own.id }}
          submit={t('people.join.submitMembers')}
          then={then}
          done={t('people.join.done')}
        >
          <Input name="originalId" options={others} value={originalId} blank="–" required />
        </Form>
      )}
    </Card>
  );
}

function SamePerson({ own, all, then }: Then & { readonly own: readonly Named[]; readonly all: readonly Named[] }) {
  const { t } = useVisit();
  return (
    <Card title={t('people.join.person')} note={t('people.join.personHelp')}>
      <Form
        mutation="joinEntries"
        values={{ form: 'people' }}
        submit={t('people.join.submitPeople')}
        then={then}
        done={t('people.join.done')}
        look="plain"
      >
        <Input name="duplicateId" options={own} blank="–" required />
        <Input name="originalId" label={t('people.join.personStays')} options={all} blank="–" required />
      </Form>
    </Card>
  );
}

function Joined({ entries, then }: Then & { readonly entries: readonly Named[] }) {
  const { t, format } = useVisit();
  const separate = (duplicateId: string) => (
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
        <Facts of={Object.entries(format.namesById(entries)).map(([id, name]) => [name, separate(id)])} />
      </Stack>
    </Card>
  );
}
