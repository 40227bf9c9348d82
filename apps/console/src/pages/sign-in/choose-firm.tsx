import { Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { hasRoleOrOffice, type MemberVisit } from '../../visit';
import { withHeader } from '../../parts/page-content';

/**
 * Returns a page that asks which firm the person wants to act for, or undefined if no choice is needed. It replaces the
 * requested page for a person without a role who can act for firms, but has no firm of their own and has chosen none.
 */
export function choiceOfFirm(visit: MemberVisit, path: string[]): PageContent | undefined {
  const { t, format, who, firm, linkAs } = visit;
  const { me } = who;
  if (firm || !me || hasRoleOrOffice(visit) || me.enterprises.length === 0) return undefined;
  return withHeader(
    { title: t('frame.chooseFirm'), isNarrow: true },
    <TaskCard>
      {me.enterprises.map(({ id, name }) => (
        <Task title={format.name(name)} href={linkAs(id, ...path)} />
      ))}
    </TaskCard>,
  );
}
