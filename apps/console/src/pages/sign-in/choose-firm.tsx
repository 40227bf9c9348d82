import { Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { hasRoleOrOffice, type MemberVisit } from '../../visit';
import { withHeader } from '../../parts/page-content';

/** Stands in place of every page for a leader who has no firm of their own, until they choose whom they act for. */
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
