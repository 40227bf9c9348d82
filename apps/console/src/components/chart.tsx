// Charts with axes, and the same figures as a table. Places are shares of the width, so that text keeps its size.
import type { ComponentChildren } from 'preact';
import { useVisit } from '../visit';
import { toPercent } from './figures';
import { classes, Icon } from './icon';

interface Series {
  /** With the unit, such as "Saved (KES)". */
  readonly label: string;
  /** One for each of the chart's `labels`; null where nothing is known. */
  readonly values: readonly (number | null)[];
  /** What the table says instead of the values, such as "16 of 20". */
  readonly texts?: readonly string[];
}

interface ChartProps {
  /** What the chart shows, for those who can't see it. */
  readonly title: string;
  /** The heading of the labels, such as "Month". */
  readonly across: string;
  readonly labels: readonly string[];
  /** The values are shares between 0 and 1. */
  readonly isShare?: boolean;
  readonly isSmall?: boolean;
}

/** The smallest round number that is not below this one. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 3, 4, 5, 10].map((step) => step * power).find((round) => round >= value)!;
}

/** The values at which the vertical axis has a line. Zero is always among them. */
export function chooseTicks(values: readonly number[]): number[] {
  const [low, high] = [Math.min(0, ...values), Math.max(0, ...values)];
  const step = roundUp(Math.max((high - low) / 2, 1));
  const [first, last] = [Math.floor(low / step), Math.max(Math.ceil(high / step), low < 0 ? 0 : 1)];
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * step);
}

interface Scale {
  /** The middle of a label's column, as a share of the width. */
  x(index: number): number;
  y(value: number): number;
  readonly height: number;
}

interface FrameProps extends ChartProps {
  readonly series: readonly Series[];
  readonly draw: (scale: Scale) => ComponentChildren;
}

function Frame({ title, across, labels, series, isShare, isSmall, draw }: FrameProps) {
  const { format } = useVisit();
  const write = (value: number) => format.number(value, isShare ? { style: 'percent', maximumFractionDigits: 0 } : {});
  const ticks = isShare ? [0, 0.5, 1] : chooseTicks(series.flatMap(({ values }) => values.map((value) => value ?? 0)));
  const [low, high, height] = [ticks[0]!, ticks.at(-1)!, isSmall ? 104 : 208];
  const y = (value: number) => Math.round(10 + ((high - value) / (high - low)) * (height - 34));
  const x = (index: number) => (index + 0.5) / labels.length;
  const digits = Math.max(...ticks.map((tick) => write(tick).length));
  return (
    <figure class={classes('chart', digits <= 4 && 'slim', digits > 9 && 'broad')}>
      <svg height={height} role="img" aria-label={title}>
        {ticks.map((tick) => (
          <>
            <line class={tick === 0 ? 'axis' : 'grid'} x2="100%" y1={y(tick)} y2={y(tick)} />
            <text x="-6" y={y(tick) + 4} text-anchor="end">
              {write(tick)}
            </text>
          </>
        ))}
        <Labels labels={labels} x={x} y={height - 4} />
        {draw({ x, y, height })}
      </svg>
      <AsTable across={across} labels={labels} series={series} write={write} />
    </figure>
  );
}

/**
 * As many labels as fit, counted back from the last: about 64 letters, or 22 in a narrow chart, which hides `minor`
 * ones.
 */
function Labels({ labels, x, y }: Pick<ChartProps, 'labels'> & Pick<Scale, 'x'> & { readonly y: number }) {
  const letters = labels.length * (Math.max(...labels.map(({ length }) => length)) + 1);
  const interval = Math.ceil(letters / 64);
  const narrowInterval = interval * Math.ceil(letters / interval / 22);
  return labels.map((label, index) => {
    const fromEnd = labels.length - 1 - index;
    return (
      fromEnd % interval === 0 && (
        <text class={fromEnd % narrowInterval ? 'minor' : undefined} x={toPercent(x(index))} y={y} text-anchor="middle">
          {label}
        </text>
      )
    );
  });
}

type AsTableProps = Pick<FrameProps, 'across' | 'labels' | 'series'> & { readonly write: (value: number) => string };

export const AsTable = ({ across, labels, series, write }: AsTableProps) => (
  <details class="figures">
    <summary class="disclose">
      {useVisit().t('chart.asTable')}
      <Icon name="unfold" />
    </summary>
    <table>
      <thead>
        <tr>
          <th scope="col">{across}</th>
          {series.map(({ label }) => (
            <th scope="col" class="num">
              {label}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {labels.map((label, index) => (
          <tr>
            <th scope="row">{label}</th>
            {series.map(({ values, texts }) => (
              <td class="num">{texts?.[index] ?? (typeof values[index] === 'number' ? write(values[index]) : '–')}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </details>
);

/** Gold columns, for what was pooled or saved. With `isUnfinished`, the last one is dashed. */
export function BarChart({ series, isUnfinished, ...chart }: ChartProps & { series: Series; isUnfinished?: boolean }) {
  const width = Math.min(0.65 / chart.labels.length, 0.12);
  const draw = ({ x, y }: Scale) =>
    series.values.map((value, index) => (
      <rect
        class={classes('bar', isUnfinished && index === series.values.length - 1 && 'partial')}
        x={toPercent(x(index) - width / 2)}
        width={toPercent(width)}
        y={y(Math.max(value ?? 0, 0))}
        height={Math.abs(y(value ?? 0) - y(0))}
        rx="2"
      />
    ));
  return <Frame {...chart} series={[series]} draw={draw} />;
}

/** One line, or two. The second is dashed. */
export function LineChart({
  series,
  ...chart
}: ChartProps & { series: readonly [Series] | readonly [Series, Series] }) {
  const draw = ({ x, y, height }: Scale) =>
    series.map(({ values }, place) => {
      const points = values.flatMap((value, index) => (value === null ? [] : [[x(index), y(value)] as const]));
      const path = points.map(([share, top]) => `${(share * 100).toFixed(1)},${top}`).join(' ');
      const last = points.at(-1);
      return (
        <>
          <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none">
            <polyline class={classes('line', place > 0 && 'second')} points={path} />
          </svg>
          {last && (
            <circle class={classes('dot', place > 0 && 'second')} cx={toPercent(last[0])} cy={last[1]} r="3.5" />
          )}
        </>
      );
    });
  return (
    <div>
      {series.length > 1 && (
        <ul class="legend">
          {series.map(({ label }, place) => (
            <li class={place > 0 ? 'second' : undefined}>{label}</li>
          ))}
        </ul>
      )}
      <Frame {...chart} series={series} draw={draw} />
    </div>
  );
}
