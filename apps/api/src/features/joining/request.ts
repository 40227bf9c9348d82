// Defines a request to join an association, and works out its status. What the person typed is kept in an encrypted
// file, outside the event log. When a coordinator passes the request on to a second officer, the log gets a mandate for
// it: the person's right to act for a member, which still awaits approval. From then on, the status follows mostly from
// that mandate.
import type { JoinDetails, JoinFailure } from '@jointly/console-contract';
import { daysToJoin, listMandatesOfRequest, type Mandate } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, type EnterpriseId, type Instant, type PersonId } from '@jointly/kernel';
import { loadEnterprise } from '../../core/queries/states';

/** The most requests that can be open in an association. */
export const mostOpenRequests = 200;

/** A request ends after an officer has typed this many wrong numbers. Guessing thus succeeds once in 1,800 times. */
export const mostWrongTries = 5;

export interface StoredRequest {
  /** A hash of the secret that the person's browser or app keeps. */
  readonly id: string;
  readonly askedAt: Instant;
  /**
   * Four digits that only the person is shown. An officer needs them to approve. No other open request has the same.
   */
  readonly number: string;
  /** Removed once the request is no longer open. */
  readonly details?: JoinDetails | undefined;
  /** The person who was signed in in the browser that asked. */
  readonly askedBy?: PersonId;
  /** The enterprise for which a coordinator passed it on last. */
  readonly enterpriseId?: EnterpriseId;
  /** The person who was entered for it. If it is passed on again, no second entry is made. */
  readonly newPersonId?: PersonId;
  /** The wrong numbers that were tried. A form that is sent twice counts once. */
  readonly wrongNumbers?: readonly string[];
  readonly isDismissed?: boolean;
}

/** In these states, officers can still decide on a request. */
const openStatuses = ['WAITING', 'PASSED_ON', 'REFUSED_BY_FIRM'] as const;

type Status = (typeof openStatuses)[number] | JoinFailure | 'APPROVED';

export interface JoinRequest extends StoredRequest {
  readonly status: Status;
  readonly lapsesAt: Instant;
  /** The mandate for which it was passed on last. */
  readonly mandate: Mandate | undefined;
}

export type OpenRequest = JoinRequest & { readonly details: JoinDetails };

export const isOpen = (request: JoinRequest): request is OpenRequest =>
  request.details !== undefined && openStatuses.some((status) => status === request.status);

/** Whether a coordinator can now match the request with a member, and so pass it on for approval. */
export const awaitsMatch = (request: JoinRequest): request is OpenRequest =>
  isOpen(request) && request.status !== 'PASSED_ON';

function determineStatus(request: StoredRequest, mandates: readonly Mandate[], hasLapsed: boolean): Status {
  const newest = mandates.at(-1);
  // `awaits` is set for as long as no second officer has confirmed the mandate.
  if (newest && !newest.awaits) return 'APPROVED';
  if ((request.wrongNumbers?.length ?? 0) >= mostWrongTries) return 'WRONG_NUMBER';
  if (request.isDismissed || newest?.request?.ending === 'REFUSED') return 'REFUSED';
  const wasRefusedByFirm = mandates.some((mandate) => mandate.request?.ending === 'REFUSED_BY_FIRM');
  if (hasLapsed) return wasRefusedByFirm ? 'REFUSED' : 'LAPSED';
  // After a restore, the log may no longer have the decision by which the request ended.
  if (!request.details) return 'LAPSED';
  if (newest && !newest.endedAt) return 'PASSED_ON';
  return wasRefusedByFirm ? 'REFUSED_BY_FIRM' : 'WAITING';
}

/** Adds what the log says about a request. */
export async function withStatus(request: StoredRequest, models: ReadModels): Promise<JoinRequest> {
  const { id, enterpriseId, askedAt } = request;
  const mandates = enterpriseId ? listMandatesOfRequest(await loadEnterprise(enterpriseId, models), id) : [];
  const lapsesAt = daysAfter(askedAt, daysToJoin);
  const status = determineStatus(request, mandates, lapsesAt <= models.clock.now());
  return { ...request, status, lapsesAt, mandate: mandates.at(-1) };
}
