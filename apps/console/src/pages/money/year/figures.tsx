// The figures of a statement, as the page and the paper show them.
import { lastMomentBefore, shift } from '../../../texts/moments';
import { useVisit, type Visit } from '../../../visit';
import { buildParts, type Line, type Part, type Statement } from './statement.query';
import { nameOfYear } from '../../../parts/money/year-name';
import { isZero } from '../../../parts/money/amounts';

/** The names of the year and of the one before. */
export function yearNames(visit: Visit, { year }: Statement): [string, string] {
  // A day early in the year before, which is enough to name that year.
  const startsAt = shift(year.startsAt, -364 * 86_400_000);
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
  const wasKept = hasPreviousAmount([...income.rows, ...expenses.rows, ...membersSaved]);
  const hasPrevious = wasKept || hasPreviousAmount([...assets.rows, ...liabilities.rows, ...funds.rows]);
  const [name, previousName] = yearNames(visit, statement);
  const row = ({ label, amount, previous, isSubtotal, isOfYear = part.isOfYear }: Line) => (
    <tr class={isSubtotal ? 'subtotal' : undefined}>
      <th scope="row">{label}</th>
      <td class="num">{visit.format.exact(amount)}</td>
      {hasPrevious && <td class="num">{previous && (wasKept || !isOfYear) ? visit.format.exact(previous) : '–'}</td>}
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

type Parts = ReturnType<typeof buildParts>;

/** The tables of these parts. What members saved is left out if there is nothing. */
export function PartTables({ of, parts }: { readonly of: Statement; readonly parts: readonly (keyof Parts)[] }) {
  const all = buildParts(useVisit(), of);
  return parts.map(
    (name) => (name !== 'saved' || all.saved.lines.length > 0) && <PartTable part={all[name]} statement={of} />,
  );
}

/** The count with which the year was closed, in the year's own column. */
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
