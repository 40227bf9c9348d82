import {
  days,
  later,
  systemActor,
  type Currency,
  type EnterpriseId,
  type Instant,
  type PersonId,
  type StreamId,
} from '@jointly/kernel';
import { netDebt, PostObligation, type AccountState } from '../accounts';
import * as consortia from '../kinds/consortium';
import type { Choice, Consortium, Motion, Outcome } from '../kinds/consortium';
import { accountStream, consortiumStream, enterpriseStream, fundingStream, personStream } from '../framework/streams';
import type { Rule, RuleName } from '../book-owner/schemas';
import { committee, delegateOf, memberId, secondTreasurer, treasurer } from './cast';
import { enterpriseRegistered, oilCluster, paper, personRegistered } from './parties';
import { Story } from './story';
import { coordinator, idIn, testAssociation, type Answer, type World } from './world';

/** A share costs 20,000. Each member has one vote, however many shares it has. */
const usual: Readonly<Partial<Record<RuleName, string>>> = {
  FEWEST_MEMBERS: '2',
  SHARE_PRICE: '20000',
  VOTES_BY_SHARES: '0',
  NOTICE_DAYS: '7',
  QUORUM: '1/2',
  SECOND_QUORUM: '0',
  MAJORITY: '1/2',
  PROXIES: '2',
  EXIT_NOTICE_DAYS: '90',
  EXIT_PAID_DAYS: '180',
};

/** The usual rules of the statutes, changed by `own` and followed by `more`. */
export const rulesWith = (own: Readonly<Partial<Record<RuleName, string>>> = {}, ...more: readonly Rule[]): Rule[] => [
  ...Object.entries({ ...usual, ...own }).map(([rule, value], place) => ({
    rule: rule as RuleName,
    value,
    clause: `art. ${place + 1}`,
  })),
  ...more,
];

export interface ConsortiumSetting {
  readonly members?: number;
  readonly currency?: Currency;
  readonly rules?: readonly Rule[];
  /** The law that the statutes follow. */
  readonly rulePackId?: string;
  /** The currency of the amounts in the statutes, with its rate. Absent if it is the association's. */
  readonly exchange?: Consortium['exchange'];
  /** The consortium's phase at the start of the test. Absent if it is registered and its shares are paid. */
  readonly until?: 'PROPOSED' | 'FOUNDED';
}

/** The consortium's own record among the enterprises. */
export const theCompany = 'enterprise_company' as EnterpriseId;
/** The person whom `elects` elects as chair. */
export const officer = 'person_chair' as PersonId;

/**
 * Oil pressers found a company. By default, each has one share. `does` sends a command that must be accepted, and
 * `tries` one that may be refused.
 */
export class ConsortiumStory extends Story<'consortiumId' | 'actionId'> {
  readonly id: string;

  constructor(setting: ConsortiumSetting = {}, world?: World) {
    const { members = 4, currency = 'ETB' } = setting;
    super({ members, currency }, world);
    const { rules = rulesWith(), rulePackId, exchange, until } = setting;
    const registrationDueAt = later(this.world.now, days(180));
    const proposed = { clusterId: oilCluster, title: 'REOP plc', registrationDueAt, rules: [...rules] };
    const optionalFields = { ...(rulePackId !== undefined && { rulePackId }), ...(exchange && { exchange }) };
    this.id = idIn(this.does(consortia.ProposeConsortium, { ...proposed, ...optionalFields }), 'consortiumId');
    if (until === 'PROPOSED') return;
    for (const member of this.members) this.signs(member);
    this.does(consortia.FoundConsortium, {});
    if (until === 'FOUNDED') return;
    for (const member of this.members) this.pay(member, this.owes(member));
    this.registers();
  }

  /** These ids are added to every command of the story. */
  override get named() {
    return { consortiumId: this.id, actionId: this.id };
  }

  override get stream(): StreamId {
    return consortiumStream(testAssociation, this.id);
  }

  get consortium(): Consortium {
    return this.world.state(this.stream);
  }

  /** What a party owes in the association's book and in the consortium's own together. */
  override owes(id: string): number {
    const own = this.world.state<AccountState>(accountStream(testAssociation, id, this.id));
    return super.owes(id) + (own.status === 'OPEN' ? netDebt(own) : 0);
  }

  /** Posts an obligation to an account, as the system does when an event of another joint action requires it. */
  posts(obligation: Parameters<typeof PostObligation.decide>[0]['data']): Answer {
    return this.world.ask(PostObligation, obligation, systemActor);
  }

  signs(enterpriseId: EnterpriseId, shares = 1, more: object = {}): Answer {
    const signature = { enterpriseId, shares, statutesVersion: this.consortium.version, ...more };
    return this.tries(consortia.SignStatutes, signature, delegateOf(enterpriseId));
  }

  /** Moves the clock and records the deadlines that have passed. */
  at(time: Instant): this {
    this.world.now = time;
    this.world.tick(this.stream);
    this.world.tick(fundingStream(testAssociation, this.id));
    return this;
  }

  wait(dayCount: number): this {
    return this.at(later(this.world.now, days(dayCount)));
  }

  /** Registers a person in the association. */
  knows(person: PersonId): this {
    const stream = personStream(testAssociation, person);
    if (this.world.state<{ status: string }>(stream).status === 'ABSENT')
      this.world.tell(stream, personRegistered(person));
    return this;
  }

  /** Calls a meeting that begins in eight days and takes two hours. */
  calls(agenda: readonly Motion[], more: object = {}, by = coordinator): Answer {
    const startsAt = later(this.world.now, days(8));
    const times = { startsAt, endsAt: later(startsAt, 7_200_000) };
    const items = agenda.length > 0 ? { agenda: [...agenda] } : {};
    return this.tries(consortia.CallMeeting, { title: 'General meeting', ...times, ...items, ...more }, by);
  }

  /** Moves the clock to the beginning of the meeting. Returns the ids of its agenda items. */
  begins(called: Answer): string[] {
    if (called.refusal) throw new Error(called.refusal.message);
    const { startsAt, items } = called.events.at(-1)!.data as { startsAt: Instant; items: { itemId: string }[] };
    this.at(startsAt);
    return items.map(({ itemId }) => itemId);
  }

  votes(itemId: string, choice: Choice, ...members: readonly number[]): Answer[] {
    return members.map((member) => {
      const enterpriseId = memberId(member);
      return this.tries(consortia.CastBallot, { itemId, enterpriseId, choice }, delegateOf(enterpriseId));
    });
  }

  /** Moves the clock to the end of the meeting of this item. Returns the outcomes of its votes. */
  ends(itemId: string): Outcome[] {
    const meeting = this.consortium.meetings.find(({ items }) => items.has(itemId))!;
    this.at(meeting.endsAt);
    // The meeting is read again, since its results exist only now.
    const { items } = this.consortium.meetings.find((heldMeeting) => heldMeeting.items.has(itemId))!;
    return [...items.values()].flatMap(({ result }) => result?.outcome ?? []);
  }

  /** All members vote for these motions at a meeting. Returns the outcomes. */
  decides(...agenda: readonly Motion[]): Outcome[] {
    const items = this.begins(this.calls(agenda));
    for (const itemId of items) for (const member of this.members.keys()) this.votes(itemId, 'FOR', member + 1);
    return this.ends(items[0]!);
  }

  /** Registers the consortium as a legal person, with its own record among the enterprises. */
  registers(): this {
    const company = enterpriseRegistered(theCompany);
    const record = { ...company, data: { ...company.data, kind: 'CONSORTIUM' } };
    this.world.tell(enterpriseStream(testAssociation, theCompany), record);
    this.does(consortia.RegisterConsortium, { enterpriseId: theCompany, evidence: paper });
    return this;
  }

  elects(person = officer): this {
    this.knows(person).decides({ subject: 'ELECT', personId: person, office: 'CHAIR' });
    return this;
  }

  /** Elects the association's officers to offices of the consortium. */
  seats(): this {
    const offices = { CHAIR: coordinator, TREASURER: treasurer, MANAGER: secondTreasurer, BOARD: committee } as const;
    const elected = Object.entries(offices).map(([office, personId]) => {
      this.knows(personId);
      return { subject: 'ELECT' as const, personId, office: office as keyof typeof offices };
    });
    this.decides(...elected);
    return this;
  }
}
