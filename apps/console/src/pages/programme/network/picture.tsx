// Draws the network of one period. Shapes tell the roles apart, so the picture also works in black and white.
// A mark is one shape. It stands for one or more members, or for one or more joint actions (`ties`). A hub is one of
// the members with the most partners. A linking member connects its group to another.
import { sortBy } from 'es-toolkit';
import { orThrow } from '@jointly/kernel';
import { classes } from '../../../components';
import { useVisit, type Visit } from '../../../visit';
import { placeLabels } from './labels';
import { canvas, placeMarks, type PlacedMark } from './layout';
import { roleNames, roles, type Member, type Network, type Numbers } from './query';
import { sketchNetwork, type Mark, type Sketch } from './sketch';

/** With more marks of members, only hubs, linking members and groups are named. The others have their numbers. */
const mostNamed = 14;
const aloneRow = { height: 36, step: 30, most: 10 };

const isNotable = ({ members }: Mark) =>
  members.length > 1 || members.some(({ isHub, isLinking }) => isHub || isLinking);

function nameMark({ t }: Visit, { members, ties, group }: Mark): string | undefined {
  if (ties.length > 1) return t('programme.network.actionCount', { count: ties.length });
  if (members.length < 2) return (members[0] ?? ties[0])?.name;
  return group ? t('programme.network.groupNumber', { group }) : t('programme.network.smallGroups');
}

function Shape({ mark, numbers }: { readonly mark: PlacedMark; readonly numbers: Numbers }) {
  const visit = useVisit();
  const { x, y, radius, members } = mark;
  // A mark is a joint action, a single member, or a crowd of members.
  const isAction = members.length === 0;
  const member = members.length === 1 ? members[0] : undefined;
  const looks = member ? roleNames.filter((role) => roles[role](member)) : [isAction ? 'action' : 'crowd'];
  const isSquare = isAction || member?.isLinking;
  const side = member ? 2 * radius - 2 : 2 * radius;
  return (
    <g class={classes(...looks)} transform={`translate(${x} ${y})`}>
      <title>{nameMark(visit, mark)}</title>
      {isSquare ? <rect x={-side / 2} y={-side / 2} width={side} height={side} rx="2" /> : <circle r={radius} />}
      {!isAction && <text>{member ? numbers.get(member.id) : `${members.length}×`}</text>}
    </g>
  );
}

/** The lines within a group are drawn a second time, broad and pale, which shades the group's area. */
function Lines({ lines, marks }: Pick<Sketch, 'lines'> & { readonly marks: readonly PlacedMark[] }) {
  const strokes = lines.map(({ source, target }) => {
    const from = orThrow(marks[source], 'the start of a line');
    const to = orThrow(marks[target], 'the end of a line');
    return { path: `M${from.x} ${from.y}L${to.x} ${to.y}`, isInGroup: from.group !== null && from.group === to.group };
  });
  return (
    <>
      <path class="area" d={strokes.map(({ path, isInGroup }) => (isInGroup ? path : '')).join('')} />
      <path class="ties" d={strokes.map(({ path }) => path).join('')} />
    </>
  );
}

/** Members that are alone stand in a row below the others. */
function AloneRow({ members, numbers }: { readonly members: readonly Member[]; readonly numbers: Numbers }) {
  const shown = sortBy(members, [({ id }) => numbers.get(id)]).slice(0, aloneRow.most);
  const y = canvas.height + aloneRow.height / 2;
  const xOf = (index: number) => (index + 0.5) * aloneRow.step;
  return (
    <>
      {shown.map((member, index) => (
        <Shape mark={{ members: [member], ties: [], group: null, x: xOf(index), y, radius: 13 }} numbers={numbers} />
      ))}
      {members.length > shown.length && (
        <text x={xOf(shown.length + 0.5)} y={y}>{`+${members.length - shown.length}`}</text>
      )}
    </>
  );
}

export function Picture({ network, numbers }: { readonly network: Network; readonly numbers: Numbers }) {
  const visit = useVisit();
  const sketch = sketchNetwork(network);
  const marks = placeMarks(sketch);
  const namesAll = marks.filter(({ members }) => members.length > 0).length <= mostNamed;
  const byImportance = sortBy(marks, [(mark) => Number(!isNotable(mark)), ({ ties }) => ties.length]);
  const needsName = (mark: Mark) => namesAll || isNotable(mark) || mark.ties.length > 0;
  const labels = placeLabels(byImportance, (mark) => (needsName(mark) ? nameMark(visit, mark) : undefined));
  const { members, linked, apart, alone } = network;
  const summary = visit.t('programme.network.picture', { members, linked, apart, alone });
  return (
    <svg
      class="network"
      viewBox={`0 0 ${canvas.width} ${canvas.height + aloneRow.height}`}
      role="img"
      aria-label={summary}
    >
      <Lines lines={sketch.lines} marks={marks} />
      {marks.map((mark) => (
        <Shape mark={mark} numbers={numbers} />
      ))}
      {labels.map(({ x, y, text, mark }) => (
        <text class={mark.ties.length > 0 ? 'action' : undefined} x={Math.round(x)} y={y}>
          {text}
        </text>
      ))}
      <AloneRow members={network.nodes.filter(roles.alone)} numbers={numbers} />
    </svg>
  );
}

export function PictureKey() {
  const { t } = useVisit();
  return (
    <ul class="legend network-key">
      {(['member', 'action', ...roleNames, 'group'] as const).map((look) => (
        <li class={`key-${look}`}>{t(`programme.network.key.${look}`)}</li>
      ))}
    </ul>
  );
}
