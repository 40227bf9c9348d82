// Draws one bar for each month or quarter. For savings, a hatched bar shows the estimate on top of what is proven.
import { useVisit } from '../visit';
import { Frame, type ChartProps, type Scale } from './chart';
import { toPercent } from './figures';
import { classes } from './icon';
import { usePageState } from './page-state';

interface BarChartProps extends ChartProps {
  /** Set if the last period is not over. Its bar is then dashed. */
  readonly isUnfinished?: boolean;
  /** Draws the bars in the plain colour. Otherwise they are gold, the colour of what was pooled or saved. */
  readonly isPlain?: boolean;
  /** The estimated saving of each period. `values` then has the proven savings. */
  readonly estimates?: readonly number[];
}

export function BarChart({ estimates, ...chart }: BarChartProps) {
  if (estimates?.some(Boolean)) return <WithEstimates {...chart} estimates={estimates} />;
  return <Frame {...chart} draw={(scale) => drawBars(chart, scale)} />;
}

/** Returns the SVG attributes of the bar that reaches from one value to another. */
function placeBar({ months }: ChartProps, { x, y }: Scale, index: number, [from, to]: readonly [number, number]) {
  // A bar fills 65% of its month's column, but at most 12% of the chart.
  const width = Math.min(0.65 / months.length, 0.12);
  const height = Math.abs(y(to) - y(from));
  return { x: toPercent(x(index) - width / 2), y: y(Math.max(from, to)), width: toPercent(width), height, rx: 2 };
}

function drawBars(chart: BarChartProps, scale: Scale) {
  const { values, isPlain, isUnfinished } = chart;
  return values.map((value, index) => (
    <rect
      class={classes('bar', isPlain && 'plain', isUnfinished && index === values.length - 1 && 'partial')}
      {...placeBar(chart, scale, index, [0, value ?? 0])}
    />
  ));
}

/**
 * Returns the values between which an estimate's bar is drawn. With 100 proven, an estimate of 30 reaches from 100 to
 * 130. An estimate with the other sign begins at zero, so -30 reaches from 0 to -30.
 */
function stackEstimate(proven: number, estimate: number) {
  const base = proven * estimate > 0 ? proven : 0;
  return [base, base + estimate] as const;
}

/** Estimates are hatched, which also shows in black and white. In the table, they have a column of their own. */
function WithEstimates({ estimates = [], ...chart }: BarChartProps) {
  const { t } = useVisit();
  const { label, values } = chart;
  const hatching = `hatching-${usePageState().count('hatching')}`;
  const spans = estimates.map((estimate, index) => stackEstimate(values[index] ?? 0, estimate));
  const hasProven = values.some(Boolean);
  const columns = {
    ...(hasProven && { [label]: values }),
    [`${label} · ${t('chart.estimated')}`]: estimates,
  };
  const draw = (scale: Scale) => (
    <>
      <pattern id={hatching} width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="1.5" height="4" />
      </pattern>
      {drawBars(chart, scale)}
      {spans.map((span, index) => (
        <rect class="estimate" fill={`url(#${hatching})`} {...placeBar(chart, scale, index, span)} />
      ))}
    </>
  );
  const legend = (
    <ul class="legend">
      {hasProven && <li class="gold">{t('saving.saved')}</li>}
      <li class="hatched">{t('chart.estimated')}</li>
    </ul>
  );
  return <Frame {...chart} {...{ draw, legend, columns }} reaches={spans.flat()} />;
}
