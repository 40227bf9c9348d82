// The form that sets the account numbers for the journal. Each group of accounts, such as the bank, has one number.
import { groupName } from '@jointly/languages';
import { graphql } from '../../../api/graphql';
import { Card, Form, Hidden, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import { useVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { withHeader } from '../../../parts/page-content';

const document = graphql(`
  query AccountNumbers($book: ID!) {
    accountNumbers(book: $book) {
      group
      number
    }
  }
`);

/** The part of the annual statement in which a group of accounts stands. */
function classifyGroup(group: string) {
  if (/^(INCOME_|USE$|ACTION_(FEES|INCOME))/.test(group)) return 'income';
  if (/^(EXPENSE_|ACTION_COSTS|LOSSES)/.test(group)) return 'expenses';
  return 'balance';
}

interface NumberRowProps {
  readonly group: string;
  readonly number: string;
  /** The row's index among all rows of the form. */
  readonly index: number;
}

function NumberRow({ group, number, index }: NumberRowProps) {
  const { t } = useVisit();
  const name = groupName(t, group);
  return (
    <tr>
      <th scope="row">{name}</th>
      <td class="num">
        <Hidden values={{ [`numbers.${index}.group`]: group }} />
        <Input name={`numbers.${index}.number`} label={name} isLabelHidden value={number} size={8} required />
      </td>
    </tr>
  );
}

export async function accountNumbers(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t } = visit;
  const numbers = (await visit.query(document, { book: book.id })).accountNumbers ?? [];
  const journalLink = book.linkTo('journal');
  const listRows = (part: string) =>
    numbers.map(
      ({ group, number }, index) =>
        classifyGroup(group) === part && <NumberRow group={group} number={number} index={index} />,
    );
  return withHeader(
    {
      back: [journalLink, t('year.journal.title')],
      title: t('year.numbers.title'),
      note: t('year.numbers.help'),
      isNarrow: true,
    },
    <Form
      mutation="setAccountNumbers"
      submit={t('year.numbers.submit')}
      values={{ book: book.consortium }}
      cancel={journalLink}
      done={t('year.numbers.done')}
    >
      {(['balance', 'income', 'expenses'] as const).map((part) => (
        <Card title={t(`year.parts.${part}`)}>
          <table aria-label={t(`year.parts.${part}`)}>
            <tbody>{listRows(part)}</tbody>
          </table>
        </Card>
      ))}
    </Form>,
  );
}
