// Plays on after a history, with what decides savings but seldom happens by chance.
import * as domain from '@jointly/domain';
import { etb, honey, paper, price, supplierId } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import { listDebts } from '../../books';
import type { Dice } from '../../dice';
import { members } from '../../founding';
import { playHistory } from '../../history';
import { advance, reason } from '../../moves/course';
import { callPledges, raise } from '../../moves/funding';
import { machine } from '../../moves/machine';
import { pay } from '../../moves/payments';
import { enterRecord } from '../../moves/record';
import { anyStatement } from '../../moves/record-statements';
import { round } from '../../moves/round';
import { roundOf } from '../../moves/round-billing';
import type { Play } from '../../play';

function fundMachine(play: Play): string {
  const stagesUpToCall = 2;
  const assetId = advance(play, machine, machine.open(play), stagesUpToCall);
  play.wait(1);
  return advance(play, machine, assetId);
}

function retireFundedMachine(play: Play): void {
  const assetId = fundMachine(play);
  play.wait(45);
  play.officer(domain.RetireAsset, { assetId, reason, salePrice: etb(700), buyerId: supplierId });
}

function fundRepair(play: Play): void {
  const assetId = fundMachine(play);
  play.wait(1);
  raise(play, assetId);
  callPledges(play, assetId);
  const cost = { assetId, category: 'MAINTENANCE', variable: false, evidence: paper } as const;
  for (const birr of [900, play.dice.pick([300, 1200])])
    play.officer(domain.RecordAssetCost, { ...cost, amount: etb(birr) });
}

/** A member leaves some flour in the first round, and both rounds sell from the shelf. */
function sellLeftovers(play: Play): void {
  for (const leftBags of [5, 0]) {
    const stagesUpToReceipt = 3;
    play.wait(1);
    const roundId = advance(play, round, round.open(play), stagesUpToReceipt);
    const enterpriseId = play.dice.pick(members);
    const quantity = Math.max(0, Number(domain.plannedFor(roundOf(play, roundId), enterpriseId, 'FLOUR')) - leftBags);
    const taking = { enterpriseId, lines: [{ article: 'FLOUR', quantity: String(quantity) }] };
    play.officer(domain.RecordRoundHandOut, { roundId, members: [taking], evidence: paper });
    const jar = { ...honey, unitPrice: price(play.dice.pick(['60', '25', '400'])), quantity: '1' };
    play.officer(domain.RecordRoundExtra, { roundId, enterpriseId, ...jar, evidence: paper });
    advance(play, round, roundId);
  }
}

function payPartOfRecordedSale(play: Play): void {
  const recordId = enterRecord(play, anyStatement(play, 'SALE'));
  const bills = listDebts(play.world).filter(({ action, minor }) => action?.id === recordId && minor > 0);
  for (const bill of bills)
    pay(play, bill, { amount: money(Math.ceil(bill.open * play.dice.pick([0.5, 0.99])), 'ETB') });
}

const playMoves =
  (subject: string, ...moves: string[]) =>
  (play: Play) => {
    const steps = moves.map((move) => [subject, move, play.dice.below(999_999), 'plainly'] as const);
    playHistory({ seed: 0, steps }, play);
  };

const scenes = {
  'a funded machine is sold': retireFundedMachine,
  'members fund a repair': fundRepair,
  'leftovers are sold from the shelf': sellLeftovers,
  'a machine has a surplus': playMoves('machine', 'a member stays away', 'the surplus is shared out'),
  'a granted machine is scrapped': playMoves('machine', 'grants paid a part of it', 'it is retired'),
  'a fair is cancelled': playMoves('campaign', 'the town gives a grant', 'it is called off'),
  'a fair has a grant': playMoves(
    'campaign',
    'the town gives a grant',
    'posters cost more than planned',
    'runs its course',
  ),
  'crates come back': playMoves('round', 'a member returns crates', 'a member returns empties'),
  'a buyer pays a part of a recorded sale': payPartOfRecordedSale,
};

export function playSequel(play: Play, dice: Dice): Play {
  const sequel = play.fork();
  for (const [title, scene] of Object.entries(scenes))
    if (dice.oneIn(3)) sequel.step(title, scene, dice.below(999_999));
  return sequel;
}
