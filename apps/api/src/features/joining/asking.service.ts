// Serves a visitor who has opened an association's invitation link and asks to join. The visitor is not signed in, and
// is recognised by a random secret that their browser or app keeps. Once two officers have approved the request, that
// secret becomes a code that signs the visitor in.
import { hash, timingSafeEqual } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import type { JoinDetails, JoinFailure, JoinServer, JoinState, JoinVisitor } from '@jointly/console-contract';
import {
  emailSchema,
  findJoinLink,
  hasValidCodes,
  isCodeStillUsable,
  nameSchema,
  objectSchema,
  phoneSchema,
  sheetAfterRequest,
} from '@jointly/domain';
import type { Installation, ReadModels } from '@jointly/installation';
import { ifSet, inputRefusals, optional, type AssociationId, type JsonObject, type PersonId } from '@jointly/kernel';
import { readAssociation } from '../../core/auth/viewers.service';
import { costOfMillisecond } from '../../core/graphql/limits/cost';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { userError } from '../../core/graphql/types/mutation-payload';
import { INSTALLATION } from '../../core/installation/tokens';
import { loadLeaving, loadPerson, loadSignIn, requireAssociation } from '../../core/queries/states';
import { withContactsAt } from '../parties/contacts';
import { JoinRequests } from './join-requests.service';
import { isOpen, type JoinRequest } from './request';

const detailsSchema = objectSchema({
  name: nameSchema,
  firm: nameSchema,
  phone: optional(phoneSchema),
  email: optional(emailSchema),
});

/** A request is charged as 20 milliseconds of work, since it writes a file that only one server can write at a time. */
const costOfAsking = 20 * costOfMillisecond;

/** A request's id is a hash of the visitor's secret. Officers see the id, but can't work out the secret from it. */
const toRequestId = (secret: string): string => `request_${hash('sha256', secret, 'hex').slice(0, 32)}`;

/** The sign-in code of an approved request is "join.<association>.<secret>". */
const codePattern = /^join\.(\w+)\.(.+)$/;

export const isCodeOfRequest = (code: string): boolean => codePattern.test(code);

/** The pages and the endpoint for apps both use this service. */
@Injectable()
export class Asking implements JoinServer {
  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly budget: WorkBudget,
    private readonly requests: JoinRequests,
  ) {}

  /** A request outlasts its link, so its sender is answered even after the link has ended. */
  async stateOf(visitor: JoinVisitor): Promise<JoinState> {
    const association = readAssociation(visitor.association);
    if (!association) return { is: 'NO_LINK' };
    const models = this.installation.models.lastGoodOf(association);
    const request = await this.requests.find(association, toRequestId(visitor.secret));
    if (!request && !(await this.isLinkOpen(visitor, models))) return { is: 'NO_LINK' };
    const { name: associationName } = await requireAssociation(models);
    if (request) return { associationName, ...(await this.describe(request, visitor, models)) };
    return { is: (await this.requests.isFull(association)) ? 'FULL' : 'OPEN', associationName };
  }

  /** @throws Fault RATE_LIMITED */
  async ask(visitor: JoinVisitor, typed: JoinDetails, askedBy?: string): Promise<JoinState> {
    const state = await this.stateOf(visitor);
    if (state.is !== 'OPEN') return state;
    const association = visitor.association as AssociationId;
    const associationDocument = await requireAssociation(this.installation.models.lastGoodOf(association));
    const details = withContactsAt({ ...typed }, associationDocument);
    const refused = inputRefusals(detailsSchema, details).map((refusal) => userError(refusal));
    if (refused.length > 0) return { ...state, refused };
    this.spend(association);
    const request = { id: toRequestId(visitor.secret), details: details as JsonObject & JoinDetails };
    await this.requests.add(association, { ...request, ...ifSet({ askedBy: askedBy as PersonId | undefined }) });
    return this.stateOf(visitor);
  }

  /** @throws Fault RATE_LIMITED */
  async withdraw(visitor: JoinVisitor): Promise<void> {
    if ((await this.stateOf(visitor)).is !== 'WAITING') return;
    const association = visitor.association as AssociationId;
    this.spend(association);
    await this.requests.withdraw(association, toRequestId(visitor.secret));
  }

  /** Finds the person whom the code of an approved request signs in, and the code's sheet (see `findSheet`). */
  async findPerson(code: string) {
    const [, id = '', secret = ''] = codePattern.exec(code) ?? [];
    const association = readAssociation(id);
    const request = association && (await this.requests.find(association, toRequestId(secret)));
    const found = request && (await findSheet(request, this.installation.models.of(association)));
    return found && { association, ...found };
  }

  private async isLinkOpen({ linkSecret }: JoinVisitor, models: ReadModels): Promise<boolean> {
    const { association, clock } = models;
    const link = findJoinLink(await loadSignIn(models), clock.now());
    if (!link || (await loadLeaving(models)).closed) return false;
    const expected = this.installation.keys.secrets.joinLink(association, link.linkId);
    return timingSafeEqual(hash('sha256', linkSecret, 'buffer'), hash('sha256', expected, 'buffer'));
  }

  private async describe(request: JoinRequest, { association, secret }: JoinVisitor, models: ReadModels) {
    // A firm's refusal is not shown, since officers can still overrule it.
    if (isOpen(request)) {
      const { details, number, enterpriseId } = request;
      return { is: 'WAITING' as const, details, number, mayWithdraw: !enterpriseId };
    }
    if (request.status !== 'APPROVED') return { is: request.status as JoinFailure };
    const found = await findSheet(request, models);
    if (!found) return { is: request.status };
    const isUsed = (await models.directory.usedCodes([found.sheet])).length > 0;
    return { is: request.status, code: `join.${association}.${secret}`, isUsed };
  }

  /** Each association's link has a work budget of its own, so that a flood there keeps nobody from signing in. */
  private spend(association: AssociationId): void {
    this.budget.spend({ issuer: 'urn:jointly:join', subject: association }, costOfAsking);
  }
}

/**
 * Every sign-in code belongs to a "sheet", which records whom it is for and how long it is valid. This finds the sheet
 * of an approved request. There is none if the approval signs nobody in, or if the person may no longer act for the
 * firm.
 */
async function findSheet({ status, mandate }: JoinRequest, models: ReadModels) {
  if (status !== 'APPROVED' || !mandate || mandate.endedAt) return undefined;
  const person = await loadPerson(mandate.personId, models);
  const sheet = sheetAfterRequest(mandate.personId, person).find(({ sheetId }) => sheetId === mandate.mandateId);
  const isValid = sheet && hasValidCodes(sheet, models.clock.now()) && isCodeStillUsable(sheet, person);
  return isValid ? { person: mandate.personId, sheet } : undefined;
}
