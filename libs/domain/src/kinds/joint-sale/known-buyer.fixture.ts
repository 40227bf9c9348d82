import type { PersonId } from '@jointly/kernel';
import { allCommands, allProposals } from '../../catalogue/catalogue';
import { lookUp } from '../../framework/proposals';
import { enterpriseStream } from '../../framework/streams';
import {
  committee,
  coordinator,
  delegateAppointed,
  kg,
  memberId,
  paper,
  SaleStory,
  testAssociation,
  treasurer,
} from '../../testing';
import { RecordSaleDeliveries } from './commands';

/** Members 1 to 3 of five promise 100 kg each. */
export class KnownBuyerStory extends SaleStory {
  override approvesChanges = false;

  constructor(setting: ConstructorParameters<typeof SaleStory>[0] = { knownBuyer: {} }) {
    super({ members: 5, ...setting });
    for (const member of [1, 2, 3]) this.promises(member, 100);
  }

  actsFor(member: number, ...people: PersonId[]): this {
    const enterpriseId = memberId(member);
    const mandates = people.map((person) => delegateAppointed(person, { enterpriseId }));
    this.world.tell(enterpriseStream(testAssociation, enterpriseId), ...mandates);
    return this;
  }

  /** Decides on the latest proposal of this kind. */
  decides(kind: string, actor: PersonId, more: object = {}, verdict: 'approve' | 'reject' = 'approve') {
    const proposal = this.events
      .map((event) => lookUp(allProposals.opened, event))
      .findLast((opened) => opened?.kind === kind)!;
    return this.world.ask(
      allCommands.find(({ type }) => type === proposal[verdict])!,
      { ...proposal.data, ...more },
      actor,
    );
  }

  contracted(): this {
    this.wait(5).decides('AWARD', committee);
    return this;
  }

  /** Enters the weights of members by their numbers. */
  sheet(weights: Record<number, number>, more: object = {}, actor = coordinator) {
    const deliveries = Object.entries(weights).map(([member, weight]) => ({
      enterpriseId: memberId(Number(member)),
      grade: 'ordinary',
      quantity: kg(weight),
    }));
    return this.tries(RecordSaleDeliveries, { deliveries, weighedAt: this.world.now, evidence: paper, ...more }, actor);
  }

  accepts(weight: number, actor = treasurer) {
    return this.decides('CHANGE', actor, {
      buyerResult: { lots: [{ grade: 'ordinary', accepted: kg(weight) }], evidence: paper },
    });
  }

  sells(): this {
    this.sheet({ 1: 100, 2: 100, 3: 100 });
    this.accepts(300);
    return this.buyerPays();
  }

  /** What each of the five members is owed, in major units. */
  get credits(): number[] {
    return this.members.map((member) => (0 - this.owes(member)) / 100);
  }
}
