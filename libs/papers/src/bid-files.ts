// Until the bids of a tender are opened, each is kept in an encrypted file outside the log. Each invited supplier has a
// file from the invitation until the opening, whether it bids or not. So nobody can tell from the files who has bid.
import { areBidsSealed, type Bid, type SentBid, type Tender } from '@jointly/domain';
import { canonicalJson, NamedError, type AssociationId, type Instant } from '@jointly/kernel';
import type { SealedFiles } from '@jointly/privacy';

/** The largest paper that a bid can have. In base64, it fits into a sealed file. */
export const maxScanBytes = 5 * 1_048_576;

/** What a supplier sent last. */
export interface SealedBid extends SentBid {
  /** The bytes of the paper that came with it, in base64. */
  readonly scan?: string;
}

/** The reference to a sealed bid begins with this. No file has such a bid, since its event has all of it. */
export const bidScheme = 'bid:';

/** The text whose hash is the evidence of a sealed bid, and the supplier's receipt. */
export const writeBidText = (uri: string, receivedAt: Instant, bid: Bid): string =>
  canonicalJson([uri, receivedAt, bid]);

/** The name of each invited supplier's file, by its id; none once the bids are opened. */
export function bidFiles(association: AssociationId, tender: Tender | undefined): Map<string, string> {
  if (!areBidsSealed(tender)) return new Map();
  return new Map(tender.supplierIds.map((id) => [id, `${association}.${tender.tenderId}.${id}`]));
}

/** A file of a sealed bid is not there. */
class BidsMissing extends NamedError {}

/** Makes sure that no file is missing, since a bid may be lost with it. @throws BidsMissing */
export async function requireAll(
  { bids }: { readonly bids: SealedFiles<SealedBid> },
  files: Map<string, string>,
): Promise<void> {
  const filesExist = await Promise.all([...files.values()].map((name) => bids.has(name)));
  if (filesExist.includes(false)) throw new BidsMissing(bidsAreLost);
}

const bidsAreLost =
  'Sealed bids are missing on this server. Its operator can copy the missing files of the folder bids/ from the last backup. If there is none, withdraw the invitation and invite the suppliers again.';
