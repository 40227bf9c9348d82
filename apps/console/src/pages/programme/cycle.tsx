import { graphql } from '../../api/graphql';
import { PageHeader, type PageContent } from '../../frame';
import { Links } from '../../pictures/links';
import { OverTime } from '../../pictures/over-time';
import type { MemberVisit } from '../../visit';
import { PeriodForm, periodIn } from '../print/period';

/**
 * `ties` counts the members that joint actions link. `withoutAgent` leaves out joint actions in which a development
 * agent had a part. `withoutFirst` leaves out the member that took part in most joint actions.
 */
const document = graphql(`
  query Cycle($id: ID!, $start: DateTime!, $end: DateTime!) {
    cluster(id: $id) {
      months(start: $start, end: $end) {
        members
        plans
        trained
        actions
        takingPart
        saved
        kept
        linked
      }
      ties {
        members
        linked
        density
        withoutAgent
        withoutFirst
        enterprises {
          name
        }
        actions {
          places
        }
      }
    }
  }
`);

/** The parts of the virtuous cycle, each with its monthly figures. Each part makes the next one easier. */
const parts = {
  governance: ['members', 'plans'],
  together: ['actions', 'takingPart'],
  performance: ['saved', 'trained'],
  trust: ['kept', 'linked'],
} as const;

const year = 365 * 86_400_000;

/** How a cluster develops, month by month, and who acted together with whom. */
export async function cycle(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, format, linkTo } = visit;
  const chosenPeriod = periodIn(visit);
  const end = chosenPeriod.end ?? format.now;
  const start = chosenPeriod.start ?? new Date(Date.parse(end) - year).toISOString();
  const { months, ties } = (await visit.query(document, { id, start, end })).cluster!;
  // Both are null if the viewer may not see totals of all members.
  if (!months || !ties) return undefined;
  // The share of obligations that were kept is null if there were none. It is not shown as 0 %, which would mean that
  // all were broken.
  const rounded = (figure: string | number | null) =>
    figure === null ? '–' : format.number(figure, { maximumFractionDigits: 0 });
  return {
    title: t('programme.cycle.title'),
    body: (
      <>
        <PageHeader back={[linkTo('clusters', id), t('programme.title')]} title={t('programme.cycle.title')} />
        <section>
          <PeriodForm visit={visit} />
        </section>
        <div class="two">
          {Object.entries(parts).map(([part, figures]) => (
            <section>
              <h2>{t(`programme.cycle.parts.${part as keyof typeof parts}`)}</h2>
              {figures.map((figure) => (
                <>
                  <p class="ends">
                    {t(`programme.cycle.figures.${figure}`)}
                    <b>{rounded(months.at(-1)![figure])}</b>
                  </p>
                  <OverTime values={months.map((month) => Number(month[figure] ?? 0))} />
                </>
              ))}
            </section>
          ))}
        </div>
        <section>
          <h2>
            {t('programme.cycle.linked', { linked: format.number(ties.linked), members: format.number(ties.members) })}
          </h2>
          <Links
            label={t('programme.cycle.picture')}
            // Only coordinators and treasurers get the members' names.
            members={Array.from({ length: ties.members }, (_, place) => ties.enterprises[place]?.name ?? undefined)}
            actions={ties.actions.map(({ places }) => places)}
          />
          <p>
            {t('programme.cycle.density', {
              share: format.number(ties.density, { style: 'percent', maximumFractionDigits: 0 }),
            })}
          </p>
          <p>
            {t('programme.cycle.withoutAgent', {
              linked: format.number(ties.withoutAgent),
              members: format.number(ties.members),
            })}
          </p>
          <p>
            {t('programme.cycle.withoutFirst', {
              linked: format.number(ties.withoutFirst),
              members: format.number(ties.members),
            })}
          </p>
        </section>
      </>
    ),
  };
}
