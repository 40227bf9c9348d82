// Prints closed statements beside their recomputation, line by line.
import { capitalize, compact } from 'es-toolkit';
import {
  isAgreeing,
  listStatementDays,
  type ComparedLine,
  type RecomputedStatement,
  type Verdict,
} from '@jointly/audit';
import { formatMoney, money, platform } from '@jointly/kernel';

const labels = {
  TOTAL: 'total',
  SURPLUS: 'surplus of the year',
  MEMBERS_SAVED: 'Members saved',
  GAIN_OR_LOSS: 'The association’s gain or loss',
  UNCOUNTED: 'Taken in, but no saving',
  SAVED: 'Saved',
  SOFT_SAVED: 'Saved against estimated prices',
  REDUCED_BY_MEDIATORS: 'Taken off bills by mediators',
  CASH_IN_BOOKS: 'Cash in the books at the count',
};

function formatLabel({ part, name, group, categoryAccount, actionId }: ComparedLine): string {
  const subject = name === 'ACCOUNTS' ? (categoryAccount ?? group) : labels[name];
  return compact([part !== 'notes' && capitalize(part), subject, actionId]).join(', ');
}

function formatTable({ lines, currency }: RecomputedStatement): string[] {
  const hasPrevious = lines.some((line) => line.previousSigned || line.previousRecomputed);
  const columns = compact([
    lines.some(({ given }) => given) && (['As given', 'given'] as const),
    ['Signed', 'signed'] as const,
    ['Recomputed', 'recomputed'] as const,
    hasPrevious && (['Year before', 'previousSigned'] as const),
    hasPrevious && (['Recomputed', 'previousRecomputed'] as const),
  ]);
  const labelWidth = Math.max(...lines.map((line) => formatLabel(line).length));
  const formatRow = (label: string, cells: string[]) =>
    `  ${label.padEnd(labelWidth)} ${cells.map((cell) => cell.padStart(13)).join(' ')}`;
  const rows = lines.map((line) => {
    const amounts = columns.map(([, field]) => formatMoney(money(line[field], currency)));
    return `${formatRow(formatLabel(line), amounts)}  ${isAgreeing(line) ? 'agrees' : 'DIFFERS'}`;
  });
  const titles = columns.map(([title]) => title);
  return [formatRow(currency, titles), ...rows];
}

function* statementInWords(statement: RecomputedStatement, hasHiddenEvents: boolean): Generator<string> {
  const { book, number, reopenedAt, agrees, givenEventCount } = statement;
  const { from, until, day } = listStatementDays(statement);
  yield `Statement no. ${number} for ${from} to ${until} (book: ${book}), closed on ${day}:`;
  if (reopenedAt) yield '  The year was reopened since, so this statement no longer applies.';
  yield* formatTable(statement);
  yield agrees
    ? '  Every line of the signed statement follows from the events.'
    : '  The signed statement does NOT follow from the events.';
  yield '  Compare the column “Signed” with your paper.';
  if (hasHiddenEvents)
    yield '  The server stated what hidden events add, such as opening balances, and how they split a party’s balance into debts and credit. Compare “As given”, if shown, with last year’s statement.';
  if (hasHiddenEvents) yield '  The year before has only its closing balances, unless your permit covers it too.';
  if (givenEventCount > 0)
    yield `  The server also stated the effect on savings of late events that follow hidden ones: ${givenEventCount}.`;
}

export function statementsInWords({ statements, associations }: Verdict): string[] {
  const hasHiddenEvents = associations.some(({ association, hidden }) => association !== platform && hidden > 0);
  if (statements) return statements.flatMap((statement) => [...statementInWords(statement, hasHiddenEvents)]);
  if (!hasHiddenEvents) return [];
  return [
    'No closed statement was recomputed, and a signed one may have other figures. For that, export after the closing, with a permit that covers the whole year, all joint actions and late entries.',
  ];
}
