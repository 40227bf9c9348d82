// The picture of who works with whom: members stand on a ring, and lines link regular partners.
import { orderBy, sortBy } from 'es-toolkit';
import { useVisit } from '../visit';
import { AsTable } from './chart';

/** For each joint action, the members that acted together, by their places among all members. */
type Actions = readonly (readonly number[])[];

const [mostDots, mostLines, mostPartners, longestName] = [60, 150, 8, 26];
const [width, radius, rowHeight] = [800, 190, 17];

/** The joint actions of each member, by their places in `actions`. */
export function actionsOfEach(members: number, actions: Actions): Set<number>[] {
  const each = Array.from({ length: members }, () => new Set<number>());
  for (const [action, places] of actions.entries()) for (const place of places) each[place]?.add(action);
  return each;
}

/**
 * The pairs of members that shared the most joint actions, about `mostLines` of them. `least` is how many a pair has to
 * share. Pairs with the same number are kept or left out together.
 */
export function regularPairs(each: readonly ReadonlySet<number>[]) {
  const linked = each
    .flatMap((ofOne, one) =>
      each
        .slice(0, one)
        .map((ofOther, other) => ({ one, other, shared: [...ofOne].filter((action) => ofOther.has(action)).length })),
    )
    .filter(({ shared }) => shared > 0);
  const pairs = orderBy(linked, ['shared'], ['desc']);
  const firstLeftOut = pairs[mostLines]?.shared ?? 0;
  const least = Math.min(firstLeftOut + 1, pairs[0]?.shared ?? 1);
  return { least, pairs: pairs.filter(({ shared }) => shared >= least) };
}

/** Half of the members are on each side, in rows of equal height, so that their names are level and do not overlap. */
function positionMember(index: number, rows: number, height: number) {
  const down = ((index % rows) + 0.5) / rows;
  const side = index < rows ? -1 : 1;
  return {
    side,
    x: Math.round(width / 2 + side * radius * Math.sqrt(1 - (2 * down - 1) ** 2)),
    y: Math.round(down * height),
  };
}

const shortened = (name: string): string =>
  [...name].length > longestName ? `${[...name].slice(0, longestName - 1).join('')}…` : name;

/** An institution, a supplier or a buyer, with the places of the members that worked with it. */
interface Partner {
  readonly name: string;
  readonly places: ReadonlySet<number>;
}

interface Dot {
  readonly place: number;
  readonly x: number;
  readonly y: number;
}

/** Partners are squares in the middle of the ring. Those that worked with the most members are drawn. */
function Partners({
  of,
  dots,
  height,
}: {
  readonly of: readonly Partner[];
  readonly dots: readonly Dot[];
  readonly height: number;
}) {
  const most = Math.min(mostPartners, Math.floor(height / 40));
  const drawn = orderBy(of, [({ places }) => places.size], ['desc']).slice(0, most);
  const [x, yOf] = [width / 2, (row: number) => Math.round(((row + 1) * height) / (drawn.length + 1))];
  const lines = drawn.flatMap(({ places }, row) =>
    dots.filter(({ place }) => places.has(place)).map((dot) => `M${x} ${yOf(row)}L${dot.x} ${dot.y}`),
  );
  return (
    <g class="partners">
      <path d={lines.join('')} />
      {drawn.map(({ name }, row) => (
        <>
          <rect x={x - 5} y={yOf(row) - 5} width={10} height={10} />
          <text x={x} y={yOf(row) + 18} text-anchor="middle">
            {shortened(name)}
          </text>
        </>
      ))}
    </g>
  );
}

interface LinksProps {
  /** Of all members; undefined where the viewer may not see them. */
  readonly names: readonly (string | undefined)[];
  readonly actions: Actions;
  readonly partners?: readonly Partner[];
}

export function Links({ names, actions, partners = [] }: LinksProps) {
  const { t, format } = useVisit();
  const everyone = actionsOfEach(names.length, actions).map((own, place) => ({ own, place, name: names[place] }));
  const mostActive = orderBy(everyone, [({ own }) => own.size], ['desc']).slice(0, mostDots);
  const members = sortBy(mostActive, ['place']);
  const { least, pairs } = regularPairs(members.map(({ own }) => own));
  const rows = Math.ceil(members.length / 2);
  const height = Math.max(rows * rowHeight, 200);
  const places = members.map((_, index) => positionMember(index, rows, height));
  const curves = pairs.map(
    ({ one, other }) =>
      `M${places[one]!.x} ${places[one]!.y}Q${width / 2} ${height / 2} ${places[other]!.x} ${places[other]!.y}`,
  );
  const most = Math.max(1, ...members.map(({ own }) => own.size));
  const partnersOf = (index: number) => pairs.filter(({ one, other }) => one === index || other === index).length;
  return (
    <figure class="chart">
      <small class="wide-only">
        {t('links.help', { count: least })} {everyone.length > mostDots && t('links.mostActive', { count: mostDots })}
      </small>
      <div class="wide-only">
        <svg class="links" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={t('links.label')}>
          <path d={curves.join('')} />
          <Partners
            of={partners}
            dots={members.map(({ place }, index) => ({ place, ...places[index]! }))}
            height={height}
          />
          {members.map(({ own, name }, index) => {
            const { x, y, side } = places[index]!;
            return (
              <>
                <circle
                  class={own.size > 0 ? undefined : 'alone'}
                  cx={x}
                  cy={y}
                  r={(3 + (3 * own.size) / most).toFixed(1)}
                />
                {name && (
                  <text x={x + side * 11} y={y + 4} text-anchor={side < 0 ? 'end' : 'start'}>
                    {shortened(name)}
                  </text>
                )}
              </>
            );
          })}
        </svg>
      </div>
      {names.some(Boolean) && (
        <AsTable
          across={t('common.member')}
          labels={members.map(format.name)}
          series={[
            { label: t('common.jointActions'), values: members.map(({ own }) => own.size) },
            { label: t('links.partners'), values: members.map((_, index) => partnersOf(index)) },
          ]}
          write={(count) => format.number(count)}
        />
      )}
    </figure>
  );
}
