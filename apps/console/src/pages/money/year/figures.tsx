// The figures of a statement, as the page and the paper show them.
import { days } from '@jointly/kernel';
import { lastMomentBefore, shift } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import { buildParts, type Line, type Part } from './statement-parts';
import type { Statement } from './statement.query';
import { nameOfYear } from '../../../parts/money/year-name';
import { isZero } from '../../../parts/money/amounts';

/** The names of the year and of the one before. */
export function yearNames(visit: Visit, { year }: Statement): [string, string] {
  // A day early in the year before, which is enough to name that year.
  const startsAt = shift(year.startsAt, -days(364));
  return [nameOfYear(visit, year), nameOfYear(visit, { startsAt, endsAt: year.startsAt })];
}

/** A moment of the day of the balance sheet: the last of the year, or today while it runs. */
export const balanceDay = ({ format }: Visit, { year }: Statement): string =>
  format.now < year.endsAt ? format.now : lastMomentBefore(year.endsAt);

interface PartProps {
  readonly part: Part;
  readonly statement: Statement;
}

const hasPreviousAmount = (rows: readonly Pick<Line, 'previous'>[]): boolean =>
  rows.some(({ previous }) => previous && !isZero(previous));

/**
 * One part of a statement as a table. The year before has a column unless the book was empty then. If it only has the
 * opening balances, its income and expenses are unknown, and not zero.
 */
function PartTable({ part, statement }: PartProps) {
  const visit = useVisit();
  const { title, lines, total, result } = part;
  const { income, expenses, assets, liabilities, funds, membersSaved } = statement;
  const wasKeptLastYear = hasPreviousAmount([...income.rows, ...expenses.rows, ...membersSaved]);
  const hasPrevious = wasKeptLastYear || hasPreviousAmount([...assets.rows, ...liabilities.rows, ...funds.rows]);
  const [name, previousName] = yearNames(visit, statement);
  const showLine = ({ label, amount, previous, isSubtotal, isOfYear = part.isOfYear }: Line) => {
    const isPreviousKnown = previous && (wasKeptLastYear || !isOfYear);
    return (
      <tr class={isSubtotal ? 'subtotal' : undefined}>
        <th scope="row">{label}</th>
        <td class="num">{visit.format.exact(amount)}</td>
        {hasPrevious && <td class="num">{isPreviousKnown ? visit.format.exact(previous) : '–'}</td>}
      </tr>
    );
  };
  const yearHeadings = hasPrevious ? [name, previousName] : [name];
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

/** The tables of these parts. What members saved is left out if there is nothing. */
export function PartTables({
  of: statement,
  parts,
}: {
  readonly of: Statement;
  readonly parts: readonly (keyof Parts)[];
}) {
  const allParts = buildParts(useVisit(), statement);
  return parts.map(
    (name) =>
      (name !== 'saved' || allParts.saved.lines.length > 0) && (
        <PartTable part={allParts[name]} statement={statement} />
      ),
  );
}

/** The cash that was counted when the year was closed, beside the cash in the books. */
export function CashCount({ statement }: { readonly statement: Statement }) {
  const { t, format } = useVisit();
  const count = statement.closing && statement.cashCount;
  if (!count) return null;
  const lines = [
    { label: t('year.countedOn', { day: format.dayAndYear(count.countedAt) }), amount: count.counted },
    { label: t('change.field.cashInBooks'), amount: count.inBooks },
  ];
  const total = { label: t('change.field.cashDifference'), amount: count.difference };
  return (
    <>
      <PartTable part={{ title: t('year.parts.cashCount'), lines, total }} statement={statement} />
      {count.note && <p>{count.note}</p>}
    </>
  );
}

/** The period, and whether the figures can still change. */
export function stateInWords(visit: Visit, statement: Statement, isClosed: boolean): string {
  const { t, format } = visit;
  const { year, closing } = statement;
  const period = { from: format.dayAndYear(year.startsAt), until: format.dayAndYear(balanceDay(visit, statement)) };
  if (!closing) return t(isClosed ? 'year.state.closedWithLater' : 'year.state.open', period);
  const { number, closedAt, reopenedAt } = closing;
  const closed = t('year.state.closed', { ...period, number, day: format.dayAndYear(closedAt) });
  return reopenedAt ? `${closed} ${t('year.state.reopened', { day: format.dayAndYear(reopenedAt) })}` : closed;
}
