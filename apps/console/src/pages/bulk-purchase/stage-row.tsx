import type { StageProgress } from '../../pictures/stage-bar';
import type { MemberVisit } from '../../visit';

interface Listed {
  readonly id: string;
  readonly title: string;
  readonly phase: string;
}

/** The name of the present stage or, if the action is over, how it ended. */
const stageOf = ({ t }: MemberVisit, { phase }: Listed, { stages, current }: StageProgress): string =>
  stages[current] ?? t(`purchase.ended.${phase as 'CLOSED'}`);

/** A joint action with its stage, and the days left in it. */
export const stageRow = (visit: MemberVisit, page: string, one: Listed, progress: StageProgress) => (
  <li>
    <a href={visit.linkTo(page, one.id)}>{one.title}</a>
    <span>{stageOf(visit, one, progress)}</span>
    <b>{progress.timeLeft}</b>
  </li>
);
