import { days, later, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import type { Action } from '../accounts/events';
import * as disputes from '../dispute';
import { disputeStream } from '../framework/streams';
import { delegateOf, treasurer } from './cast';
import type { Story } from './story';
import { idIn, testAssociation, type Answer } from './world';

/** Mediators have no part in any joint action. */
export const mediator = 'person_mediator' as PersonId;
export const secondMediator = 'person_mediator2' as PersonId;

interface Disputed {
  readonly enterpriseId: EnterpriseId;
  readonly lineId: string;
  readonly action: Action;
  /** By default, it is due now. */
  readonly dueAt?: Instant;
}

/**
 * Sends the commands of disputes for specs. Each method returns the answer to its command, accepted or refused.
 */
export class Disputes {
  constructor(private readonly story: Story<'assetId' | 'actionId'> | Story<'saleId'> | Story) {
    for (const person of [mediator, secondMediator]) story.grant(person, 'MEDIATOR');
  }

  /** A member disputes a line of its account. */
  opens(
    { action, dueAt = this.story.world.now, ...subject }: Disputed,
    overrides: object = {},
    actor = delegateOf(subject.enterpriseId),
  ): Answer {
    // What the API would add from the log: the disputed item, and who recorded it.
    const line = { action, dueAt, handledBy: [treasurer] };
    const claim = {
      ...subject,
      reason: 'WRONG_FIGURE' as const,
      statement: 'The meter stood still.',
      line,
      ...overrides,
    };
    return this.story.world.ask(disputes.OpenDispute, claim, actor);
  }

  /** The state of the dispute with this id, or of the one that this answer opened. */
  at(opened: Answer | string): disputes.Dispute {
    const id = typeof opened === 'string' ? opened : idIn(opened, 'disputeId');
    return this.story.world.state(disputeStream(testAssociation, id));
  }

  withdraws(opened: Answer, actor: PersonId, overrides: object = {}): Answer {
    const { disputeId, enterpriseId } = this.at(opened).of;
    return this.story.world.ask(disputes.WithdrawDispute, { disputeId, enterpriseId, ...overrides }, actor);
  }

  adds(opened: Answer, actor: PersonId): Answer {
    const { disputeId, enterpriseId } = this.at(opened).of;
    const input = { disputeId, enterpriseId, statement: 'I was there.' };
    return this.story.world.ask(disputes.AddDisputeStatement, input, actor);
  }

  proposes(opened: Answer, outcome: object = {}, actor = mediator): Answer {
    const { lineId: _, ...subject } = this.at(opened).of;
    return this.story.world.ask(
      disputes.ProposeDisputeOutcome,
      { ...subject, ...outcome, grounds: 'As both sides say.' },
      actor,
    );
  }

  approves(proposed: Answer, actor = secondMediator): Answer {
    return this.story.world.ask(disputes.ApproveDisputeOutcome, pickOutcomeIds(proposed), actor);
  }

  turnsDown(proposed: Answer): Answer {
    const input = { ...pickOutcomeIds(proposed), reason: 'The meter was right.' };
    return this.story.world.ask(disputes.TurnDownDisputeOutcome, input, secondMediator);
  }

  /** One mediator proposes an outcome, and another approves it. */
  decides(opened: Answer, outcome: object = {}): Answer {
    return this.approves(this.proposes(opened, outcome));
  }

  /** Moves the clock and records the dispute's deadlines that have passed. */
  wait(dayCount: number, opened: Answer): this {
    const { world } = this.story;
    world.now = later(world.now, days(dayCount));
    world.tick(disputeStream(testAssociation, idIn(opened, 'disputeId')));
    return this;
  }
}

/** The fields by which a decision names the proposed outcome. */
function pickOutcomeIds({ events }: Answer) {
  const { disputeId, enterpriseId, action, outcomeId } = events.at(-1)!.data as Proposed;
  return { disputeId, enterpriseId, action, outcomeId };
}
type Proposed = disputes.RecordedDisputeEvent<'DisputeOutcomeProposed'>['data'];
