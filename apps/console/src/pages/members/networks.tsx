// The networks of members that act through an elected leader.
import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { Card, EmptyState, Form, Input, MenuLink, Table } from '../../components';
import type { PageContent } from '../../frame';
import { isCoordinator, type MemberVisit } from '../../visit';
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

/** Whether the network has elected a leader whose term has not ended. ISO times can be compared as texts. */
export const hasLeader = ({ format }: MemberVisit, { leadershipEndsAt }: Network): boolean =>
  (leadershipEndsAt ?? '') > format.now;

export function describeLeadership(visit: MemberVisit, network: Network): string {
  const { t, format } = visit;
  const { leader, leadershipEndsAt } = network;
  if (!leadershipEndsAt || !hasLeader(visit, network)) return t('people.networks.noLeader');
  return t('people.networks.leader', { name: format.name(leader), day: format.lastDay(leadershipEndsAt) });
}

export async function networks(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo } = visit;
  const allNetworks = await loadNetworks(visit);
  const title = t('people.networks.title');
  return membersPage(
    visit,
    { title, note: t('people.networks.help') },
    <>
      <Table
        name={title}
        rows={allNetworks}
        columns={{
          name: {
            label: t('common.name'),
            value: 'name',
            href: (network) => linkTo('members', network.id),
            note: ({ parent }) => parent && t('people.networks.parent', { name: parent.name }),
          },
          leader: {
            label: t('change.field.leader_personId'),
            value: (network) => describeLeadership(visit, network),
            place: 'full',
          },
          members: { label: t('common.members'), value: 'members', place: 'key' },
        }}
        menu={
          isCoordinator(visit) && (({ id }: Network) => <MenuLink href={linkTo('edit', id)} label={t('mend.edit')} />)
        }
        empty={<EmptyState icon="people" title={t('people.networks.empty')} />}
      />
      {isCoordinator(visit) && (
        <Card title={t('people.networks.new')}>
          <Form mutation="formNetwork" submit={t('people.networks.add')}>
            <Input name="name" size={32} />
            {allNetworks.length > 0 && <Input name="parentId" options={allNetworks} blank="–" />}
          </Form>
        </Card>
      )}
    </>,
  );
}
