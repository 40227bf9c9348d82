// The numbers under which the journal lists accounts.
import { graphql } from '../../../api/graphql';
import { Card, Form, Hidden, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { groupName } from '../../../parts/money/group-name';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query AccountNumbers($book: ID!) {
    accountNumbers(book: $book) {
      group
      number
    }
  }
`);

const classifyGroup = (group: string) =>
  /^(INCOME_|USE$|ACTION_(FEES|INCOME))/.test(group)
    ? 'income'
    : /^(EXPENSE_|ACTION_COSTS|LOSSES)/.test(group)
      ? 'expenses'
      : 'balance';

export async function accountNumbers(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t } = visit;
  const all = (await visit.query(document, { book: book.id })).accountNumbers ?? [];
  const journal = book.linkTo('journal');
  const rowsOf = (part: string) =>
    all.map(
      ({ group, number }, index) =>
        classifyGroup(group) === part && (
          <tr>
            <th scope="row">{groupName(t, group)}</th>
            <td class="num">
              <Hidden values={{ [`numbers.${index}.group`]: group }} />
              <Input
                name={`numbers.${index}.number`}
                label={groupName(t, group)}
                isLabelHidden
                value={number}
                size={8}
                required
              />
            </td>
          </tr>
        ),
    );
  return withHeader(
    {
      back: [journal, t('year.journal.title')],
      title: t('year.numbers.title'),
      note: t('year.numbers.help'),
      isNarrow: true,
    },
    <Form
      mutation="setAccountNumbers"
      submit={t('year.numbers.submit')}
      values={{ book: book.consortium }}
      cancel={journal}
      done={t('year.numbers.done')}
    >
      {(['balance', 'income', 'expenses'] as const).map((part) => (
        <Card title={t(`year.parts.${part}`)}>
          <table aria-label={t(`year.parts.${part}`)}>
            <tbody>{rowsOf(part)}</tbody>
          </table>
        </Card>
      ))}
    </Form>,
  );
}
