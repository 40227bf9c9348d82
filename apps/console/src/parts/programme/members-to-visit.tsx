// The members of a cluster that have stopped taking part, or never did.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Card, Table, Task, TaskCard } from '../../components';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit, type Visit } from '../../visit';

export const inactivityFields = graphql(`
  fragment InactivityFields on ClusterInactivity {
    neverTookPart
    stopped
    members {
      lastActiveAt
      lastVisitedAt
      enterprise {
        id
        name
        village
      }
    }
  }
`);

interface Props {
  readonly of: ResultOf<typeof inactivityFields>;
}

const maxStopped = 5;
const maxShownMembers = 8;

const listMembers = ({ members }: Props['of']) =>
  members.flatMap(({ enterprise, ...times }) => (enterprise ? { ...enterprise, ...times } : []));

function describeLastTime({ t, format }: Visit, at: string | null): string {
  if (!at) return t('agent.visit.never');
  return t('agent.visit.last', { month: format.month(at), year: format.field(at).slice(0, 4) });
}

const describeLastVisit = ({ t, format }: Visit, at: string | null) =>
  at && t('agent.visit.visited', { day: format.day(at) });

const describeCounts = ({ t }: Visit, { stopped, neverTookPart }: Props['of']) =>
  joinWithDots(
    stopped > 0 && t('agent.visit.stoppedCount', { count: stopped }),
    neverTookPart > 0 && t('agent.visit.neverCount', { count: neverTookPart }),
  );

/** The first few members of both sorts. `href` leads to all. Without the right to names, there are only counts. */
export function FirstToVisit({ of: inactivity, href }: Props & { readonly href: string }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const members = listMembers(inactivity);
  const card = { title: t('agent.visit.title'), note: describeCounts(visit, inactivity) };
  if (members.length === 0)
    return (
      <Card {...card}>
        <p>{t(card.note ? 'agent.visit.noNames' : 'agent.visit.nobody')}</p>
      </Card>
    );
  const roomForStopped = Math.max(maxStopped, maxShownMembers - inactivity.neverTookPart);
  const shownMembers = members.filter(({ lastActiveAt }, index) => !lastActiveAt || index < roomForStopped);
  const link = members.length > maxShownMembers && <a href={href}>{t('agent.visit.all', { count: members.length })}</a>;
  return (
    <TaskCard {...card} footer={link}>
      {shownMembers.slice(0, maxShownMembers).map((member) => (
        <Task
          title={format.name(member)}
          href={linkTo('members', member.id)}
          note={joinWithDots(
            describeLastTime(visit, member.lastActiveAt),
            describeLastVisit(visit, member.lastVisitedAt),
            member.village,
          )}
        />
      ))}
    </TaskCard>
  );
}

export function AllToVisit({ of: inactivity }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  if (inactivity.members.length === 0) return null;
  return (
    <Table
      id="visit"
      title={t('agent.visit.title')}
      rows={listMembers(inactivity)}
      columns={{
        name: {
          label: t('common.name'),
          value: (member) => format.name(member),
          note: ({ village }) => village,
          href: ({ id }) => linkTo('members', id),
        },
        last: {
          label: t('home.participation'),
          day: 'lastActiveAt',
          cell: ({ lastActiveAt }) => describeLastTime(visit, lastActiveAt),
          note: ({ lastVisitedAt }) => describeLastVisit(visit, lastVisitedAt),
          isSelfExplanatory: true,
        },
      }}
    />
  );
}
