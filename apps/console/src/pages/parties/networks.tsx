import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import { joinWithCommas } from '../../texts/join-with-commas';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query Networks($after: String) {
    networks(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        name
        members
        leadershipEndsAt
        leader {
          name
        }
        parent {
          name
        }
        enterprises {
          id
          name
        }
      }
    }
  }
`);

/** The networks of members that act through a leader: who leads each, and who belongs to it. */
export async function networks(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo } = visit;
  const all = await allOf(async (after) => (await visit.query(document, { after })).networks);
  return {
    title: t('people.networks.title'),
    body: (
      <>
        <PageHeader
          back={[linkTo(), t('frame.tabs.home')]}
          title={all.length === 0 ? t('people.networks.empty') : t('people.networks.title')}
        />
        {all.map(({ name, members, leader, leadershipEndsAt, parent, enterprises }) => (
          <section>
            <h2>{name}</h2>
            <p>
              {leadershipEndsAt && leadershipEndsAt > format.now
                ? t('people.networks.leader', {
                    name: leader?.name ?? t('common.erasedName'),
                    day: format.lastDay(leadershipEndsAt),
                  })
                : t('people.networks.noLeader')}
            </p>
            <p class="small">
              {joinWithCommas(
                t('people.members.count', { count: members }),
                parent && t('people.networks.parent', { name: parent.name }),
              )}
            </p>
            <ul class="rows">
              {enterprises.map((one) => (
                <li>
                  <a href={linkTo('members', one.id)}>{one.name ?? t('common.erasedName')}</a>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </>
    ),
  };
}
