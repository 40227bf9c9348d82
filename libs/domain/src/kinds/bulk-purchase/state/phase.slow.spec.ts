import * as fc from 'fast-check';
import type { RecordedEvent } from '@jointly/kernel';
import { bulkPurchaseStream } from '../../../framework/streams';
import { committee, PurchaseStory, testAssociation, supplierId } from '../../../testing';
import * as commands from '../commands';
import type { BulkPurchaseEvent } from '../events';
import { evolveBulkPurchase } from './evolve';
import { derivePurchasePhase, type BulkPurchasePhase } from './phase';
import { noPurchase } from './purchase';

/** The phases that can follow each phase. `derivePurchasePhase` never moves in any other way. */
const phaseTransitions: Readonly<Record<BulkPurchasePhase, readonly BulkPurchasePhase[]>> = {
  DRAFT: ['OPEN', 'POOLED', 'FAILED', 'CANCELLED'],
  OPEN: ['POOLED', 'TENDERING', 'FAILED', 'CANCELLED'],
  // If the terms change, demand is opened again.
  POOLED: ['DRAFT', 'OPEN', 'TENDERING', 'FAILED', 'CANCELLED'],
  TENDERING: ['OPEN', 'AWARDED', 'FAILED', 'CANCELLED'],
  // If an award is rejected, the offers stay valid.
  AWARDED: ['TENDERING', 'COMMITTING', 'FAILED', 'CANCELLED'],
  // If the awarded supplier will not deliver, the next best offer is proposed.
  COMMITTING: ['TENDERING', 'ORDERED', 'FAILED', 'CANCELLED'],
  ORDERED: ['DELIVERING', 'SETTLING', 'CANCELLED'],
  DELIVERING: ['SETTLING', 'CANCELLED'],
  // A later delivery or a withdrawn inspection opens the delivery again.
  SETTLING: ['DELIVERING', 'CLOSED', 'CANCELLED'],
  CLOSED: ['DELIVERING', 'SETTLING'],
  FAILED: [],
  CANCELLED: [],
};

/** What somebody may try at any time; what the purchase does not allow is refused or throws, and changes nothing. */
const steps: Record<string, (story: PurchaseStory) => void> = {
  invite: (story) => void story.invite(),
  demand: (story) => story.members.forEach((member) => void story.demandOf(member, '200')),
  change: (story) => {
    const { demandClosesAt, commitmentsCloseAt } = new PurchaseStory().wait(100).terms;
    const terms = { ...story.terms, demandClosesAt, commitmentsCloseAt };
    story.does(commands.ChangeTerms, { terms, termsVersion: story.purchase.termsVersion });
  },
  close: (story) => void story.does(commands.CloseDemand, {}),
  baseline: (story) => void story.baseline(),
  offer: (story) => void story.offer(),
  award: (story) => {
    const offerId = story.purchase.offers.keySeq().last() ?? 'offer_none';
    story.does(commands.AwardDirectly, { offerId, reason: 'The only one.' });
  },
  approve: (story) => void story.does(commands.ApproveAward, {}, committee),
  commit: (story) => story.members.forEach((member) => void story.commitmentOf(member, '200')),
  confirm: (story) => void story.does(commands.ConfirmPurchase, {}),
  deliver: (story) => void story.deliver('300'),
  complete: (story) => void story.does(commands.DeclareDeliveryComplete, {}),
  settle: (story) => {
    story.invoice([{ kind: 'GOODS', minor: 300_00 }]);
    for (const charge of story.purchase.charges.values()) story.pay(charge.enterpriseId, charge.amount.minor);
    story.pay(supplierId, 300_00);
  },
  cancel: (story) => void story.does(commands.CancelBulkPurchase, { reason: 'No more.' }),
  wait: (story) => story.wait(12).world.tick(bulkPurchaseStream(testAssociation, story.id)),
};

function phasesOf(story: PurchaseStory): (BulkPurchasePhase | undefined)[] {
  const stream = bulkPurchaseStream(testAssociation, story.id);
  let state = noPurchase;
  return story.world.log
    .filter((event) => event.stream === stream)
    .map((event) =>
      derivePurchasePhase((state = evolveBulkPurchase(state, event as RecordedEvent<BulkPurchaseEvent>))),
    );
}

function tell(names: readonly string[]): PurchaseStory {
  const story = new PurchaseStory().open();
  for (const name of names)
    try {
      steps[name]!(story);
    } catch {
      // Refused: the story goes on.
    }
  return story;
}

const inOrder = Object.keys(steps).filter((name) => !['change', 'cancel', 'wait'].includes(name));

describe('the phase of a bulk purchase', () => {
  it('reaches the last phase when all steps are done in order', () => {
    expect(new Set(phasesOf(tell(inOrder)))).toEqual(
      new Set([
        'DRAFT',
        'OPEN',
        'POOLED',
        'TENDERING',
        'AWARDED',
        'COMMITTING',
        'ORDERED',
        'DELIVERING',
        'SETTLING',
        'CLOSED',
      ]),
    );
  });

  it('follows only declared transitions, for any order of commands', async () => {
    const detours = fc.array(fc.tuple(fc.nat(inOrder.length), fc.constantFrom(...Object.keys(steps))), {
      maxLength: 8,
    });
    await fc.assert(
      fc.property(detours, (extra) => {
        const names = [...inOrder];
        for (const [place, name] of extra) names.splice(place, 0, name);
        const phases = phasesOf(tell(names));
        phases.slice(1).forEach((phase, index) => {
          const before = phases[index]!;
          if (phase !== before) expect(phaseTransitions[before]).toContain(phase);
        });
      }),
      { numRuns: 150 },
    );
  });
});
