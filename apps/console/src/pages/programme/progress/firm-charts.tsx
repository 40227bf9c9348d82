// Charts the published totals of the firms' reports by year. The totals are given with the latest year first.
import { range, uniq } from 'es-toolkit';
import { BarChart, Stat } from '../../../components';
import { describeBasis, formatFigure } from '../../../parts/programme/target-texts';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit } from '../../../visit';
import type { FirmTotals } from '../firms.query';

const mostYears = 10;
const fields = {
  JOBS: 'jobs',
  JOBS_OF_WOMEN: 'women',
  JOBS_OF_YOUNG: 'young',
  SALES: 'sales',
  EXPORTS: 'exports',
} as const;

type FirmIndicator = keyof typeof fields | FirmTotals['practices'][number]['practice'];

const isTotal = (indicator: string): indicator is keyof typeof fields => indicator in fields;

/** The totals, and the practices that were reported in any year. */
export const listFirmIndicators = (totals: readonly FirmTotals[]): FirmIndicator[] => [
  ...Object.keys(fields).filter(isTotal),
  ...uniq(totals.flatMap(({ practices }) => practices.map(({ practice }) => practice))),
];

/** A year's figure, with the number of firms that it rests on. */
function readFigure(totals: FirmTotals, indicator: FirmIndicator) {
  if (!isTotal(indicator))
    return { value: totals.practices.find(({ practice }) => practice === indicator)?.firms, firms: totals.firms };
  const total = totals[fields[indicator]];
  return { value: typeof total === 'number' ? total : total?.amount, firms: totals.answers[fields[indicator]] };
}

/** Shows nothing if no year has the figure. A year without it stays as a gap. */
export function FirmChart({
  totals,
  indicator,
}: {
  readonly totals: readonly FirmTotals[];
  readonly indicator: FirmIndicator;
}) {
  const visit = useMemberVisit();
  const figures = totals.flatMap((ofYear) => {
    const { value, firms } = readFigure(ofYear, indicator);
    if (value === undefined) return [];
    const text = formatFigure(visit, { indicator }, String(value));
    return { year: ofYear.year, value: Number(value), text, basis: describeBasis(visit, { ...ofYear, firms }) };
  });
  const [latest] = figures;
  if (!latest) return null;
  const publishedYears = totals.map(({ year }) => year);
  const years = range(Math.min(...publishedYears), Math.max(...publishedYears) + 1).slice(-mostYears);
  const columns = years.map((year) => figures.find((figure) => figure.year === year));
  const label = visit.t(`programme.indicators.${indicator}`);
  // Totals of different numbers of firms can't be compared, so the note also names the last year that differs.
  const differing = figures.find(({ basis }) => basis !== latest.basis);
  const note = joinWithDots(String(latest.year), latest.basis, differing && `${differing.year} · ${differing.basis}`);
  return (
    <Stat label={label} value={latest.text} note={note}>
      <BarChart
        isSmall
        isPlain
        by="year"
        label={label}
        months={years.map((year) => ({ endsAt: `${year}-07-01T00:00:00Z` }))}
        values={columns.map((figure) => figure?.value ?? null)}
        texts={columns.map((figure) => (figure ? `${figure.text} (${figure.basis})` : '–'))}
      />
    </Stat>
  );
}
