import * as fc from 'fast-check';
import { coordinator, memberId, treasurer } from '../../../testing';
import { AbsorbExcessCost, InviteEnterprises, VoidInvoice } from '../commands';
import { CheeseStory } from './cheese.fixture';

describe('Recording the quantities that were handed out to members', () => {
  it('corrects the bills of 400 members, with consecutive invoice numbers', () => {
    const wants = Array.from({ length: 400 }, () => '5');
    const story = new (class extends CheeseStory {
      override invite(): this {
        if (!this.id) this.open();
        for (let from = 0; from < 400; from += 50)
          this.does(InviteEnterprises, { enterpriseIds: this.members.slice(from, from + 50) });
        return this;
      }
    })({ members: 400, wants });
    story.bill();
    story.handsOut(Object.fromEntries(story.members.map((id, index) => [id, index % 2 ? '5.3' : '4.7'])));
    expect(story.owed).toEqual(wants.map((_, index) => (index % 2 ? 53_00 : 47_00)));
    expect(story.of(/^invoiceNumbers-/).map(({ data }) => [data['first'], data['count']])).toEqual([
      [1, 400],
      [401, 400],
    ]);
  }, 180_000);

  it('gives the same bills whether it is done before or after the supplier’s invoice', async () => {
    const handOut = fc.array(fc.integer({ min: 0, max: 5_200 }), { minLength: 3, maxLength: 3 });
    const play = (before: number[][], after: number[][]) => {
      const story = new CheeseStory({ wants: ['5', '5', '5'], rules: { salesTax: '0.15', purchaseFee: '0.02' } }, [
        '11',
        '12',
        '1000',
      ]);
      const handOutAll = (gramsPerHandOut: number[][]) =>
        gramsPerHandOut.forEach((grams) =>
          story.handsOut(Object.fromEntries(grams.map((g, n) => [memberId(n + 1), String(g / 1000)]))),
        );
      handOutAll(before);
      const costs = [
        { kind: 'FREIGHT' as const, minor: 7_01 },
        { kind: 'FEE' as const, minor: 2_00 },
      ];
      const ids = [() => story.bill(), () => story.invoice(costs, 'B-2')].map((record) => {
        const invoiceId = record();
        story.tries(AbsorbExcessCost, { asLoss: true }, coordinator);
        return invoiceId;
      });
      handOutAll(after);
      return { story, ids };
    };
    const handOuts = fc.uniqueArray(handOut, { minLength: 1, maxLength: 3, selector: String });
    const holds = fc.property(handOuts, (gramsPerHandOut) => {
      fc.pre(gramsPerHandOut.every((grams) => grams.some((g) => g !== 5_000)));
      const { story, ids } = play([], gramsPerHandOut);
      const first = play([gramsPerHandOut.at(-1)!], []).story;
      const bills = (member: string) => story.bills.filter(({ enterpriseId }) => enterpriseId === member);
      for (const [index, member] of story.members.entries()) {
        // The ids of the two stories' invoices differ, so the odd cents of their five lines may go to other members.
        expect(Math.abs(story.owes(member) - first.owes(member))).toBeLessThanOrEqual(6);
        expect(bills(member).reduce((sum, { total }) => sum + total.minor, 0)).toBe(story.owes(member));
        const grams = bills(member).flatMap(({ lines }) =>
          lines.map(({ quantity = '0' }) => Math.round(Number(quantity) * 1000)),
        );
        expect(grams.reduce((sum, g) => sum + g, 0)).toBe(gramsPerHandOut.at(-1)![index]);
      }
      expect([story.balance(/^action:/), story.world.startOver()]).toEqual([0, []]);
      for (const invoiceId of ids) story.does(VoidInvoice, { invoiceId, reason: 'Wrong.' }, treasurer);
      expect([...story.owed, ...['loss', 'tax', 'reserve'].map((name) => story.balance(name))]).toEqual([
        0, 0, 0, 0, 0, 0,
      ]);
    });
    await fc.assert(holds, { seed: 48, numRuns: 25 });
  }, 120_000);
});
