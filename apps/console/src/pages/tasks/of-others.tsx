// What other officers have to do, since when, and whom to call.
import type { ResultOf } from 'gql.tada';
import { groupBy, orThrow } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { EmptyState, Table } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { keepsBooks, useVisit, type MemberVisit } from '../../visit';
import { listToDos } from '../../parts/tasks/to-do';
import { toDoFields } from '../../parts/tasks/to-do.query';

export const othersTaskFields = graphql(
  `
    fragment OthersTaskFields on ToDo {
      ...ToDoFields
      beganAt
      persons {
        id
        name
        phone
      }
    }
  `,
  [toDoFields],
);

/**
 * The tasks of other officers as rows. Tasks with the same title, page and people, such as waiting payments, are one row
 * with their number.
 */
export function listOthersTasks(visit: MemberVisit, tasks: readonly ResultOf<typeof othersTaskFields>[] | null) {
  // `listToDos` gives tasks their title and link.
  const rows = (tasks ?? []).flatMap((task) => listToDos(visit, [task]).map((toDo) => ({ ...task, ...toDo })));
  const groups = groupBy(rows, ({ title, href, persons }) => JSON.stringify([title, href, persons]));
  return [...groups.values()].map((group) => {
    const firstTask = orThrow(group[0], 'the first task of a group');
    // Given all tasks of a group, `listToDos` merges them into one entry whose title has their number.
    const [mergedToDo] = listToDos(visit, group);
    const row = { ...firstTask, ...mergedToDo };
    // Only people who keep the accounts can open the pages on which payments are entered and years are closed.
    const leadsToBooks = row.command === 'enterPayments' || row.command === 'closeYear';
    const mayOpen = !leadsToBooks || keepsBooks(visit);
    return { ...row, href: mayOpen ? row.href : undefined };
  });
}

type Row = ReturnType<typeof listOthersTasks>[number] & { readonly association?: string | undefined };

export function OthersTasks({ rows, title }: { readonly rows: readonly Row[]; readonly title?: string }) {
  const { t } = useVisit();
  const renderPersons = ({ persons }: Row) =>
    persons.map(({ name, phone }) => <div>{phone ? <a href={`tel:${phone}`}>{name}</a> : name}</div>);
  return (
    <Table
      name={t('tasks.ofOthers')}
      title={title}
      rows={rows}
      sort="since"
      sortable={['since']}
      columns={{
        task: {
          label: t('tasks.task'),
          value: 'title',
          href: (row) => row.href,
          note: (row) => joinWithCommas(row.as, row.association),
        },
        persons: { label: t('tasks.waitingFor'), cell: renderPersons },
        since: { label: t('tasks.since'), day: 'beganAt' },
      }}
      empty={<EmptyState icon="check" title={t('tasks.noneOfOthers')} />}
    />
  );
}
