import { orThrow } from '@jointly/kernel';
import type { Progress } from '@jointly/terminal';
import { proposalSelection, inParallel, type Actor, type Proposing, type Nodes } from '../actor';
import type { ServerClock } from '../clock';
import { paper } from '../evidence';
import type { Cast, Member } from '../founding';
import { criteria, markAuditResults, products } from '../story/shoes';

/** A quality mark, and the code with which anybody can check the licence of one of its holders. */
export interface Mark {
  readonly markId: string;
  readonly code: string;
}

/**
 * Six shoemakers get a quality mark for their shoes. One shoemaker's licence is suspended because soles came off. That
 * shoemaker gets the mark back after passing another audit.
 */
export async function markShoes(cast: Cast, clock: ServerClock, progress: Progress): Promise<Mark> {
  const { coordinator, inspector, verifier } = cast.by;
  const makers = cast.members.slice(0, 6);
  progress.begin('Shoemakers get a quality mark', makers.length + 2);
  const setUp = { ...criteria, evidence: paper(criteria.title) };
  const markId = await coordinator.create('setUpQualityMark', setUp, 'markId');
  // Returns the proposal to accept the result, which the coordinator decides on.
  const recordAudit = (by: Actor, { enterpriseId, name }: Member, result: { readonly findings: string }) =>
    by.do<Proposing>(
      'recordMarkAudit',
      { markId, enterpriseId, ...result, evidence: paper(`Report on ${name}`, result.findings) },
      proposalSelection,
    );
  await inParallel(makers, async (maker) => {
    await maker.by.do('applyForMark', { markId, enterpriseId: maker.enterpriseId, products, criteriaVersion: 1 });
    await coordinator.decide(await recordAudit(inspector, maker, markAuditResults.good));
    progress.step();
  });

  // 30 days later, one of them fails an audit.
  await clock.pass(30);
  const [maker] = makers as [Member];
  const failedAudit = await recordAudit(inspector, maker, markAuditResults.loose);
  const reply = { markId, enterpriseId: maker.enterpriseId, reply: 'A bad batch of glue. We sew them now.' };
  await maker.by.do('answerMarkNotice', reply);
  await coordinator.decide(failedAudit);
  progress.step();
  await clock.pass(21);
  await coordinator.decide(await recordAudit(verifier, maker, markAuditResults.mended));
  progress.end();
  const { holders } = await coordinator.read<{ holders: Nodes<{ code: string }> }>(firstHolderQuery, { id: markId });
  return { markId, code: orThrow(holders.nodes[0], 'a holder of the mark').code };
}

const firstHolderQuery = 'query Holders($id: ID!) { qualityMark(id: $id) { holders(first: 1) { nodes { code } } } }';
