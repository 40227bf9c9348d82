// The tables of an annual statement, which the page and the printed sheet share.
import { days } from '@jointly/kernel';
import { lastMomentBefore, shift } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import { buildParts, type Line, type Part } from './statement-parts';
import type { Statement } from './statement.query';
import { nameOfYear } from '../../../parts/money/year-name';
import { isZero } from '../../../parts/money/amounts';
import { OfficersWord } from '../../../parts/results/officers-word';

/** The names of the year and of the one before. */
export function yearNames(visit: Visit, { year }: Statement): [string, string] {
  // A day early in the year before, which is enough to name that year.
  const startsAt = shift(year.startsAt, -days(364));
  return [nameOfYear(visit, year), nameOfYear(visit, { startsAt, endsAt: year.startsAt })];
}

/** Returns the moment that the balance sheet is for: the last moment of the year, or now if the year has not ended. */
export const balanceDay = ({ format }: Visit, { year }: Statement): string =>
  format.now < year.endsAt ? format.now : lastMomentBefore(year.endsAt);

interface PartProps {
  readonly part: Part;
  readonly omitsPreviousYear?: boolean;
  readonly statement: Statement;
}

const hasPreviousAmount = (rows: readonly Pick<Line, 'previous'>[]): boolean =>
  rows.some(({ previous }) => previous && !isZero(previous));

/**
 * Shows one part of a statement as a table. The previous year has a column unless the book was empty then. If the
 * previous year has only opening balances, its income and expenses are unknown, and are shown as a dash.
 */
function PartTable({ part, statement, omitsPreviousYear }: PartProps) {
  const visit = useVisit();
  const { title, lines, total, result } = part;
  const { income, expenses, assets, liabilities, funds, membersSaved } = statement;
  const wasKeptLastYear = hasPreviousAmount([...income.rows, ...expenses.rows, ...membersSaved]);
  const hasPreviousYear = wasKeptLastYear || hasPreviousAmount([...assets.rows, ...liabilities.rows, ...funds.rows]);
  const showsPreviousYear = hasPreviousYear && !omitsPreviousYear;
  const [name, previousName] = yearNames(visit, statement);
  // `isOfYear` marks an amount that arose during the year, such as an income, as opposed to a balance.
  const showLine = ({ label, amount, previous, isSubtotal, isOfYear = part.isOfYear }: Line) => {
    const isPreviousKnown = previous && (wasKeptLastYear || !isOfYear);
    return (
      <tr class={isSubtotal ? 'subtotal' : undefined}>
        <th scope="row">{label}</th>
        <td class="num">{visit.format.exact(amount)}</td>
        {showsPreviousYear && <td class="num">{isPreviousKnown ? visit.format.exact(previous) : '–'}</td>}
      </tr>
    );
  };
  const yearHeadings = showsPreviousYear ? [name, previousName] : [name];
  return (
    <table class="sums" aria-label={title}>
      <thead>
        <tr>
          <th scope="col">{title}</th>
          {yearHeadings.map((year) => (
            <th scope="col" class="num">
              {year}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{lines.map(showLine)}</tbody>
      <tfoot>{[total, result].map((line) => line && showLine(line))}</tfoot>
    </table>
  );
}

type Parts = ReturnType<typeof buildParts>;

/** Shows a table for each of these parts. The part about members' savings is left out if it has no lines. */
export function PartTables({
  of: statement,
  parts,
}: {
  readonly of: Statement;
  readonly parts: readonly (keyof Parts)[];
}) {
  const allParts = buildParts(useVisit(), statement);
  const hasSavings = allParts.saved.lines.length > 0;
  return parts
    .filter((name) => name !== 'saved' || hasSavings)
    .map((name) => (
      <>
        <PartTable part={allParts[name]} statement={statement} />
        {name === 'liabilities' && <BankBalances statement={statement} />}
        {name === 'saved' && <OfficersWord of={statement.savingBacking} />}
      </>
    ));
}

/** Divides the money in the bank by account, unless all of it is in the main one. */
function BankBalances({ statement }: { readonly statement: Statement }) {
  const { t } = useVisit();
  const { bankBalances } = statement;
  if (bankBalances.every(({ account }) => account === 'bank')) return null;
  const lines = bankBalances.map(({ name, amount }) => ({ label: name ?? t('money.banks.main'), amount }));
  return <PartTable part={{ title: t('money.banks.title'), lines }} statement={statement} omitsPreviousYear />;
}

/** The cash that was counted when the year was closed, beside the cash in the books. */
export function CashCount({ statement }: { readonly statement: Statement }) {
  const { t, format } = useVisit();
  const cashCount = statement.closing && statement.cashCount;
  if (!cashCount) return null;
  const lines = [
    { label: t('year.countedOn', { day: format.dayAndYear(cashCount.countedAt) }), amount: cashCount.counted },
    { label: t('change.field.cashInBooks'), amount: cashCount.inBooks },
  ];
  const total = { label: t('change.field.cashDifference'), amount: cashCount.difference };
  return (
    <>
      <PartTable part={{ title: t('year.parts.cashCount'), lines, total }} statement={statement} />
      {cashCount.note && <p>{cashCount.note}</p>}
    </>
  );
}

/** Describes the period of the statement, and says whether its year is open, closed or reopened. */
export function stateInWords(visit: Visit, statement: Statement, isClosed: boolean): string {
  const { t, format } = visit;
  const { year, closing } = statement;
  const period = { from: format.dayAndYear(year.startsAt), until: format.dayAndYear(balanceDay(visit, statement)) };
  if (!closing) return t(isClosed ? 'year.state.closedWithLater' : 'year.state.open', period);
  const { number, closedAt, reopenedAt } = closing;
  const closedText = t('year.state.closed', { ...period, number, day: format.dayAndYear(closedAt) });
  return reopenedAt ? `${closedText} ${t('year.state.reopened', { day: format.dayAndYear(reopenedAt) })}` : closedText;
}
