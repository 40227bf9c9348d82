import { randomInt } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import { mapAsync } from 'es-toolkit';
import { Subject } from 'rxjs';
import { daysToJoin } from '@jointly/domain';
import type { Installation } from '@jointly/installation';
import { daysAfter, type AssociationId, type Instant } from '@jointly/kernel';
import { requestsFileName } from '@jointly/papers';
import { EncryptedLists } from '../../core/installation/encrypted-lists';
import { INSTALLATION } from '../../core/installation/tokens';
import { loadSignIn } from '../../core/queries/states';
import { isOpen, mostOpenRequests, withStatus, type JoinRequest, type StoredRequest } from './request';

/** A request can be approved for `daysToJoin` days, and its sender has as long again to sign in. Then it is deleted. */
const keptUntil = (askedAt: Instant): Instant => daysAfter(askedAt, 2 * daysToJoin);

/**
 * Dismissed requests are kept so that their senders can be told, but only this many, so that spam can't fill the file.
 */
const mostDismissed = 2 * mostOpenRequests;

/**
 * Keeps an association's requests to join in one encrypted file that all servers share. They are not in the log, so that
 * a stranger can write nothing permanent.
 */
@Injectable()
export class JoinRequests {
  /** Emits the association after each new request. No event in the log tells of it. */
  readonly asked = new Subject<AssociationId>();
  private readonly lists: EncryptedLists<StoredRequest>;

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {
    this.lists = new EncryptedLists(installation);
  }

  /** All requests, the oldest first. The names and contacts in those that have ended are removed from the file. */
  readonly list = async (association: AssociationId): Promise<JoinRequest[]> => {
    const models = this.installation.models.of(association);
    const requests = await mapAsync(await this.read(association), (request) => withStatus(request, models));
    const endedIds = new Set(requests.filter((request) => request.details && !isOpen(request)).map(({ id }) => id));
    if (endedIds.size > 0) await this.change(association, endedIds, () => ({ details: undefined }));
    return requests;
  };

  /** Whether no further request fits. Strangers can trigger this, so the log is read only if the file looks full. */
  async isFull(association: AssociationId): Promise<boolean> {
    if (!hasNoRoom(await this.read(association))) return false;
    return hasNoRoom((await this.list(association)).filter(isOpen));
  }

  async find(association: AssociationId, id: string): Promise<JoinRequest | undefined> {
    const request = (await this.read(association)).find((stored) => stored.id === id);
    return request && withStatus(request, this.installation.models.of(association));
  }

  /** Adds a request with a new number, unless it exists or the list is full. */
  async add(association: AssociationId, request: Omit<StoredRequest, 'number' | 'askedAt'>): Promise<void> {
    const askedAt = this.installation.time.now();
    await this.write(association, (requests) => {
      if (hasNoRoom(requests) || requests.some(({ id }) => id === request.id)) return requests;
      return [...requests, { ...request, askedAt, number: drawNumber(requests) }];
    });
    this.asked.next(association);
  }

  /**
   * Changes some fields of the requests with these ids, in one step that no other server can overtake.
   * @returns all requests just before the change
   */
  change(
    association: AssociationId,
    ids: ReadonlySet<string>,
    toFields: (request: StoredRequest) => Partial<StoredRequest>,
  ) {
    return this.write(association, (requests) =>
      requests.map((request) => (ids.has(request.id) ? { ...request, ...toFields(request) } : request)),
    );
  }

  /** Removes a request, unless a coordinator has begun to pass it on for approval, which sets its `enterpriseId`. */
  async withdraw(association: AssociationId, id: string): Promise<void> {
    await this.write(association, (requests) =>
      requests.filter((request) => request.id !== id || request.enterpriseId),
    );
  }

  /** No file is read for an association that never had a link. */
  private async read(association: AssociationId): Promise<StoredRequest[]> {
    const { models, time } = this.installation;
    const { joinLink } = await loadSignIn(models.of(association));
    if (!joinLink || models.isErased(association)) return [];
    const requests = await this.lists.read(this.fileName(association));
    const isKept = ({ askedAt }: StoredRequest) => time.now() < keptUntil(askedAt);
    if (!requests.every(isKept)) await this.write(association, (stored) => stored.filter(isKept));
    return requests.filter(isKept);
  }

  private write(association: AssociationId, change: (before: StoredRequest[]) => StoredRequest[]) {
    return this.lists.change(this.fileName(association), (before) => {
      const requests = change(before);
      const surplus = new Set(requests.filter(({ isDismissed }) => isDismissed).slice(0, -mostDismissed));
      return requests.filter((request) => !surplus.has(request));
    });
  }

  private fileName(association: AssociationId): string {
    return requestsFileName(this.installation.keys.secrets, association);
  }
}

/** A request loses its `details` when it ends, so those that still have them count as open. */
const hasNoRoom = (requests: readonly StoredRequest[]): boolean =>
  requests.filter(({ details }) => details).length >= mostOpenRequests;

/**
 * Draws the four digits that only the sender is shown, and that an officer must type to approve the request. No other
 * open request has them, so one person's number never lets another person in.
 */
function drawNumber(requests: readonly StoredRequest[]): string {
  const number = String(randomInt(1_000, 10_000));
  return requests.some((request) => request.details && request.number === number) ? drawNumber(requests) : number;
}
