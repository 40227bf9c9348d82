// Sets a machine up with one command. Its uses are billed as booked, or entered from the logbook.
import * as domain from '@jointly/domain';
import { custodian, easyRules, hourlyTariff, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { toMoney, type Case, type Way } from './cases';
import { describeHire } from './invoice';

export function setUpMachine(play: Play, papers: Case, rules: Partial<domain.AccessRules> = {}): string {
  const { tariff, hireRate } = describeHire(papers);
  const answer = play.officer(domain.RegisterAsset, {
    clusterId: oilCluster,
    title: 'Press',
    kind: 'EQUIPMENT',
    owner: { kind: 'ASSOCIATION' },
    custodians: [custodian],
    rules: { ...easyRules, isBilledAsBooked: true, isInvoicedMonthly: true, ...rules },
    acquisition: { price: toMoney(0), salvage: toMoney(0), lifeYears: 10, acquiredAt: play.now, isAlreadyOwned: true },
    tariff: { ...hourlyTariff, ...tariff },
    hireRate: { per: 'HOUR', ...hireRate, quotedAt: play.now },
    comparisonEvidence: receipt,
  });
  return created(answer, 'assetId');
}

function setUpWithCost(play: Play, papers: Case, rules?: Partial<domain.AccessRules>): string {
  const assetId = setUpMachine(play, papers, rules);
  const cost = { ...describeHire(papers).cost, supplierId, evidence: paper };
  play.officer(domain.RecordAssetCost, { assetId, category: 'MAINTENANCE', variable: false, ...cost });
  return assetId;
}

export function useInTurn(
  play: Play,
  { rows }: Case,
  assetId: string,
  records: { isBooked: boolean; hasLogbook: boolean },
): void {
  for (const { enterpriseId, quantity: hours } of rows) {
    const slot = { start: play.now, end: play.inDays(hours / 24) };
    if (records.isBooked) play.member(domain.RequestBooking, { assetId, enterpriseId, ...slot });
    play.world.passTime(slot.end);
    if (records.hasLogbook)
      play.officer(domain.RecordPastUse, { assetId, enterpriseId, startsAt: slot.start, endsAt: slot.end });
  }
}

export const shortMachine = (records: Parameters<typeof useInTurn>[3]): Partial<Way> => ({
  MACHINE: (play, papers) => {
    const assetId = setUpWithCost(play, papers);
    useInTurn(play, papers, assetId, records);
  },
});

/** Two pieces for an hour are the same as one piece for two hours. */
export const byPieces: Partial<Way> = {
  MACHINE(play, papers) {
    const assetId = setUpWithCost(play, papers, { pieces: 20 });
    const times = { startsAt: play.now, endsAt: play.inDays(1 / 24) };
    play.world.passTime(times.endsAt);
    for (const { enterpriseId, quantity: pieces } of papers.rows)
      play.officer(domain.RecordPastUse, { assetId, enterpriseId, ...times, pieces });
  },
};
