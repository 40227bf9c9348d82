// The figures of a statement, as the page and the paper show them.
import { Facts } from '../../../components';
import { lastMomentBefore, shift } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import type { Line, Part, Statement } from './statement.query';
import { nameOfYear } from './years';
import { isZero } from '../../../parts/money/amounts';

/** The names of the year and of the one before. */
export function yearNames(visit: Visit, { year }: Statement): [string, string] {
  // A day early in the year before, which is enough to name that year.
  const startsAt = shift(year.startsAt, -364 * 86_400_000);
  return [nameOfYear(visit, year), nameOfYear(visit, { startsAt, endsAt: year.startsAt })];
}

/** The day of the balance sheet: the last of the year, or today while it runs. */
export const balanceDay = ({ format }: Visit, { year }: Statement): string =>
  format.dayAndYear(format.now < year.endsAt ? format.now : lastMomentBefore(year.endsAt));

interface PartProps {
  readonly part: Part;
  readonly statement: Statement;
  /** Below the total, such as the surplus. */
  readonly result?: Line;
}

/** One part of a statement as a table. The year before has a column unless the book was empty then. */
export function PartTable({ part: { title, lines, total }, statement, result }: PartProps) {
  const visit = useVisit();
  const { income, expenses, assets, liabilities, funds, membersSaved } = statement;
  const hasPrevious = [income, expenses, assets, liabilities, funds, { rows: membersSaved }].some(({ rows }) =>
    rows.some(({ previous }) => !isZero(previous)),
  );
  const [name, previousName] = yearNames(visit, statement);
  const row = ({ label, amount, previous }: Line) => (
    <tr>
      <th scope="row">{label}</th>
      <td class="num">{visit.format.exact(amount)}</td>
      {hasPrevious && <td class="num">{visit.format.exact(previous)}</td>}
    </tr>
  );
  return (
    <table class="sums" aria-label={title}>
      <thead>
        <tr>
          <th scope="col">{title}</th>
          {[name, ...(hasPrevious ? [previousName] : [])].map((year) => (
            <th scope="col" class="num">
              {year}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{lines.map(row)}</tbody>
      <tfoot>{[total, result].map((line) => line && row(line))}</tfoot>
    </table>
  );
}

export function CashCount({ count }: { readonly count: NonNullable<Statement['cashCount']> }) {
  const { t, format } = useVisit();
  return (
    <Facts
      of={[
        [t('year.countedOn', { day: format.dayAndYear(count.countedAt) }), format.exact(count.counted)],
        [t('change.field.cashInBooks'), format.exact(count.inBooks)],
        [t('change.field.cashDifference'), format.exact(count.difference)],
        [t('change.field.note'), count.note],
      ]}
    />
  );
}

/** The period, and whether the figures can still change. */
export function stateInWords(visit: Visit, statement: Statement, isClosed: boolean): string {
  const { t, format } = visit;
  const { year, closing } = statement;
  const period = { from: format.dayAndYear(year.startsAt), until: balanceDay(visit, statement) };
  if (!closing) return t(isClosed ? 'year.state.closedWithLater' : 'year.state.open', period);
  const { number, closedAt, reopenedAt } = closing;
  const closed = t('year.state.closed', { ...period, number, day: format.dayAndYear(closedAt) });
  return reopenedAt ? `${closed} ${t('year.state.reopened', { day: format.dayAndYear(reopenedAt) })}` : closed;
}
