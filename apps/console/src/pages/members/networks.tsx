// The networks of members that act through an elected leader.
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Card, EmptyState, Form, Input, Table } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, type MemberVisit } from '../../visit';
import { EditLink } from '../../parts/texts/editable';
import { membersPage } from './header';

const document = graphql(`
  query Networks($after: String) {
    networks(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        name
        members
        leadershipEndsAt
        leader {
          id
          name
        }
        parent {
          id
          name
        }
      }
    }
  }
`);

export const loadNetworks = ({ query }: MemberVisit) =>
  loadAll(async (after) => (await query(document, { after })).networks);

export type Network = Awaited<ReturnType<typeof loadNetworks>>[number];

export const hasLeader = ({ format }: MemberVisit, { leadershipEndsAt }: Network): boolean =>
  (leadershipEndsAt ?? '') > format.now;

export const describeLeadership = (visit: MemberVisit, one: Network): string =>
  hasLeader(visit, one)
    ? visit.t('people.networks.leader', {
        name: visit.format.name(one.leader),
        day: visit.format.lastDay(one.leadershipEndsAt!),
      })
    : visit.t('people.networks.noLeader');

export async function networks(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const all = await loadNetworks(visit);
  const title = t('people.networks.title');
  return membersPage(
    visit,
    { title, note: t('people.networks.help') },
    <>
      <Table
        name={title}
        rows={all}
        columns={{
          name: {
            label: t('common.name'),
            value: 'name',
            href: (one) => linkTo('members', one.id),
            note: ({ parent }) => parent && t('people.networks.parent', { name: parent.name }),
          },
          leader: {
            label: t('change.field.leader_personId'),
            value: (one) => describeLeadership(visit, one),
            place: 'full',
          },
          members: { label: t('common.members'), value: 'members', place: 'key' },
          edit: isCoordinator(visit) && { label: t('mend.edit'), cell: ({ id }) => <EditLink id={id} />, place: 'end' },
        }}
        empty={<EmptyState icon="people" title={t('people.networks.empty')} />}
      />
      {isCoordinator(visit) && (
        <Card title={t('people.networks.new')}>
          <Form mutation="formNetwork" submit={t('people.networks.add')}>
            <Input name="name" size={32} />
            {all.length > 0 && <Input name="parentId" options={all} blank="–" />}
          </Form>
        </Card>
      )}
    </>,
  );
}
