import type { Column } from '../../components';
import { hasRole, type MemberVisit, type Visit } from '../../visit';
import type { Named } from '../pickers/parties';

interface OfMember {
  readonly enterprise: Named | null;
}

/** The name of a row's member. */
export const nameColumn = ({ t, format }: Visit): Column<{ readonly enterprise: Pick<Named, 'name'> | null }> => ({
  label: t('common.member'),
  value: ({ enterprise }) => format.name(enterprise),
});

/** The name of a row's member, which leads to the member's page. Only the association's officers have that page. */
export const memberColumn = (visit: MemberVisit): Column<OfMember> => ({
  ...nameColumn(visit),
  href: ({ enterprise }) => (enterprise && hasRole(visit) ? visit.linkTo('members', enterprise.id) : undefined),
});
