import type { Map, OrderedMap } from 'immutable';
import {
  money,
  type ActionRefKind,
  type CommandDefinition,
  type Currency,
  type DomainEvent,
  type EnterpriseId,
  type RecordedEvent,
  type Instant,
  type StreamState,
  type NewFact,
  type PersonId,
  type StreamId,
} from '@jointly/kernel';
import {
  ConfirmItem,
  EnterPayment,
  EnterTransfer,
  netDebt,
  RejectItem,
  ReverseItem,
  WriteOff,
  type AccountState,
  type EntryLine,
  type OpenAccount,
} from '../accounts';
import { openItems } from '../accounts/state/balances';
import type { Item, Match } from '../accounts/state/account';
import type { RuleSettings } from '../party-states/association/rules';
import type { Role } from '../party-states/association/roles';
import {
  accountStream,
  associationStream,
  clusterStream,
  enterpriseStream,
  associationBook,
  supplierStream,
} from '../framework/streams';
import {
  clusterCreated,
  delegateAppointed,
  enterpriseRegistered,
  founded,
  memberAdmitted,
  oilCluster,
  roleGranted,
  supplierRegistered,
} from './parties';
import { delegateOf, memberId, officers, secondTreasurer, supplierId, treasurer } from './cast';
import { coordinator, testAssociation, World, type Answer } from './world';

/** Settings of an association that differ from the defaults. */
export interface AssociationSetting {
  readonly members?: number;
  readonly currency?: Currency;
  readonly rules?: Partial<RuleSettings>;
}

/** An account of which nothing is packed, as in every story. */
export type PlainAccount = Omit<OpenAccount, 'items' | 'matches'> & {
  readonly items: OrderedMap<string, Item>;
  readonly matches: Map<string, Match>;
};

/** The fact of this type. */
type FactOf<Name> = Extract<NewFact, { fact: Name }>;
type AccountParty = { readonly kind: 'MEMBER' | 'SUPPLIER' | 'BOOK'; readonly id: string };
type EnteredItem = { kind: string; action?: { kind: ActionRefKind; id: string }; movedFrom?: { party: AccountParty } };
type PaymentDetails = Omit<CommandData<typeof EnterPayment>, 'party' | 'amount'>;
type CommandData<Definition> =
  Definition extends CommandDefinition<infer Data, infer _, infer __, infer ___> ? Data : never;

/**
 * A story is an association in memory whose members act through commands, for tests. `world.ask` sends a command.
 * `world.tell` adds events without a command, such as those that create the association, its members and their roles.
 * A second story can continue in the world of a first one. `IdField` lists the fields that `named` fills in.
 */
export class Story<IdField extends string = never> {
  readonly members: readonly EnterpriseId[];
  readonly currency: Currency;
  /** Whether a treasurer at once approves a change that `tries` or `does` only proposed. */
  approvesChanges = true;

  constructor(
    { members = 3, currency = 'ETB', rules = {} }: AssociationSetting = {},
    readonly world: World = new World(),
  ) {
    this.members = Array.from({ length: members }, (_, index) => memberId(index + 1));
    this.currency = currency;
    if (world.log.length === 0) this.found(rules);
  }

  /** The ids of the joint action. They are added to every command that has such fields. */
  get named(): Readonly<Record<string, string>> {
    return {};
  }

  /** The stream of the joint action or, if there is none, of the association. */
  get stream(): StreamId {
    return associationStream(testAssociation);
  }

  /** The events of that stream so far. */
  get events(): RecordedEvent[] {
    return this.world.log.filter(({ stream }) => stream === this.stream);
  }

  /** The facts of these types that follow from those events. */
  facts<Name extends NewFact['fact']>(...names: Name[]): FactOf<Name>[] {
    return this.world
      .facts(this.events)
      .filter((fact): fact is FactOf<Name> => names.some((name) => name === fact.fact));
  }

  account(party: string): PlainAccount {
    return this.world.state(accountStream(testAssociation, party));
  }

  /** Sends a command, which may be refused. `occurredAt` is the time when it happened, if that is earlier. */
  tries<Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
    definition: CommandDefinition<Data, State, Lookups, E>,
    data: Omit<Data, IdField>,
    actor: PersonId = coordinator,
    occurredAt = this.world.now,
  ): Answer {
    const named = Object.entries(this.named).filter(([name]) => name in definition.input.properties);
    const answer = this.world.ask(definition, { ...Object.fromEntries(named), ...data } as Data, actor, occurredAt);
    return this.approvesChanges ? this.world.approved(answer) : answer;
  }

  /** Sends a command that must be accepted. */
  does<Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
    definition: CommandDefinition<Data, State, Lookups, E>,
    data: Omit<Data, IdField>,
    actor: PersonId = coordinator,
    occurredAt = this.world.now,
  ): Answer {
    const answer = this.tries(definition, data, actor, occurredAt);
    if (answer.refusal) throw new Error(`${definition.type}: ${answer.refusal.code} ${answer.refusal.message}`);
    return answer;
  }

  /** Adds an enterprise whose delegate has all mandates. It is a member if `events` has `memberAdmitted`. */
  admit(enterpriseId: EnterpriseId, ...events: readonly DomainEvent[]): void {
    const scopes = ['COMMIT', 'BOOK', 'PLEDGE', 'VOTE'] as const;
    const delegate = delegateAppointed(delegateOf(enterpriseId), { enterpriseId, scopes });
    this.world.tell(
      enterpriseStream(testAssociation, enterpriseId),
      enterpriseRegistered(enterpriseId),
      ...events,
      delegate,
    );
  }

  grant(person: PersonId, role: Role): void {
    this.world.tell(associationStream(testAssociation), roleGranted(person, role));
  }

  /** Enters a payment by a member, or to the supplier. The command may be refused. */
  enter(id: string, minor: number, details: Partial<PaymentDetails> = {}): Answer {
    const party = partyOf(id);
    const direction = party.kind === 'SUPPLIER' ? ('OUT' as const) : ('IN' as const);
    const payment = { party, direction, paidAt: this.world.now, reference: 'Transfer 17', ...details };
    return this.world.ask(EnterPayment, { ...payment, amount: money(minor, this.currency) }, treasurer);
  }

  /** The other treasurer confirms an entry. */
  confirm(entered: Answer): Answer {
    const { kind, action, movedFrom } = entered.events.at(-1)!.data as EnteredItem;
    // Whoever confirms a payment for a joint action names that action, so that its limits are checked.
    const advance = kind === 'PAYMENT' && action && { advanceFor: action };
    return this.world.ask(
      ConfirmItem,
      { ...itemIn(entered), ...advance, ...(movedFrom && { formerParty: movedFrom.party }) },
      secondTreasurer,
    );
  }

  reject(entered: Answer): Answer {
    return this.world.ask(RejectItem, { ...itemIn(entered), reason: 'Never came.' }, secondTreasurer);
  }

  /** Enters a payment, which the other treasurer confirms. */
  pay(...paymentArguments: Parameters<Story<IdField>['enter']>): Answer {
    return this.confirm(this.enter(...paymentArguments));
  }

  /** Enters the reversal of a confirmed item. */
  entersReversal(id: string, itemId: string, dueAt?: Instant, book?: string): Answer {
    const details = { reason: 'The cheque bounced.', ...(dueAt && { dueAt }), ...(book !== undefined && { book }) };
    return this.world.ask(ReverseItem, { party: partyOf(id), itemId, ...details }, treasurer);
  }

  /** Reverses a confirmed item. The other treasurer confirms this. */
  reverse(...reversed: Parameters<Story<IdField>['entersReversal']>): Answer {
    return this.confirm(this.entersReversal(...reversed));
  }

  entersWriteOff(id: string, itemId: string, book?: string): Answer {
    const details = { reason: 'Bankrupt.', ...(book !== undefined && { book }) };
    return this.world.ask(WriteOff, { party: partyOf(id), itemId, ...details }, treasurer);
  }

  /** Writes off what is open of an item. The other treasurer confirms this. */
  writeOff(...writtenOff: Parameters<Story<IdField>['entersWriteOff']>): Answer {
    return this.confirm(this.entersWriteOff(...writtenOff));
  }

  /** Enters an opening balance: the association has this amount in the bank, and it belongs to the free reserve. */
  saves(minor: number): this {
    const opening = { amount: money(minor, this.currency), from: 'RESERVE', to: 'BANK', reason: 'Opening.' } as const;
    this.confirm(this.world.ask(EnterTransfer, opening, treasurer));
    return this;
  }

  /** The total that a party owes. Negative if the party is owed money. */
  owes(id: string): number {
    const account = this.world.state<AccountState>(accountStream(testAssociation, id));
    return account.status === 'ABSENT' ? 0 : netDebt(account);
  }

  /** The open amount of each item of a party. Positive if the party owes it. */
  openOn(id: string): Record<string, number> {
    const account = this.world.state<AccountState>(accountStream(testAssociation, id));
    if (account.status === 'ABSENT') return {};
    // What a write-off has not settled is no debt.
    const open = openItems(account).filter(({ kind }) => kind !== 'WRITE_OFF');
    return Object.fromEntries(open.map((item) => [item.itemId, Math.sign(item.minor) * item.open]));
  }

  /** The balance of the ledger accounts with this name. */
  balance(name: string | RegExp): number {
    const hasName = ({ account }: EntryLine): boolean =>
      typeof name === 'string' ? account === name : name.test(account);
    return this.entries.filter(hasName).reduce((sum, { minor }) => sum + minor, 0);
  }

  /** The lines of all postings in the ledger. */
  get entries(): EntryLine[] {
    return this.of(/^account-/).flatMap(({ data }) => (data as { lines?: EntryLine[] }).lines ?? []);
  }

  /** The events of all streams with this name. */
  of(stream: RegExp): RecordedEvent[] {
    return this.world.log.filter((event) => stream.test(event.stream));
  }

  types(): string[] {
    return this.world.log.map(({ type }) => type);
  }

  private found(rules: Partial<RuleSettings>): void {
    const { currency, world } = this;
    world.tell(
      associationStream(testAssociation),
      founded(rules, currency, world.timeZone),
      ...officers.map(([person, role]) => roleGranted(person, role)),
    );
    world.tell(clusterStream(testAssociation, oilCluster), clusterCreated);
    world.tell(supplierStream(testAssociation, supplierId), supplierRegistered(supplierId));
    for (const member of this.members) this.admit(member, memberAdmitted(member));
  }
}

/** The kind of a party follows from its id. */
function partyOf(id: string): AccountParty {
  if (id === associationBook) return { kind: 'BOOK', id };
  return { kind: id.startsWith('supplier_') ? 'SUPPLIER' : 'MEMBER', id };
}

/** The fields by which a decision names the entered item. */
function itemIn({ events }: Answer) {
  const { party, book, itemId } = events.at(-1)!.data as { party: AccountParty; book?: string; itemId: string };
  return { party, ...(book !== undefined && { book }), itemId };
}
