import { hash, randomUUID } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import {
  bookOf,
  bulkPurchaseStream,
  checkedBid,
  demandPool,
  lateBidRefusal,
  refusal,
  type Bid,
  type BulkPurchaseState,
  type Purchase,
  type Tender,
} from '@jointly/domain';
import { orThrow, type AssociationId, type Instant, type JsonObject } from '@jointly/kernel';
import { bidFiles, bidScheme, buildPaperReference, requireAll, writeBidText, type SealedBid } from '@jointly/papers';
import type { AllReadModels } from '@jointly/installation';
import type { BidLink, Invitation, Receipt } from '@jointly/console-contract';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { userError, type UserError } from '../../core/graphql/types/mutation-payload';
import { Fault } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';
import { restoredWhileSealed } from '../../core/queries/restored';
import { loadLeaving } from '../../core/queries/states';
import { resultFor } from './result';

/** The link that a supplier's browser sent. */
interface SentLink extends BidLink {
  /** The address of the caller, whose work budget is charged. */
  readonly address: string;
}

/** The cost of one request in the work budget. A request may write the supplier's file, even if nothing changed. */
const cost = 3_000;

interface InvitedSupplier {
  readonly association: AssociationId;
  readonly purchase: Purchase;
  readonly tender: Tender;
  readonly supplierId: string;
}

/** A supplier's form has the fields of this mutation, by which officers enter an offer. */
export const bidMutation = 'recordOffer';

const idPattern = /^[\w-]{1,80}$/;

/**
 * Receives the sealed bids of suppliers, and never shows a bid. Suppliers have no account and use a link. The link has
 * two halves, which two different officers send. Each invited supplier has one file, in which its bid is stored.
 */
@Injectable()
export class Bidding {
  constructor(
    @Inject(READ_MODELS) private readonly models: AllReadModels,
    private readonly budget: WorkBudget,
  ) {}

  /**
   * Returns the invitation as the supplier reads it, or undefined if a half of the link is missing or wrong.
   * @throws Fault RATE_LIMITED
   */
  async invitation(link: SentLink): Promise<Invitation | undefined> {
    const invitedSupplier = await this.find(link);
    if (!invitedSupplier) return undefined;
    const { association, purchase, tender, supplierId } = invitedSupplier;
    const file = await this.fileOf(invitedSupplier);
    // Each visit updates the modification time of the supplier's file. Otherwise a changed time would reveal to
    // somebody with access to the files that the supplier has bid.
    if (file) await this.models.bids.touch(file);
    const associationDocument = await this.models.lastGoodOf(association).directory.association();
    const { name, timeZone } = orThrow(associationDocument, 'the association');
    const { title, item, currency, terms, purchaseId } = purchase;
    // If the purchase is in a consortium's book, the supplier sees the consortium's name in place of the association's.
    const [owner] = await this.models.lastGoodOf(association).consortia.consortiaById([bookOf(purchaseId)]);
    const { closed } = await loadLeaving(this.models.of(association));
    const acceptsBids = !closed && lateBidRefusal(purchase, tender, this.models.clock.now()) === undefined;
    // Suppliers see the members' total quantity only rounded to two significant digits: 12,340 becomes 12,000.
    const roundedQuantity = demandPool(purchase).quantity.toSignificantDigits(2).toFixed();
    const request = {
      ...tender,
      title,
      item,
      currency,
      about: roundedQuantity,
      packSize: terms.packSize,
      takes: acceptsBids,
      isAssociationClosed: closed !== undefined,
    };
    const restoredAt = restoredWhileSealed(tender, this.models.of(association));
    return { association: owner?.title ?? name, timeZone, restoredAt, ...request, ...resultFor(purchase, supplierId) };
  }

  /**
   * Stores a sealed bid with its scanned paper in place of the earlier one. Withdraws the earlier one if `bidInput` is
   * absent. Returns the errors if the bid is refused.
   * @throws Fault RATE_LIMITED, UNAVAILABLE
   */
  async send(link: SentLink, bidInput?: JsonObject, scan?: Buffer): Promise<Receipt | readonly UserError[]> {
    const invitedSupplier = await this.find(link);
    if (!invitedSupplier) return [userError(refusal('NOT_FOUND', { thing: 'invitation' }))];
    const { association, purchase, tender } = invitedSupplier;
    // A bid is a file and no command, so the rule for commands does not refuse it.
    const { closed } = await loadLeaving(this.models.of(association));
    if (closed) return [userError(refusal('ASSOCIATION_CLOSED'))];
    const at = this.models.clock.now();
    const latenessRefusal = lateBidRefusal(purchase, tender, at);
    if (latenessRefusal) {
      await this.write(invitedSupplier, (before) => ({ ...before, lateAt: at }));
      return [userError(latenessRefusal)];
    }
    const isWithdrawal = !bidInput;
    if (isWithdrawal) {
      const emptyFile = {};
      await this.write(invitedSupplier, () => emptyFile);
      return { at };
    }
    const paperField = scan && { paper: buildPaperReference(scan) };
    const bid = checkedBid(purchase, tender, { ...bidInput, ...paperField });
    // `checkedBid` returns the bid, which has `tiers`, or a list of refusals.
    if (!('tiers' in bid)) return bid.map((bidRefusal) => userError(bidRefusal));
    const evidence = createEvidence(bid, at);
    await this.write(invitedSupplier, () => ({
      bid,
      evidence,
      receivedAt: at,
      ...(scan && { scan: scan.toString('base64') }),
    }));
    return { at, code: evidence.sha256.slice(0, 12) };
  }

  /** The name of the supplier's file; undefined once the bids are opened. @throws BidsMissing */
  private async fileOf({ association, tender, supplierId }: InvitedSupplier): Promise<string | undefined> {
    const files = bidFiles(association, tender);
    await requireAll(this.models, files);
    return files.get(supplierId);
  }

  /** Changes the supplier's file. @throws Fault UNAVAILABLE */
  private async write(invitedSupplier: InvitedSupplier, change: (before: SealedBid) => SealedBid): Promise<void> {
    const { purchase, tender } = invitedSupplier;
    const file = await this.fileOf(invitedSupplier);
    let isRetry = false;
    const unlessOpened = (before: SealedBid): SealedBid => {
      // This function is called again if another server changed the file meanwhile. After the deadline, that change was
      // the opening of the bids, so the bid that is being written came too late to be among them.
      const wereBidsOpened = isRetry && lateBidRefusal(purchase, tender, this.models.clock.now()) !== undefined;
      if (wereBidsOpened)
        throw new Fault('UNAVAILABLE', 'The bids were opened before this one was stored. It was not received.', 503);
      isRetry = true;
      return change(before);
    };
    if (file) await this.models.bids.change(file, unlessOpened);
  }

  /** The tender and the supplier that a link belongs to. Undefined unless both halves are right. */
  private async find({
    association: associationText,
    purchaseId,
    halves,
    address,
  }: SentLink): Promise<InvitedSupplier | undefined> {
    this.budget.spend({ issuer: 'address', subject: address }, cost);
    if (!idPattern.test(associationText) || !idPattern.test(purchaseId) || halves.length !== 2) return undefined;
    const association = associationText as AssociationId;
    const { state } = await this.models.load<BulkPurchaseState>(bulkPurchaseStream(association, purchaseId));
    const tender = state.status === 'ABSENT' ? undefined : state.tender;
    if (!tender?.approvedById) return undefined;
    // The halves may come in either order.
    const joinSorted = (someHalves: readonly string[]) => [...someHalves].sort().join();
    const givenLink = joinSorted(halves);
    const supplierId = tender.supplierIds.find((id) => {
      const expectedHalves = this.models.bidLink(association, tender.tenderId, id);
      return joinSorted(expectedHalves) === givenLink;
    });
    return supplierId === undefined ? undefined : { association, purchase: state as Purchase, tender, supplierId };
  }
}

/**
 * Returns the evidence of a bid, which is its hash and a random `uri`. The supplier gets the beginning of the hash as a
 * receipt. The `uri` is hashed too, so that nobody can find the price by hashing guesses.
 */
function createEvidence(bid: Bid, receivedAt: Instant) {
  const uri = `${bidScheme}${randomUUID()}`;
  return { uri, sha256: hash('sha256', writeBidText(uri, receivedAt, bid)) };
}
