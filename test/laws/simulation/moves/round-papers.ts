// Suppliers' papers that change what members are charged in a round.
import * as domain from '@jointly/domain';
import { etb, paper } from '@jointly/domain/testing';
import { money } from '@jointly/kernel';
import { buyerId } from '../founding';
import type { Play } from '../play';
import type { Detours } from './course';
import { articlesOf, billRound, roundOf } from './round-billing';

const nextNumber = (play: Play, roundId: string): string => `paper-${play.ids(roundId, 'invoiceId').length}`;

function recordDriversBill(play: Play, roundId: string): void {
  const freeLines = [{ name: 'Transport', amount: etb(10), taxRate: '0', borneBy: 'MEMBERS' as const }];
  const bill = { roundId, supplierId: buyerId, number: nextNumber(play, roundId), lines: [], freeLines };
  play.officer(domain.RecordRoundInvoice, { ...bill, freight: etb(0), total: etb(10), evidence: paper });
  billRound(play, roundId);
}

/** The tax takes bills above the most of their baskets. */
function recordHigherTax(play: Play, roundId: string): void {
  const round = roundOf(play, roundId);
  if (!round.receipt) return;
  const expected = domain.uninvoiced(round, articlesOf(play, roundId));
  const taxed = { ...expected, lines: expected.lines.map((line) => ({ ...line, taxRate: '0.25' })) };
  play.officer(domain.RecordRoundInvoice, {
    roundId,
    number: nextNumber(play, roundId),
    lines: taxed.lines.map(({ article, quantity, taxRate }) => ({ article, quantity, taxRate })),
    freight: money(taxed.freight, 'ETB'),
    total: money(domain.calculateInvoiceGross(round, taxed), 'ETB'),
    evidence: paper,
  });
}

export const otherPapers: Detours = {
  'a driver’s bill comes before the invoice': recordDriversBill,
  'the invoice has a higher rate of tax': recordHigherTax,
};
