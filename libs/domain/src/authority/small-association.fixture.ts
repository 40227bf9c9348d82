import { type PersonId } from '@jointly/kernel';
import { EnterPayment } from '../accounts';
import { associationStream, enterpriseStream } from '../framework/streams';
import { holdsRole, type Role } from '../party-states/association/roles';
import type { ActiveAssociation } from '../party-states/association/state';
import {
  AssetStory,
  coordinator,
  decidingCommand,
  delegateAppointed,
  delegateOf,
  etb,
  memberId,
  officers,
  paper,
  testAssociation,
  treasurer,
  type Answer,
} from '../testing';
import { lookUp } from '../framework/proposals';
import { allProposals } from '../catalogue/catalogue';

export const own = memberId(1);
export const hers = memberId(2);
export const other = memberId(3);
export const outsider = delegateOf(other);

/** The coordinator acts for the first member, and the treasurer for the second. Only these officers stay. */
export class SmallAssociation extends AssetStory {
  constructor(staying: readonly PersonId[] = [coordinator, treasurer]) {
    super({ shareCapital: { shares: 100, capPercent: 100 } });
    this.approvesChanges = false;
    this.knows(treasurer);
    for (const [personId, role] of officers.filter(([person]) => !staying.includes(person)))
      this.world.tell(associationStream(testAssociation), { type: 'RoleRevoked', data: { personId, role } });
    this.appoint(coordinator, own).appoint(treasurer, hers);
  }

  appoint(person: PersonId, enterpriseId: typeof own): this {
    const mandate = delegateAppointed(person, { enterpriseId });
    this.world.tell(enterpriseStream(testAssociation, enterpriseId), mandate);
    return this;
  }

  /** Sends the command that decides on the proposal, as the mutation `decide` does. */
  decides({ events }: Answer, actor: PersonId, memberId?: string, step: 'approve' | 'reject' = 'approve'): Answer {
    const proposal = lookUp(allProposals.opened, events.at(-1)!)!;
    const data = { ...proposal.data, ...(memberId && { memberId }) };
    const { definition, input } = decidingCommand(proposal[step], { ...proposal, data });
    return this.world.ask(definition, input, actor);
  }

  holds(person: PersonId, role: Role): boolean {
    const { grants } = this.world.state<ActiveAssociation>(associationStream(testAssociation));
    return holdsRole(grants, person, [role], this.world.now);
  }

  receives(actor: PersonId, more: object = { evidence: paper }): Answer {
    const payment = { party: { kind: 'MEMBER', id: own }, direction: 'IN', amount: etb(10), ...more } as const;
    return this.tries(EnterPayment, { ...payment, paidAt: this.world.now, reference: 'Dues' }, actor);
  }
}

export const codeOf = ({ refusal }: Answer) => refusal?.code;
export const typesOf = ({ events }: Answer) => events.map(({ type }) => type);
export const markOf = ({ events }: Answer) => events[0]?.metadata.lookups?.['withoutThirdOfficer'];
