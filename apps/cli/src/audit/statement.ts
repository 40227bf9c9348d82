// Prints closed statements beside their recomputation, line by line.
import { compact } from 'es-toolkit';
import {
  isAgreeing,
  listStatementDays,
  type ComparedLine,
  type RecomputedStatement,
  type StatementTitles,
  type Verdict,
} from '@jointly/audit';
import { formatMoney, money, platform } from '@jointly/kernel';
import { nameStatementRow, translatorFor } from '@jointly/languages';
import { backingInWords } from './period';

function nameLine(line: ComparedLine, statement: RecomputedStatement, titles: StatementTitles): string {
  const t = translatorFor('en');
  const { part, name, group = '', categoryAccount = null } = line;
  const row = { group, categoryAccount, ...titles.find(statement, line) };
  const subject = name === 'ACCOUNTS' ? nameStatementRow(t, part, row) : t(`recompute.line.${name}`);
  return part === 'notes' ? subject : `${t(`recompute.part.${part}`)}, ${subject}`;
}

function formatTable(statement: RecomputedStatement, statementTitles: StatementTitles): string[] {
  const { lines, currency } = statement;
  const formatLabel = (line: ComparedLine) => nameLine(line, statement, statementTitles);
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

function* statementInWords(
  statement: RecomputedStatement,
  titles: StatementTitles,
  hasHiddenEvents: boolean,
): Generator<string> {
  const { book, number, reopenedAt, agrees, givenEventCount } = statement;
  const { from, until, day } = listStatementDays(statement);
  yield `Statement no. ${number} for ${from} to ${until} (book: ${book}), closed on ${day}:`;
  if (reopenedAt) yield '  The year was reopened since, so this statement no longer applies.';
  yield* formatTable(statement, titles);
  yield agrees
    ? '  Every line of the signed statement follows from the events.'
    : '  The signed statement does NOT follow from the events.';
  yield '  Compare the column “Signed” with your paper.';
  if (hasHiddenEvents)
    yield '  The server stated what hidden events add, such as opening balances, and how they split a party’s balance into debts and credit. Compare “As given”, if shown, with last year’s statement.';
  if (hasHiddenEvents) yield '  The year before has only its closing balances, unless your permit covers it too.';
  if (givenEventCount > 0)
    yield `  For ${givenEventCount} of the entries made after the year’s end, the effect on savings was taken from the server, since it depends on entries outside your permit.`;
  yield* backingInWords(statement);
}

export function statementsInWords({ statements, associations }: Verdict, titles: StatementTitles): string[] {
  const hasHiddenEvents = associations.some(({ association, hidden }) => association !== platform && hidden > 0);
  if (statements) return statements.flatMap((statement) => [...statementInWords(statement, titles, hasHiddenEvents)]);
  if (!hasHiddenEvents) return [];
  return [
    'No closed statement was recomputed, and a signed one may have other figures. For that, export after the closing, with a permit that covers the whole year, all joint actions and late entries.',
  ];
}
