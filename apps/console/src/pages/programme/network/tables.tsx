import { indexBy } from '@jointly/kernel';
import { Table } from '../../../components';
import { useMemberVisit } from '../../../visit';
import { memberCounts, roleNames, roles, type Compared, type Member, type Network, type Numbers } from './query';

const figures = [...memberCounts, 'groups', 'density'] as const;

/** The figures of both periods. They name no member. */
export function FiguresTable({ current, previous }: Compared) {
  const { t } = useMemberVisit();
  const column = (network: Network) => ({
    label: network.days,
    value: (figure: (typeof figures)[number]) =>
      figure === 'density' ? Math.round(100 * Number(network.density)) : network[figure],
  });
  return (
    <Table
      title={t('programme.network.inFigures')}
      rows={figures}
      columns={{
        name: { label: t('record.association.what'), value: (figure) => t(`programme.network.figures.${figure}`) },
        current: column(current),
        previous: previous.members > 0 && column(previous),
      }}
    />
  );
}

const mostActionNames = 3;

/** Says in words where a member's lines in the picture lead. */
function nameLatestActions(member: Member, { nodes, ties }: Network): string[] {
  const place = nodes.indexOf(member);
  const names = ties.flatMap(({ name, places }) => (places.includes(place) ? name : [])).toReversed();
  return names.length > mostActionNames ? [...names.slice(0, mostActionNames), '…'] : names;
}

interface MembersProps extends Compared {
  /** The members of either period. */
  readonly members: readonly Member[];
  readonly numbers: Numbers;
}

export function MembersTable({ current, previous, members, numbers }: MembersProps) {
  const { t, linkTo } = useMemberVisit();
  const now = indexBy(current.nodes, 'id');
  const before = indexBy(previous.nodes, 'id');
  const listRoles = (member: Member) => roleNames.filter((role) => now.has(member.id) && roles[role](member));
  const describe = (member: Member) => {
    if (!now.has(member.id)) return t('programme.network.left');
    const words = listRoles(member).map((role) => t(`programme.network.key.${role}`));
    return [...words, ...nameLatestActions(member, current)].join(' · ');
  };
  const filterBy = (role: keyof typeof roles) => ({
    label: t(`programme.network.roles.${role}`),
    keeps: (member: Member) => listRoles(member).includes(role),
  });
  const measure = (name: 'group' | 'actions' | 'partners') =>
    ({
      label: t(`programme.network.measures.${name}`),
      value: ({ id }: Member) => now.get(id)?.[name],
      place: 'brief',
    }) as const;
  return (
    <Table
      title={t('common.members')}
      note={t('programme.network.tableNote')}
      rows={members}
      hasSearch
      filters={{
        all: t('programme.network.all'),
        hub: filterBy('hub'),
        linking: filterBy('linking'),
        alone: filterBy('alone'),
      }}
      columns={{
        name: { label: t('common.member'), value: 'name', href: ({ id }) => linkTo('members', id), note: describe },
        number: { label: t('programme.network.number'), value: ({ id }) => numbers.get(id), place: 'key' },
        group: measure('group'),
        actions: measure('actions'),
        partners: measure('partners'),
        before: { label: t('programme.network.before'), value: ({ id }) => before.get(id)?.partners, place: 'brief' },
      }}
    />
  );
}
