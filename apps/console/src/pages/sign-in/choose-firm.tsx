import { Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';
import { withHeader } from '../../parts/page-content';

/** Stands in place of every page for a leader who has no firm of their own, until they choose whom they act for. */
export function choiceOfFirm(
  { t, format, who: { me }, firm, linkAs }: MemberVisit,
  path: string[],
): PageContent | undefined {
  if (firm || !me || me.roles.length > 0 || me.enterprises.length === 0) return undefined;
  return withHeader(
    { title: t('frame.chooseFirm'), isNarrow: true },
    <TaskCard>
      {me.enterprises.map(({ id, name }) => (
        <Task title={format.name(name)} href={linkAs(id, ...path)} />
      ))}
    </TaskCard>,
  );
}
