// Finds the person who sent a request. A verified token gives only its "holder": a login, which is an issuer and a
// subject, with the token's time and session. Each association links that login to a person of its own.
import { Inject, Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import {
  associationId,
  getOrAdd,
  parseStreamId,
  upToEntries,
  type AssociationId,
  type PersonId,
  type StreamId,
} from '@jointly/kernel';
import type { Position } from '@jointly/event-store';
import { hasSessionEnded, identityStream, personStream, type IdentityState, type PersonState } from '@jointly/domain';
import type { TokenHolder, Installation } from '@jointly/installation';
import { filterAsync } from '../queries/filter-async';
import { PerAssociation } from '../queries/per-association';
import { Fault } from '../http/fault';
import { INSTALLATION } from '../installation/tokens';
import { keyIssuer, keysOnlyRead } from './program-keys';

/** The sender of a request, and the association that the request names. */
interface Sender {
  readonly holder: TokenHolder;
  readonly association?: string | undefined;
  /** Set once the request has written. A request that signs its own sender out is still answered. */
  readonly written?: Position;
}

interface SignedIn {
  readonly person: PersonId;
  /** The person who recorded this login, or who handed out the sign-in code for it. */
  readonly signInBy: PersonId;
  /** Set if the person signed in with a code. */
  readonly sessionId?: string | undefined;
  /** The end of the log when the person was found. The rest of the request relies on this or a later state. */
  readonly asOf?: Position;
}

/** A person of an association. */
export interface AssociationPerson extends SignedIn {
  readonly association: AssociationId;
}

const maxCachedStreams = 50_000;
const maxCachedLogins = 5_000;

/** The error both for an association that does not exist and for one in which the sender has no part. */
export const associationUnknown = (): Fault =>
  new Fault(
    'ASSOCIATION_UNKNOWN',
    'You have no role in this association, or it does not exist. Check the header Jointly-Association and your token.',
  );

const signedOutFault = ({ session }: TokenHolder): Fault =>
  new Fault(
    'UNAUTHENTICATED',
    session
      ? 'This session has ended. Sign in again with a new code.'
      : 'You were signed out on all devices after this token was issued. Get a new one.',
    401,
  );

/** Drops a token's time and session, and keeps only its login. A sign-out does not end the login itself. */
const toLogin = ({ issuer, subject }: TokenHolder): TokenHolder => ({ issuer, subject });

const wasIssuedAtOrBefore = ({ issuedAt }: TokenHolder, time: string): boolean =>
  issuedAt !== undefined && issuedAt <= Date.parse(time);

/**
 * Finds the person behind a token in an association. This is read from the log and not from a read model: the identity
 * stream of the login names the person, and the person's stream shows whether they were erased.
 */
@Injectable()
export class Viewers {
  private readonly streams = new LRUCache<string, StreamId>(upToEntries(maxCachedStreams));
  private readonly peopleByLogin = new LRUCache<string, PerAssociation<PersonId>>(upToEntries(maxCachedLogins));

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /**
   * The person and their association: the one that the request names, or the only one that the holder belongs to.
   * @throws Fault ASSOCIATION_UNKNOWN, also for an association to which the holder does not belong; UNAUTHENTICATED
   */
  async identify({ holder: sender, association: requestedAssociation, written }: Sender): Promise<AssociationPerson> {
    // After a write, the token's time is ignored, so that a request that signs its own sender out is still answered.
    const holder = written === undefined ? sender : toLogin(sender);
    const association =
      requestedAssociation === undefined
        ? (sender.session?.association ?? (await this.findOnlyAssociation(holder)))
        : readAssociation(requestedAssociation);
    const signedIn = association && (await this.findSignedIn(holder, association));
    if (signedIn) return { association, ...signedIn, sessionId: sender.session?.id };
    if (await this.wasSignedOut(holder, association)) throw signedOutFault(holder);
    throw associationUnknown();
  }

  /** Whether the token was refused only because of a sign-out. In that case its login still belongs to a person. */
  private async wasSignedOut(holder: TokenHolder, association: AssociationId | undefined): Promise<boolean> {
    if (association) return (await this.personOf(toLogin(holder), association)) !== undefined;
    const associationsOfLogin = await this.associationsOf(toLogin(holder));
    const associationsOfToken = await this.associationsOf(holder);
    return associationsOfLogin.length > associationsOfToken.length;
  }

  private async findOnlyAssociation(holder: TokenHolder): Promise<AssociationId | undefined> {
    const associations = await this.associationsOf(holder);
    if (associations.length <= 1) return associations[0];
    const ids = associations.join(', ');
    throw new Fault('ASSOCIATION_UNKNOWN', `You act in ${ids}. Name one of them in the header Jointly-Association.`);
  }

  /** The associations that registered the holder. */
  async associationsOf(holder: TokenHolder): Promise<AssociationId[]> {
    const { installation } = this;
    const login = toLogin(holder);
    // `PerAssociation` caches the login's person in each association, and reads it again after new events there. The
    // last line drops the associations in which this token was signed out.
    const follow = () => new PerAssociation(installation, (association) => this.personOf(login, association));
    const people = await getOrAdd(this.peopleByLogin, JSON.stringify(login), follow).at(
      await installation.models.head(),
    );
    return filterAsync([...people.keys()].sort(), (association) => this.personOf(holder, association));
  }

  /** Returns the holder's person. Undefined if the holder does not belong to the association, or if it is unknown. */
  async personOf(holder: TokenHolder, association: AssociationId): Promise<PersonId | undefined> {
    return (await this.findSignedIn(holder, association))?.person;
  }

  private async findSignedIn(holder: TokenHolder, association: AssociationId): Promise<SignedIn | undefined> {
    // A key is never a person, even if somebody has registered it as a login.
    if (holder.issuer === keyIssuer) throw keysOnlyRead();
    if (this.installation.models.isErased(association)) return undefined;
    const stream = this.getIdentityStream(holder, association);
    const { executor } = this.installation;
    const asOf = await executor.head();
    // Both states are read as of the same position in the log, whichever revision their streams have there.
    const anyRevision = undefined;
    const identity = await executor.load<IdentityState>(stream, anyRevision, asOf);
    // `codeFrom` is the person who handed out the code, if this login came from a sign-in code.
    const { personId: person, codeFrom } = identity.state;
    if (!person) return undefined;
    const { state } = await executor.load<PersonState>(personStream(association, person), anyRevision, asOf);
    const { status, login, tokensEndedAt } = state;
    if (holder.session && hasSessionEnded(state, holder.session)) return undefined;
    if (tokensEndedAt && wasIssuedAtOrBefore(holder, tokensEndedAt)) return undefined;
    // After a login was corrected, the old login's identity stream still names the person for a moment. The person's
    // own state names the new login by then, so the old login gets no `signInBy` and is refused.
    const findRecorderOfLogin = () => (login?.identity === parseStreamId(stream).id ? login.by : undefined);
    const signInBy = codeFrom ?? findRecorderOfLogin();
    return status === 'REGISTERED' && signInBy ? { person, signInBy, asOf } : undefined;
  }

  private getIdentityStream({ issuer, subject }: TokenHolder, association: AssociationId): StreamId {
    const key = JSON.stringify([association, issuer, subject]);
    return getOrAdd(this.streams, key, () =>
      identityStream(association, this.installation.keys.secrets.identityKey(association, issuer, subject)),
    );
  }
}

/** The id that a client sent; undefined if it can't be an association's id. */
export function readAssociation(id: string): AssociationId | undefined {
  try {
    return associationId(id);
  } catch {
    return undefined;
  }
}
