import { createHash, randomUUID } from 'node:crypto';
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
import { canonicalJson, orThrow, type AssociationId, type Instant, type JsonObject } from '@jointly/kernel';
import { bidFiles, buildPaperReference, requireAll, type SealedBid } from '@jointly/papers';
import type { AllReadModels } from '@jointly/installation';
import type { BidLink, Invitation, Receipt } from '@jointly/console-contract';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { userError, type UserError } from '../../core/graphql/types/mutation-payload';
import { Fault } from '../../core/http/fault';
import { READ_MODELS } from '../../core/installation/tokens';
import { restoredWhileSealed } from '../../core/queries/restored';
import { resultFor } from './result';

/** The link that a supplier's browser sent. */
interface SentLink extends BidLink {
  /** The address of the caller, whose work budget is charged. */
  readonly address: string;
}

/** The cost of one request in the work budget. A request may write the supplier's file, even if nothing changed. */
const cost = 3_000;

interface Invited {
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

  /** What the supplier reads; undefined if a half of the link is missing or wrong. @throws Fault RATE_LIMITED */
  async invitation(link: SentLink): Promise<Invitation | undefined> {
    const invited = await this.find(link);
    if (!invited) return undefined;
    const { association, purchase, tender, supplierId } = invited;
    const file = await this.fileOf(invited);
    // Each visit sets the time of the supplier's file. Otherwise a new time would show that the supplier has bid.
    if (file) await this.models.bids.touch(file);
    const associationDocument = await this.models.of(association).directory.association();
    const { name, timeZone } = orThrow(associationDocument, 'the association');
    const { title, item, currency, terms, purchaseId } = purchase;
    // A consortium buys in its own name.
    const [owner] = await this.models.of(association).consortia.consortiaById([bookOf(purchaseId)]);
    const acceptsBids = lateBidRefusal(purchase, tender, this.models.clock.now()) === undefined;
    // Suppliers see the members' quantity rounded to two digits.
    const roundedQuantity = demandPool(purchase).quantity.toSignificantDigits(2).toFixed();
    const request = {
      ...tender,
      title,
      item,
      currency,
      about: roundedQuantity,
      packSize: terms.packSize,
      takes: acceptsBids,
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
    const invited = await this.find(link);
    if (!invited) return [userError(refusal('NOT_FOUND', { thing: 'invitation' }))];
    const { purchase, tender } = invited;
    const at = this.models.clock.now();
    const latenessRefusal = lateBidRefusal(purchase, tender, at);
    if (latenessRefusal) {
      await this.write(invited, (before) => ({ ...before, lateAt: at }));
      return [userError(latenessRefusal)];
    }
    if (!bidInput) {
      await this.write(invited, () => ({}));
      return { at };
    }
    const bid = checkedBid(purchase, tender, { ...bidInput, ...(scan && { paper: buildPaperReference(scan) }) });
    // `checkedBid` returns the bid, which has `tiers`, or a list of refusals.
    if (!('tiers' in bid)) return bid.map((bidRefusal) => userError(bidRefusal));
    const evidence = createEvidence(bid, at);
    await this.write(invited, () => ({
      bid,
      evidence,
      receivedAt: at,
      ...(scan && { scan: scan.toString('base64') }),
    }));
    return { at, code: evidence.sha256.slice(0, 12) };
  }

  /** The name of the supplier's file; undefined once the bids are opened. @throws BidsMissing */
  private async fileOf({ association, tender, supplierId }: Invited): Promise<string | undefined> {
    const files = bidFiles(association, tender);
    await requireAll(this.models, files);
    return files.get(supplierId);
  }

  /** Changes the supplier's file. @throws Fault UNAVAILABLE */
  private async write(invited: Invited, change: (before: SealedBid) => SealedBid): Promise<void> {
    const { purchase, tender } = invited;
    const file = await this.fileOf(invited);
    let isRetry = false;
    const unlessOpened = (before: SealedBid): SealedBid => {
      // This is called again if another server changed the file meanwhile. After the deadline, that was the opening of
      // the bids, which did not see this one.
      if (isRetry && lateBidRefusal(purchase, tender, this.models.clock.now()))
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
  }: SentLink): Promise<Invited | undefined> {
    this.budget.spend({ issuer: 'address', subject: address }, cost);
    if (!idPattern.test(associationText) || !idPattern.test(purchaseId) || halves.length !== 2) return undefined;
    const association = associationText as AssociationId;
    const { state } = await this.models.load<BulkPurchaseState>(bulkPurchaseStream(association, purchaseId));
    const tender = state.status === 'ABSENT' ? undefined : state.tender;
    if (!tender?.approvedById) return undefined;
    const givenHalves = [...halves].sort().join();
    const supplierId = tender.supplierIds.find(
      (id) => [...this.models.bidLink(association, tender.tenderId, id)].sort().join() === givenHalves,
    );
    return supplierId === undefined ? undefined : { association, purchase: state as Purchase, tender, supplierId };
  }
}

/** A bid's hash. It includes a random `uri`, so that nobody can find the price by hashing guesses. */
function createEvidence(bid: Bid, receivedAt: Instant) {
  const uri = `bid:${randomUUID()}`;
  return {
    uri,
    sha256: createHash('sha256')
      .update(canonicalJson([uri, receivedAt, bid]))
      .digest('hex'),
  };
}
