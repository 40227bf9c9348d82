import { difference } from 'es-toolkit';
import { accountExcerpts } from './account-excerpts';
import { allIsListed } from './all-is-listed';
import { anyDay } from './any-day';
import { lateImport } from './any-day/bank-import';
import { anyWay, anyWayInHledger } from './any-way';
import { besideThePoint } from './beside-the-point';
import { deedsAndDebts } from './deeds-and-debts';
import { enteredAgain } from './entered-again';
import { everyReader } from './every-reader';
import { givenUp } from './given-up';
import { hidingFlattersNobody } from './hiding';
import { lateMeansLate } from './late';
import { requireSame, type Law } from './law';
import { membersWord } from './members-word';
import { mendedMistake } from './mended-mistake';
import { noDeadEnd } from './no-dead-end';
import { ownFirm } from './own-firm';
import { partsAddUp } from './parts-add-up';
import { pastDays } from './past-days';
import { periodReplay } from './period-replay';
import { pocket } from './pocket';
import { recordedAgain } from './recorded-again';
import { explainedSavings, signedYear } from './signed-year';
import { storedTotals } from './stored-totals';
import { homeStaysFresh } from './tasks/home';
import { tasksCanBeDone, tasksEnd } from './tasks/open-tasks';
import { verdict } from './verdict';
import { wasOffered } from './was-offered';
import { whoPaid } from './who-paid';

/** A backup has no checkpoints of processes, so a restored server handles the whole log again. */
export const startingOver: Law = {
  title: 'Law 8, processes that start over add nothing',
  async check({ play }) {
    const added = play.fork().world.startOver();
    requireSame(
      'The added events',
      added.map(({ type }) => type),
      [],
    );
  },
};

export const laws: readonly Law[] = [
  pocket,
  partsAddUp,
  ...besideThePoint,
  enteredAgain,
  recordedAgain,
  mendedMistake,
  noDeadEnd,
  ownFirm,
  allIsListed,
  startingOver,
  storedTotals,
  pastDays,
  everyReader,
  periodReplay,
  accountExcerpts,
  signedYear,
  explainedSavings,
  verdict,
  deedsAndDebts,
  anyWay,
  anyWayInHledger,
  wasOffered,
  anyDay,
  lateImport,
  whoPaid,
  givenUp,
  membersWord,
  lateMeansLate,
  tasksCanBeDone,
  tasksEnd,
  homeStaysFresh,
  hidingFlattersNobody,
];
export const quickLaws = laws.filter(({ isSlow }) => !isSlow);

/** These laws play a history again in other ways, which takes most of the time. */
const replayingLaws = [...besideThePoint, deedsAndDebts, anyWay, anyDay, lateImport];

/** The laws that CI can afford for every tour. */
export const cheapLaws = difference(quickLaws, replayingLaws);
