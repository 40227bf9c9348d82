// Plays purchases for the tests of findings.
import * as domain from '@jointly/domain';
import { committee, idIn, PurchaseStory, Story, supplierId, verifier } from '@jointly/domain/testing';
import { days, later, type Instant } from '@jointly/kernel';
import { lookAt } from '../testing/look-at';
import type { FindingRule } from './documents';
import type { Limits } from './queries';

let papers = 0;
export const newPaper = () => ({ uri: 'file:paper.pdf', sha256: String(++papers).padStart(64, '0') });

export const wait = ({ world }: Story, dayCount: number): Instant => (world.now = later(world.now, days(dayCount)));

export const newSupplier = (story: Story): string =>
  idIn(story.does(domain.RegisterSupplier, { name: 'Gojam Grain Traders' }), 'supplierId');

export interface Buying {
  readonly goods?: string;
  /** Prices of one kilogram. Members want 1,000 kg. */
  readonly baseline?: string;
  readonly offers?: readonly (readonly [supplierId: string, price: string])[];
}

/** A purchase whose baseline is verified. */
export function prepared({ world }: Story, { goods = 'Niger seed', baseline = '110' }: Buying = {}): PurchaseStory {
  const terms = { demandClosesAt: later(world.now, days(30)), commitmentsCloseAt: later(world.now, days(60)) };
  const story = new PurchaseStory({ item: { name: goods }, terms, wants: ['200', '300', '500'] }, world).close();
  const schedule = [{ from: '0', unitPrice: story.price(baseline) }];
  const declared = {
    basis: 'STANDALONE' as const,
    schedule,
    source: 'Shop',
    quotedAt: world.now,
    evidence: newPaper(),
  };
  const baselineId = idIn(story.does(domain.DeclareBaseline, declared), 'baselineId');
  story.does(domain.VerifyBaseline, { baselineId }, verifier);
  return story;
}

export function offer(story: PurchaseStory, supplier: string, price: string, evidence = newPaper()): string {
  const tiers = [{ from: '1', unitPrice: story.price(price) }];
  const expiresAt = later(story.world.now, days(20));
  return idIn(
    story.does(domain.RecordOffer, { supplierId: supplier, tiers, charges: [], expiresAt, evidence }),
    'offerId',
  );
}

/** A purchase that is awarded to the first of its offers. */
export function awarded(association: Story, buying: Buying = {}): PurchaseStory {
  const story = prepared(association, buying);
  const [offerId] = (buying.offers ?? [[supplierId, '99']]).map(([supplier, price]) => offer(story, supplier, price));
  story.does(domain.AwardDirectly, { offerId: offerId!, reason: 'Delivers to each farm.' });
  story.does(domain.ApproveAward, {}, committee);
  return story;
}

export const foundBy = async (rule: FindingRule, story: Pick<Story, 'world'>, limits?: Limits) =>
  (await lookAt(story, ({ findings }) => findings.all(limits))).filter((finding) => finding.rule === rule);
