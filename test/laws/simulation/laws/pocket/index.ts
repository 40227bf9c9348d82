// Law 1, the law of the pocket. What members and the association are said to have paid is what outsiders charged for
// all that was used up or lost. The results are compared with the postings, the accounts and the members' invoices.
import { uniqBy } from 'es-toolkit';
import { isJointAction } from '@jointly/domain';
import { listPostings } from '../../books';
import { listEvents } from '../../deeds/records';
import { Dice } from '../../dice';
import { withFigures, type Figures } from '../../figures';
import { members } from '../../founding';
import { recordOf } from '../../moves/record';
import type { Play } from '../../play';
import { Breach, type Law } from '../law';
import { checkComparisons } from './comparisons';
import { checkMember } from './member';
import { checkMoneyThatCame } from './money-that-came';
import { checkDays, checkOutsiders } from './outsiders';
import { narrowToMember, readPocket } from './pocket';
import { checkMemberDebts } from './record';
import { playSequel } from './sequel';
import { checkLeftovers, checkUncounted } from './uncounted';

export const pocket: Law = {
  title: 'Law 1, pocket',
  async check({ history, play, figures }) {
    await checkPlay(play, figures);
    const sequel = playSequel(play, new Dice(history.seed + 1));
    await withFigures(sequel.world, (laterFigures) => checkPlay(sequel, laterFigures)).catch((error: unknown) => {
      throw error instanceof Breach ? new Breach(error.message, sequel) : error;
    });
  },
};

async function checkPlay(play: Play, figures: Figures): Promise<void> {
  const lines = await figures.results.lines();
  const records = listEvents(play.world, 'JointActionRecorded').map(({ data }) => ({
    action: { kind: 'recordedAction', id: data.recordId } as const,
  }));
  const actions = [...lines, ...records, ...listPostings(play.world)]
    .flatMap(({ action }) => action ?? [])
    .filter(isJointAction);
  const pockets = uniqBy(actions, ({ id }) => id).map((action) => readPocket(play, action, lines));
  for (const whole of pockets) {
    for (const member of members) {
      checkMember(narrowToMember(whole, member), whole);
      checkComparisons(narrowToMember(whole, member), whole);
    }
    checkOutsiders(whole);
    checkMoneyThatCame(whole);
    checkDays(whole);
    checkUncounted(whole);
  }
  checkLeftovers(pockets);
  for (const { action } of records) checkMemberDebts(recordOf(play, action.id));
}
