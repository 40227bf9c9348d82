// What members saved, how many take part, and whether they keep their commitments.
import { Decimal } from 'decimal.js';
import { Temporal } from 'temporal-polyfill';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { BarChart, LineChart, Meter, Stat, Stats } from '../../components';
import type { MemberVisit } from '../../visit';
import { savingsIn } from '../gain';

const document = graphql(`
  query Achievements($start: DateTime!, $since: DateTime!, $end: DateTime!) {
    takingPart: participationRate(start: $since, end: $end) {
      k
      n
    }
    months: figuresByMonth(start: $start, end: $end) {
      asOf
      participation {
        obligations {
          k
          n
        }
      }
      savings {
        basis
        class
        realised {
          saving {
            amount
            currency
          }
        }
      }
    }
  }
`);

/** Undefined if the viewer may not see the totals, or nobody has committed to anything yet. */
export async function achievementsOf({ t, format, query }: MemberVisit, { foundedAt }: { readonly foundedAt: string }) {
  const today = Temporal.Instant.from(format.now).toZonedDateTimeISO(format.timeZone).startOfDay();
  const moment = (at: Temporal.ZonedDateTime) => new Date(at.epochMilliseconds).toISOString();
  const yearAgo = today.subtract({ years: 1 });
  // The figures of a month are totals so far. The month before the twelve that are shown says where they started.
  const start = moment(yearAgo.with({ day: 1 }));
  const since = [moment(yearAgo), foundedAt].sort()[1]!;
  const data = await query(document, { start, since, end: moment(today.add({ days: 1 })) });
  const totals = (unlessWithheld(() => data.months) ?? []).map(({ asOf, participation, savings }) => ({
    month: format.month(new Date(Date.parse(asOf) - 1).toISOString()),
    kept: participation.obligations,
    ...savingsIn(t, savings),
  }));
  const now = totals.at(-1);
  if (!now || (!now.total && now.kept.n === 0)) return undefined;
  const months = totals.slice(1).map(({ month, total, kept }, index) => {
    const before = totals[index]!;
    const saved = new Decimal(total?.amount ?? 0).minus(before.total?.amount ?? 0).toNumber();
    return { month, saved, kept };
  });
  return { now, months, since, takingPart: unlessWithheld(() => data.takingPart) };
}

interface Props {
  readonly visit: MemberVisit;
  readonly of: NonNullable<Awaited<ReturnType<typeof achievementsOf>>>;
}

export function Achievements({ visit, of }: Props) {
  const { t, format } = visit;
  const { now, months, since, takingPart } = of;
  const kept = {
    label: t('home.keptSoFar'),
    values: months.map(({ kept: { k, n } }) => (n > 0 ? k / n : null)),
    texts: months.map(({ kept: { k, n } }) => t('home.countOf', { count: k, all: n })),
  };
  return (
    <Stats isLarge>
      <Saved visit={visit} of={of} />
      {takingPart && takingPart.n > 0 && (
        <Stat
          label={t('home.participation')}
          value={takingPart.k}
          unit={t('home.tookPart', { all: takingPart.n })}
          note={t('home.tookPartSince', { day: format.dayAndYear(since) })}
        >
          <Meter value={takingPart.k} of={takingPart.n} isThick />
        </Stat>
      )}
      {now.kept.n > 0 && (
        <Stat
          label={t('home.reliability')}
          value={now.kept.k}
          unit={t('home.commitmentsKept', { all: now.kept.n })}
          note={kept.label}
        >
          <LineChart title={kept.label} {...axisOf({ visit, of })} series={[kept]} isShare />
        </Stat>
      )}
    </Stats>
  );
}

const axisOf = ({ visit, of }: Props) => ({
  across: visit.t('home.month'),
  labels: of.months.map(({ month }) => month),
  isSmall: true,
});

/** Other gains than savings by buying together have a line each, and are never added to them. */
function Saved({ visit, of }: Props) {
  const { t, format, linkTo } = visit;
  const { total, others } = of.now;
  if (!total && others.length === 0) return null;
  const series = {
    label: t('home.savedByMonth', { currency: total?.currency ?? '' }),
    values: of.months.map(({ saved }) => saved),
  };
  return (
    <Stat
      label={t('home.savedSoFar')}
      href={linkTo('results')}
      value={total ?? '–'}
      note={total && series.label}
      isSaved
    >
      {total && <BarChart title={series.label} {...axisOf({ visit, of })} series={series} isUnfinished />}
      {others.map(({ what, saving }) => (
        <small>
          {what} <b>{format.money(saving)}</b>
        </small>
      ))}
    </Stat>
  );
}
