// Draws charts over time as SVG, and offers the same figures as a table. Horizontal positions are shares of the width,
// so that text keeps its size on any screen. Vertical positions are pixels from the top.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { millisecondsBetween } from '@jointly/kernel';
import { lastMomentBefore } from '../texts/moments';
import { nameQuarter } from './quarter-name';
import { useVisit, type Visit } from '../visit';
import { toPercent } from './figures';
import { classes, Icon } from './icon';

export interface ChartProps {
  /** What the chart shows, with the unit, such as "Saved (KES)". */
  readonly label: string;
  readonly months: readonly { readonly endsAt: string }[];
  /** Set if the entries of `months` stand for other periods. */
  readonly by?: 'day' | 'quarter' | 'year';
  /** One for each month; null where nothing is known. */
  readonly values: readonly (number | null)[];
  /** What the table says instead of the values, such as "16 of 20". */
  readonly texts?: readonly string[];
  /** The values are shares between 0 and 1. */
  readonly isShare?: boolean;
  readonly isSmall?: boolean;
  /** A phone leaves the chart out. */
  readonly isWideOnly?: boolean;
}

/** Rounds up to the next round number: 130 becomes 200, and 620 becomes 1,000. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  const factor = [1, 2, 3, 4, 5].find((candidate) => candidate * power >= value) ?? 10;
  return factor * power;
}

/** The values at which the vertical axis has a line. Zero is always among them. */
export function chooseTicks(values: readonly number[]): number[] {
  const low = Math.min(0, ...values);
  const high = Math.max(0, ...values);
  // A step is at least half the range of the values, and at least 1.
  const step = roundUp(Math.max((high - low) / 2, 1));
  // The lines are counted in steps from zero. If all values are zero, the axis still gets one line above zero.
  const firstLine = Math.floor(low / step);
  const lowestLastLine = low < 0 ? 0 : 1;
  const lastLine = Math.max(Math.ceil(high / step), lowestLastLine);
  return Array.from({ length: lastLine - firstLine + 1 }, (_, index) => (firstLine + index) * step);
}

/** Returns the label of each period, such as "Feb". With more than twelve months it has the year too: "Feb 2026". */
const namePeriods = (visit: Visit, { months, by }: ChartProps): string[] =>
  months.map(({ endsAt }) => {
    const { format } = visit;
    const at = lastMomentBefore(endsAt);
    const year = format.year(at);
    if (by === 'day') return format.dayAndYear(at);
    if (by === 'quarter') return nameQuarter(visit, at);
    if (by === 'year') return year;
    return months.length <= 12 ? format.month(at) : `${format.month(at)} ${year}`;
  });

export interface Scale {
  /** The middle of a label's column, as a share of the width. */
  x(index: number): number;
  y(value: number): number;
  readonly height: number;
}

/** The pixels above the highest line, and those below the lowest one, where the months are named. */
const topMargin = 10;
const bottomMargin = 24;

interface FrameProps extends ChartProps {
  /** Adds the bars or the line. In a chart by day, it also labels the horizontal axis. */
  readonly draw: (scale: Scale) => ComponentChildren;
  /** Further values that the vertical axis has to reach. */
  readonly reaches?: readonly number[];
  readonly legend?: ComponentChildren;
  /** The table's columns by their headings, if they are not just the `values`. */
  readonly columns?: Readonly<Record<string, ChartProps['values']>>;
}

/** Leaves out the tables of charts that link to a page which has them. */
export const ChartsAreBrief = createContext(false);

/** Draws the grid, the labels and the table. */
export function Frame({ draw, reaches = [], legend, ...chart }: FrameProps) {
  const { label, months, by, values, isShare, isSmall, isWideOnly } = chart;
  const visit = useVisit();
  const { t, format } = visit;
  const write = (value: number) => format.number(value, isShare ? { style: 'percent', maximumFractionDigits: 0 } : {});
  const ticks = isShare ? [0, 0.5, 1] : chooseTicks([...reaches, ...values.map((value) => value ?? 0)]);
  const low = Math.min(...ticks);
  const high = Math.max(...ticks);
  const height = isSmall ? 104 : 208;
  const plotHeight = height - topMargin - bottomMargin;
  const y = (value: number) => Math.round(topMargin + ((high - value) / (high - low)) * plotHeight);
  const x = (index: number) => (index + 0.5) / months.length;
  // A small chart by day, quarter or year writes large figures as "12K".
  const isCompact = isSmall && by && high >= 10_000;
  const writeTick = (tick: number) => (isCompact ? format.number(tick, { notation: 'compact' }) : write(tick));
  // The class `slim` or `broad` fits the margin to the longest label of the vertical axis.
  const digits = Math.max(...ticks.map((tick) => writeTick(tick).length));
  return (
    <figure
      class={classes('chart', (isShare || digits <= 4) && 'slim', digits > 9 && 'broad', isWideOnly && 'wide-only')}
    >
      <svg height={height} role="img" aria-label={t(by ? 'chart.overTime' : 'results.byMonth', { what: label })}>
        {ticks.map((tick) => (
          <>
            <line class={tick === 0 ? 'axis' : 'grid'} x2="100%" y1={y(tick)} y2={y(tick)} />
            <text x="-6" y={y(tick) + 4} text-anchor="end">
              {writeTick(tick)}
            </text>
          </>
        ))}
        {by !== 'day' && <Labels labels={namePeriods(visit, chart)} x={x} y={height - 4} />}
        {draw({ x, y, height })}
      </svg>
      {legend}
      {!useContext(ChartsAreBrief) && <AsTable {...chart} write={write} />}
    </figure>
  );
}

const lettersInWideChart = 64;
const lettersInNarrowChart = 22;

/**
 * Shows as many labels as fit, such as every third one, counted back from the last. In a narrow chart, the style sheet
 * also hides those with the class `minor`.
 */
function Labels({ labels, x, y }: Pick<Scale, 'x'> & { readonly labels: readonly string[]; readonly y: number }) {
  const longestLabel = Math.max(...labels.map(({ length }) => length));
  // Each label needs a blank beside it.
  const lettersOfAllLabels = labels.length * (longestLabel + 1);
  const interval = Math.ceil(lettersOfAllLabels / lettersInWideChart);
  const lettersOfShownLabels = lettersOfAllLabels / interval;
  const narrowInterval = interval * Math.ceil(lettersOfShownLabels / lettersInNarrowChart);
  return labels.map((label, index) => {
    const fromEnd = labels.length - 1 - index;
    const isShown = fromEnd % interval === 0;
    const isShownIfNarrow = fromEnd % narrowInterval === 0;
    if (!isShown) return null;
    return (
      <text class={isShownIfNarrow ? undefined : 'minor'} x={toPercent(x(index))} y={y} text-anchor="middle">
        {label}
      </text>
    );
  });
}

function AsTable({ write, ...chart }: Omit<FrameProps, 'draw'> & { readonly write: (value: number) => string }) {
  const visit = useVisit();
  const { label, by, values, texts, columns = { [label]: values } } = chart;
  const writeCell = (value: number | null = null) => (value === null ? '–' : write(value));
  return (
    <details class="figures">
      <summary class="disclose">
        {visit.t('chart.asTable')}
        <Icon name="unfold" />
      </summary>
      <table>
        <thead>
          <tr>
            <th scope="col">{visit.t(by ? `chart.by.${by}` : 'results.month')}</th>
            {Object.keys(columns).map((heading) => (
              <th scope="col" class="num">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {namePeriods(visit, chart).map((name, index) => (
            <tr>
              <th scope="row">{name}</th>
              {Object.values(columns).map((column) => (
                <td class="num">{texts?.[index] ?? writeCell(column[index])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

/** Splits the values into stretches without an unknown one. */
export function listStretches(values: ChartProps['values']) {
  const stretches: { index: number; value: number }[][] = [[]];
  for (const [index, value] of values.entries()) {
    if (value === null) stretches.push([]);
    else stretches.at(-1)?.push({ index, value });
  }
  return stretches.filter((points) => points.length > 0);
}

/** The line has a gap where a value is unknown. Each stretch ends in a dot, so that a single value shows too. */
function drawLine(values: ChartProps['values'], { x, y, height }: Scale) {
  return listStretches(values).map((points) => {
    const path = points.map(({ index, value }) => `${(x(index) * 100).toFixed(1)},${y(value)}`).join(' ');
    const last = points.at(-1);
    return (
      <>
        <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none">
          <polyline class="line" points={path} />
        </svg>
        {last && <circle class="dot" cx={toPercent(x(last.index))} cy={y(last.value)} r="3.5" />}
      </>
    );
  });
}

export const LineChart = (chart: ChartProps) => <Frame {...chart} draw={(scale) => drawLine(chart.values, scale)} />;

interface GoalChartProps extends ChartProps {
  readonly start: { readonly at: string; readonly value: number };
  readonly goal: GoalChartProps['start'];
}

/** The figures so far, beside a dashed line from the start to the goal. Distances are true to the time between them. */
export function GoalChart({ start, goal, ...chart }: GoalChartProps) {
  const { format } = useVisit();
  const moments = chart.months.map(({ endsAt }) => endsAt);
  // The axis ends at the goal, or at the last figure if that is later. `place` is a moment's share of the width.
  const end = moments.findLast((at) => at > goal.at) ?? goal.at;
  const sinceStart = (at: string) => Math.max(millisecondsBetween(start.at, at), 0);
  const place = (at = start.at) => sinceStart(at) / (sinceStart(end) || 1);
  const nameMonth = (at: string) => `${format.month(at)} ${format.year(at)}`;
  const draw = ({ y, height }: Scale) => (
    <>
      <text y={height - 4}>{nameMonth(start.at)}</text>
      <text x="100%" y={height - 4} text-anchor="end">
        {nameMonth(lastMomentBefore(end))}
      </text>
      <line class="planned" y1={y(start.value)} x2={toPercent(place(goal.at))} y2={y(goal.value)} />
      <circle class="goal" cx={toPercent(place(goal.at))} cy={y(goal.value)} r="4" />
      {drawLine(chart.values, { x: (index) => place(moments[index]), y, height })}
    </>
  );
  return <Frame {...chart} by="day" reaches={[goal.value]} draw={draw} />;
}
