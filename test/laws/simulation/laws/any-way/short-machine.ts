// Sets a machine up with one command. Its uses are billed as booked.
import * as domain from '@jointly/domain';
import { custodian, easyRules, hourlyTariff, oilCluster, paper, supplierId } from '@jointly/domain/testing';
import { receipt } from '../../moves/record-statements';
import { created, type Play } from '../../play';
import { toMoney, toPrice, type Case, type Way } from './cases';
import { priceWithTax, sumInvoice } from './invoice';

function setUp(play: Play, papers: Case): string {
  const { priceAlone, taxRate: includedTaxRate } = papers;
  const answer = play.officer(domain.RegisterAsset, {
    clusterId: oilCluster,
    title: 'Press',
    kind: 'EQUIPMENT',
    owner: { kind: 'ASSOCIATION' },
    custodians: [custodian],
    rules: { ...easyRules, isBilledAsBooked: true, isInvoicedMonthly: true },
    acquisition: { price: toMoney(0), salvage: toMoney(0), lifeYears: 10, acquiredAt: play.now, isAlreadyOwned: true },
    tariff: { ...hourlyTariff, member: toPrice(priceWithTax(papers)) },
    hireRate: { per: 'HOUR', rate: toPrice(priceAlone), includedTaxRate, quotedAt: play.now },
    comparisonEvidence: receipt,
  });
  return created(answer, 'assetId');
}

function useMachine(play: Play, papers: Case, hasLogbook: boolean): void {
  const assetId = setUp(play, papers);
  const cost = { amount: toMoney(sumInvoice(papers)), supplierId, evidence: paper };
  play.officer(domain.RecordAssetCost, { assetId, category: 'MAINTENANCE', variable: false, ...cost });
  for (const { enterpriseId, quantity: hours } of papers.rows) {
    const slot = { start: play.now, end: play.inDays(hours / 24) };
    play.member(domain.RequestBooking, { assetId, enterpriseId, ...slot });
    play.world.passTime(slot.end);
    if (hasLogbook)
      play.officer(domain.RecordPastUse, { assetId, enterpriseId, startsAt: slot.start, endsAt: slot.end });
  }
}

export const shortMachine = ({ hasLogbook }: { readonly hasLogbook: boolean }): Partial<Way> => ({
  MACHINE: (play, papers) => useMachine(play, papers, hasLogbook),
});
