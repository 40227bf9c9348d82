import * as domain from '@jointly/domain';
import { etb, kg, supplierId } from '@jointly/domain/testing';
import { members } from '../founding';
import { created, type Play } from '../play';
import type { Detours } from './course';
import { assetOf, nextSlot } from './machine-bookings';
import { days, later } from '@jointly/kernel';

function schedule(play: Play, assetId: string) {
  const slot = nextSlot(play);
  const plan = { title: 'Pressing', ...slot, joiningEndsAt: slot.start, capacity: kg(500), estimatedCost: etb(100) };
  const sharing = play.dice.pick(['PROPORTIONAL', 'EQUAL']);
  const run = { assetId, runId: created(play.officer(domain.ScheduleRun, { assetId, ...plan, sharing }), 'runId') };
  const joiners = play.dice.most(members);
  for (const enterpriseId of joiners) play.member(domain.JoinRun, { ...run, enterpriseId, quantity: kg(30) });
  return { run, joiners, sharing };
}

export const runDetours: Detours = {
  'a joint run is called off': (play, assetId) => {
    const { run, joiners, sharing } = schedule(play, assetId);
    const slot = nextSlot(play);
    play.officer(domain.MoveRun, {
      ...run,
      start: later(slot.start, days(2)),
      end: later(slot.end, days(2)),
      joiningEndsAt: later(slot.start, days(2)),
    });
    play.officer(domain.CorrectRunTerms, { ...run, capacity: kg(400), sharing, estimatedCost: etb(90) });
    play.member(domain.LeaveRun, { ...run, enterpriseId: play.dice.pick(joiners) });
    play.officer(domain.CancelRun, run);
  },
  'members share a run': (play, assetId) => {
    const { run, joiners } = schedule(play, assetId);
    play.wait(0.25);
    const absent = joiners.filter(() => play.dice.oneIn(5));
    play.officer(domain.CompleteRun, { ...run, cost: etb(play.dice.typed(100)), supplierId, absent });
  },
  'the absentees and the supplier of a run are corrected': (play, assetId) => {
    const run = assetOf(play, assetId).runs.findLast(({ bill }) => bill !== undefined);
    if (!run) return;
    const absent = [...run.participants.keys()].filter(() => play.dice.oneIn(3));
    const creditor = run.bill?.supplierId === undefined && { supplierId };
    play.officer(domain.CorrectCompletedRun, { assetId, runId: run.runId, absent, ...creditor });
  },
  'the cost of a run is corrected': (play, assetId) => {
    const cost = etb(play.dice.pick([400, 70]));
    play.officer(domain.CorrectRunCost, { assetId, runId: play.anyId(assetId, 'runId'), cost });
  },
};
