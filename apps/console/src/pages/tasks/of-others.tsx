// What other officers have to do, since when, and whom to call.
import type { ResultOf } from 'gql.tada';
import { groupBy } from '@jointly/kernel';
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
export function listOthersTasks(visit: MemberVisit, all: readonly ResultOf<typeof othersTaskFields>[] | null) {
  const rows = (all ?? []).flatMap((task) => listToDos(visit, [task]).map((toDo) => ({ ...task, ...toDo })));
  const groups = groupBy(rows, ({ title, href, persons }) => JSON.stringify([title, href, persons]));
  return [...groups.values()].map((group) => {
    const one = { ...group[0]!, ...listToDos(visit, group)[0] };
    // Only people who keep the accounts can open the pages on which payments are entered and years are closed.
    const isInBooks = one.command === 'enterPayments' || one.command === 'closeYear';
    return { ...one, href: !isInBooks || keepsBooks(visit) ? one.href : undefined };
  });
}

type Row = ReturnType<typeof listOthersTasks>[number] & { readonly association?: string | undefined };

export function OthersTasks({ all, title }: { readonly all: readonly Row[]; readonly title?: string }) {
  const { t } = useVisit();
  const whom = ({ persons }: Row) =>
    persons.map(({ name, phone }) => <div>{phone ? <a href={`tel:${phone}`}>{name}</a> : name}</div>);
  return (
    <Table
      name={t('tasks.ofOthers')}
      title={title}
      rows={all}
      sort="since"
      sortable={['since']}
      columns={{
        task: {
          label: t('tasks.task'),
          value: 'title',
          href: (one) => one.href,
          note: (one) => joinWithCommas(one.as, one.association),
        },
        persons: { label: t('tasks.waitingFor'), cell: whom },
        since: { label: t('tasks.since'), day: 'beganAt' },
      }}
      empty={<EmptyState icon="check" title={t('tasks.noneOfOthers')} />}
    />
  );
}
