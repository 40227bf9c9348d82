import { ConfirmRecordedAction } from '@jointly/domain';
import { getOrAdd } from '@jointly/kernel';
import { listItems } from '../../books';
import { payDebts } from '../../endings/ending';
import { allEndings, finishEverything } from '../../endings/everything';
import { recordEnding } from '../../endings/record';
import { payBack } from '../../moves/payments';
import { correcting, findVersion } from '../../moves/record';
import { listOpenMemberDebts } from '../../moves/repayments';
import type { Play } from '../../play';
import type { Played } from '../law';

const listObjectors = (play: Play, recordId: string) =>
  (findVersion(play, recordId)?.parts ?? []).flatMap(({ answer, enterpriseId }) =>
    answer === 'OBJECTED' ? [enterpriseId] : [],
  );

/** Officers uphold the rows. Where they can't, the members take their objections back. */
function answerObjections(play: Play, recordId: string): void {
  const upholds = listObjectors(play, recordId);
  if (upholds.length > 0) correcting((old) => ({ ...old, upholds }))(play, recordId);
  for (const enterpriseId of listObjectors(play, recordId))
    play.member(ConfirmRecordedAction, { recordId, enterpriseId });
}

/** Records are not withdrawn here. They stand, and their payers are repaid. */
const repaidRecord: typeof recordEnding = {
  ...recordEnding,
  findUnfinished(play, recordId) {
    if (listObjectors(play, recordId).length > 0) return 'a member objects';
    return listOpenMemberDebts(play, recordId).length > 0 ? 'it is not repaid' : undefined;
  },
  callOff: answerObjections,
};

const endings = allEndings.map((ending) => (ending === recordEnding ? repaidRecord : ending));

/** Credit is paid back, and so are the bills that follow at the end of the month or that a refund opens again. */
function settleWhatFollows(play: Play): void {
  for (const dayCount of [35, 1, 1]) {
    for (const item of listItems(play.world)) if (item.open > 0 && item.minor < 0) payBack(play, item);
    play.wait(dayCount);
    payDebts(play);
  }
}

const laterPlays = new WeakMap<Play, Promise<Play>>();

async function finishAndWait({ play, history }: Played): Promise<Play> {
  const { finished } = await finishEverything(play, history.seed, endings);
  finished.step('people settle what follows', settleWhatFollows);
  return finished.step('90 days pass', (later) => later.wait(90));
}

/** Returns the play 90 days after all is delivered and paid. */
export const playUntilAllIsOver = (played: Played): Promise<Play> =>
  getOrAdd(laterPlays, played.play, () => finishAndWait(played));
