import type { Column } from '../../components';
import type { MemberVisit } from '../../visit';

interface OfMember {
  readonly enterprise: { readonly id: string; readonly name: string | null } | null;
}

/** The name of a row's member, which leads to the member's page. */
export const memberColumn = ({ t, format, linkTo }: MemberVisit): Column<OfMember> => ({
  label: t('common.member'),
  value: ({ enterprise }) => format.name(enterprise),
  href: ({ enterprise }) => enterprise && linkTo('members', enterprise.id),
});
