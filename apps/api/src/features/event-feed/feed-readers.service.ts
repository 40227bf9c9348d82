// Decides who may read the event feed and which events they get. Each reader's access (a "look") is recorded once a
// day.
import { randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { isShownUnder } from '@jointly/audit';
import {
  associationStream,
  feedReaderStream,
  hasLookedToday,
  holdsRole,
  findAuditPermit,
  ReadFeed,
  type ActiveAssociation,
  type FeedReaderState,
  type KeyScope,
} from '@jointly/domain';
import type { AllReadModels } from '@jointly/installation';
import { systemActor, type AssociationId, type PersonId, type StoredEvent } from '@jointly/kernel';
import { topicOf, type EventTopic } from '@jointly/read-models';
import { keyIssuer, requireActiveKey } from '../../core/auth/program-keys';
import { associationUnknown, Viewers } from '../../core/auth/viewers.service';
import type { RequestContext } from '../../core/graphql/context';
import { forbidden } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';

export interface FeedReader {
  readonly association: AssociationId;
  /** The auditor or the key. */
  readonly readerId: string;
  readonly recordedAs: { readonly actor: PersonId; readonly signInBy?: PersonId };
  /** The scopes of a program's key. An auditor has none. */
  readonly scopes?: readonly KeyScope[];
  readonly mayRead: (event: StoredEvent) => boolean;
}

const scopesByTopic: Readonly<Partial<Record<EventTopic, KeyScope>>> = {
  MONEY: 'MONEY',
  BUYING: 'JOINT_ACTIONS',
  EQUIPMENT: 'JOINT_ACTIONS',
  SELLING: 'JOINT_ACTIONS',
  CONSORTIA: 'JOINT_ACTIONS',
  PEOPLE: 'MEMBERS',
};

/** Every reader needs the currency, and has to know of a restore. */
const typesForEveryKey = ['AssociationFounded', 'LogRestored'];

/** Matches the event types that change a person's entry in the register. Programs get no other events of a person. */
const registerChangeTypes = /^(PersonRegistered|Entr|Join|Correction|Contact)/;

/**
 * Whether a program whose key has these scopes may read the event. No program gets members' votes, or events about
 * codes, logins, sessions, lost phones and messages.
 */
export function isInScopes(scopes: readonly KeyScope[], { type, stream }: StoredEvent): boolean {
  const topic = topicOf(stream);
  if (topic === 'ACCESS' || type === 'BallotCast') return false;
  if (stream.startsWith('person-') && !registerChangeTypes.test(type)) return false;
  return typesForEveryKey.includes(type) || scopes.includes(scopesByTopic[topic] ?? 'GOVERNANCE');
}

@Injectable()
export class FeedReaders {
  constructor(
    private readonly viewers: Viewers,
    @Inject(READ_MODELS) private readonly models: AllReadModels,
  ) {}

  /**
   * Identifies the reader, checks the reader's rights, and records the look before anything is shown.
   * @throws BadToken; Fault FORBIDDEN, ASSOCIATION_UNKNOWN
   */
  async admit(context: RequestContext): Promise<FeedReader> {
    const reader = await (context.holder.issuer === keyIssuer
      ? this.admitProgram(context)
      : this.admitAuditor(context));
    await this.recordLook(reader);
    return reader;
  }

  private async admitProgram({ holder, association: requestedAssociation }: RequestContext): Promise<FeedReader> {
    const { association, programKeyId: readerId, scopes } = await requireActiveKey(holder, this.models);
    if (requestedAssociation !== undefined && requestedAssociation !== association) throw associationUnknown();
    const recordedAs = { actor: systemActor };
    return { association, readerId, scopes, recordedAs, mayRead: (event) => isInScopes(scopes, event) };
  }

  /** An auditor gets the events that an export under their permit shows. */
  private async admitAuditor(context: RequestContext): Promise<FeedReader> {
    const { association, person, signInBy, asOf } = await this.viewers.identify(context);
    const { state } = await this.models.load<Partial<ActiveAssociation>>(associationStream(association), asOf);
    const grants = state.grants ?? [];
    const now = this.models.clock.now();
    const scope = findAuditPermit(grants, person, now)?.scope;
    if (!scope) throw forbidden('Only auditors, and programs with an approved key, can read the feed.');
    if (holdsRole(grants, person, ['COORDINATOR', 'TREASURER'], now))
      throw forbidden('The feed shows how each member voted, so coordinators and treasurers don’t get it. Use a key.');
    const mayRead = (event: StoredEvent): boolean => isShownUnder(scope, event);
    return { association, readerId: person, recordedAs: { actor: person, signInBy }, mayRead };
  }

  private async recordLook({ association, readerId, recordedAs }: FeedReader): Promise<void> {
    const { load, clock, execute } = this.models;
    const { timeZone } = (await load<ActiveAssociation>(associationStream(association))).state;
    const { state } = await load<FeedReaderState>(feedReaderStream(association, readerId));
    if (hasLookedToday(state, clock.now(), timeZone)) return;
    const look = { type: ReadFeed.type, association, idempotencyKey: randomUUID(), data: { readerId } };
    const { refusal } = await execute({ ...look, ...recordedAs });
    if (refusal) throw forbidden(refusal.message);
  }
}
