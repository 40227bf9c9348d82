import { hash } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import type { Evidence } from '@jointly/domain';
import type { AssociationId, PersonId, SealedAt } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';
import type { TokenHolder, Installation } from '@jointly/installation';
import {
  holderFileName,
  listScheme,
  detectListType,
  paperFileName,
  paperScheme,
  detectPaperType,
  storeEvidence,
} from '@jointly/papers';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import type { Viewer } from '../../core/rights/viewer';
import { INSTALLATION } from '../../core/installation/tokens';

export const evidencePath = '/evidence';

const hour = 3_600_000;

/**
 * What an upload takes from the sender's work budget, which limits the rate of requests. The cost is higher than the
 * processor time suggests, since papers are stored forever and could fill the disk.
 */
const uploadCost = ({ length }: Buffer): number => 2_000 + length / 50;

/** The reference to a document, as read models contain it. */
export interface Claimed {
  readonly uri: SealedAt | null;
  readonly sha256: string;
  /**
   * Whether the viewer may open the document if it is a list about many members. Only some queries know and set this.
   */
  readonly seesLists?: boolean;
}

type Reader = Pick<Viewer, 'association' | 'person'>;

interface Paper {
  readonly type: string;
  readonly bytes: Buffer;
  readonly sha256: string;
  /** The person for whom its address was made. */
  readonly reader: Reader;
}

/**
 * Stores and reads papers: the photos and PDFs that support claims. They are stored beside the log, in a folder for
 * each association. Each file is named by its hash, so that a change is always noticed.
 * A person who may see a claim gets a signed address for its paper. The address works for one to two hours, and only
 * while the person takes part in the association.
 */
@Injectable()
export class EvidenceFiles {
  private readonly files: SharedFiles;

  constructor(
    @Inject(INSTALLATION) private readonly installation: Installation,
    private readonly budget: WorkBudget,
  ) {
    this.files = installation.filesOf('evidence');
  }

  /**
   * Stores a paper. Resolves, once it is stored, to the evidence that commands accept.
   * @param holder the sender, whose work budget is charged
   * @throws Fault RATE_LIMITED, UnsupportedPaper
   */
  async keep(holder: TokenHolder, sender: Reader, bytes: Buffer): Promise<Evidence> {
    this.budget.spend(holder, uploadCost(bytes));
    const evidence = await storeEvidence(this.files, sender.association, bytes);
    await this.noteHolder(sender, evidence.sha256);
    return evidence;
  }

  /**
   * Notes that the person has uploaded or opened the file, which lets them cite it as evidence. The note is an empty
   * file.
   */
  async noteHolder({ association, person }: Reader, sha256: string): Promise<void> {
    const name = holderFileName(association, sha256, person);
    if (!(await this.files.has(name))) await this.files.write(name, Buffer.alloc(0));
  }

  /**
   * Stores a price list or a bank's list unchanged. A bank's list is sent again with every 50 of its payments, so a
   * file is stored and charged to the work budget only the first time.
   * @throws Fault RATE_LIMITED
   */
  async keepFile(holder: TokenHolder, association: AssociationId, bytes: Buffer): Promise<Evidence> {
    const sha256 = hash('sha256', bytes);
    const name = paperFileName(association, sha256);
    if (!(await this.files.has(name))) {
      this.budget.spend(holder, uploadCost(bytes));
      await this.files.write(name, bytes);
    }
    return { uri: `${paperScheme}${sha256}`, sha256 };
  }

  /** Whether the document was recorded as a list about many members. */
  isList({ uri, sha256 }: Claimed): boolean {
    return this.installation.models.name(uri) === `${listScheme}${sha256}`;
  }

  /**
   * Makes the signed path at which this reader can download the paper. It stays the same for one hour,
   * so that answers can be cached. Null if the paper is stored elsewhere, or is not the one with the recorded hash.
   */
  addressOf(reader: Reader, { uri: sealedUri, sha256 }: Claimed): string | null {
    // `name` returns the plain text of any sealed value, not only of names.
    const uri = sealedUri && this.installation.models.name(sealedUri);
    if (uri !== `${paperScheme}${sha256}` && uri !== `${listScheme}${sha256}`) return null;
    // It expires at the end of the next full hour.
    const expiresAt = (Math.floor(this.now() / hour) + 2) * hour;
    return `${evidencePath}/${this.signAddress(reader, sha256, `${expiresAt}`)}`;
  }

  /** Reads the paper at a signed address. Returns undefined if the address was never issued or has expired. */
  async read(address: string): Promise<Paper | undefined> {
    const [association, person, sha256, expiresAt] = address.split('.') as [AssociationId, PersonId?, string?, string?];
    if (person === undefined || sha256 === undefined || expiresAt === undefined) return undefined;
    const reader = { association, person };
    const isValid = address === this.signAddress(reader, sha256, expiresAt) && this.now() < Number(expiresAt);
    if (!isValid) return undefined;
    const bytes = await this.files.read(paperFileName(association, sha256));
    return bytes && { bytes, sha256, type: detectPaperType(bytes) ?? detectListType(bytes), reader };
  }

  private signAddress({ association, person }: Reader, sha256: string, expiresAt: string): string {
    const signedValues = [person, sha256, expiresAt];
    return [
      association,
      ...signedValues,
      this.installation.keys.secrets.paperAddress(association, ...signedValues),
    ].join('.');
  }

  private now(): number {
    return Date.parse(this.installation.time.now());
  }
}
