// Single figures, with their labels and units.
import { isPlainObject } from 'es-toolkit';
import type { ComponentChildren } from 'preact';
import type { Money } from '../texts/formatter';
import { useVisit } from '../visit';
import { classes, Icon } from './icon';
import { present, type Some, type WithChildren } from './layout';
import { toDecimal, type GivenFigure } from './expected';

interface FigureProps {
  /** Money shows its currency and all decimals. Round it with `format.whole` and give a `unit` where that is better. */
  readonly value: Money | string | number;
  /** After the figure, such as "of 60 members". */
  readonly unit?: ComponentChildren;
}

function FigureValue({ value }: Pick<FigureProps, 'value'>) {
  const { format } = useVisit();
  if (isMoney(value)) return <b>{format.exact(value)}</b>;
  return <b>{typeof value === 'number' ? format.number(value) : value}</b>;
}

/** A large figure. */
export function Figure({ value, unit }: FigureProps) {
  return (
    <p class="figure">
      <FigureValue value={value} /> <span>{unit ?? (isMoney(value) && value.currency)}</span>
    </p>
  );
}

export interface StatProps extends FigureProps, WithChildren {
  readonly label: string;
  readonly href?: string | undefined;
  readonly note?: ComponentChildren;
  /** Gold, for what was saved. */
  readonly isSaved?: boolean;
}

/** A figure with its label, for `Stats`. A child can be a small chart. */
export const Stat = ({ label, href, note, isSaved, children, ...figure }: StatProps) => (
  <div class={classes('stat', isSaved && 'saved')}>
    <p>
      {href ? (
        <a href={href}>
          {label}
          <Icon name="next" />
        </a>
      ) : (
        label
      )}
    </p>
    <Figure {...figure} />
    {note && <p class="trend">{note}</p>}
    {children}
  </div>
);

/** Several of `Stat`: small ones in one strip, or large ones in a card each. */
export const Stats = ({ isLarge, children }: WithChildren & { readonly isLarge?: boolean }) => (
  <div class={isLarge ? 'stats' : 'card strip'}>{children}</div>
);

/** Any number of `Stat` with a chart each, in rows of equal columns. */
export const ChartGrid = ({ children }: WithChildren) => <div class="stats charts">{children}</div>;

export type Fact = readonly [label: ComponentChildren, value: ComponentChildren | Money];

const isMoney = (value: unknown): value is Money => isPlainObject(value) && 'currency' in value;

/** Labels with their values, and optionally a total. Money shows its currency. A fact without a value is left out. */
export function Facts({ of, total }: { readonly of: Some<Fact>; readonly total?: Fact | undefined }) {
  const { format } = useVisit();
  const facts = present([...of, total]).filter(([, value]) => value === 0 || Boolean(value));
  return (
    <dl class="facts">
      {facts.map((fact) => {
        const [label, value] = fact;
        return (
          <div class={fact === total ? 'total' : undefined}>
            <dt>{label}</dt> <dd>{isMoney(value) ? format.money(value) : value}</dd>
          </div>
        );
      })}
    </dl>
  );
}

/** Writes a share of a picture's width for SVG: 0.1234 becomes "12.3%". It stays between 0% and 100%; NaN gives 0%. */
export function toPercent(share: number): string {
  const clamped = Math.min(Math.max(share || 0, 0), 1);
  return `${Math.round(clamped * 1000) / 10}%`;
}

interface MeterProps {
  readonly value: GivenFigure;
  readonly of: GivenFigure;
  /** A mark at the value that is needed or allowed. */
  readonly limit?: number | undefined;
  readonly tone?: 'gold' | 'bad' | undefined;
  readonly isThick?: boolean;
}

/** A bar that shows `value` as a share of `of`. Screen readers skip it, so a text beside it must have the figures. */
export function Meter({ value, of, limit, tone, isThick }: MeterProps) {
  const toPosition = (figure: GivenFigure) => toPercent(Number(toDecimal(figure)) / Number(toDecimal(of)));
  return (
    <svg class={classes('meter', tone, isThick && 'thick')} aria-hidden="true">
      <rect width={toPosition(value)} height="100%" rx="3" />
      {limit !== undefined && <line class="limit" x1={toPosition(limit)} x2={toPosition(limit)} y2="100%" />}
    </svg>
  );
}

/** Shows a mark for each of the last 20 commitments, kept or not. It belongs beside a text such as "Kept 11 of 12". */
export const Ticks = ({ kept, isLarge }: { readonly kept: readonly boolean[]; readonly isLarge?: boolean }) => (
  <span class={classes('ticks', isLarge && 'large')} aria-hidden="true">
    {kept.slice(-20).map((wasKept) => (
      <i class={wasKept ? undefined : 'no'}>{isLarge && <Icon name={wasKept ? 'check' : 'cross'} />}</i>
    ))}
  </span>
);
