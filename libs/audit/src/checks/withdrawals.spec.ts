import { allCommands, DeclareHireBaseline, MakeCommitment } from '@jointly/domain';
import {
  AssetStory,
  coordinator,
  idIn,
  kg,
  memberId,
  morning,
  paper,
  price,
  PurchaseStory,
  treasurer,
} from '@jointly/domain/testing';
import type { RecordedEvent } from '@jointly/kernel';
import { entriesOf, exported, verified } from '../testing/story-log';

const faultsIn = async (log: readonly RecordedEvent[]) =>
  (await verified(exported(entriesOf(log)))).faults.map(({ says }) => says);

const withLastBy = (log: readonly RecordedEvent[], actor: typeof treasurer) =>
  log.map((event) => (event === log.at(-1) ? { ...event, metadata: { ...event.metadata, actor } } : event));

describe('The audit', () => {
  it('accepts the withdrawal of a proposal by its proposer, and reports one by an unauthorised person', async () => {
    const story = new AssetStory();
    const hire = { basis: 'HIRE_RATE', per: 'HOUR', rate: price('350'), quotedAt: morning } as const;
    const baselineId = idIn(
      story.does(DeclareHireBaseline, { ...hire, source: 'List', evidence: paper }),
      'baselineId',
    );
    const reject = allCommands.find(({ type }) => type === 'RejectHireBaseline');
    const withdrawal = reject && story.world.ask(reject, { assetId: story.id, baselineId }, coordinator);
    expect(withdrawal?.events.map(({ type }) => type)).toEqual(['HireBaselineRejected']);
    expect(await faultsIn(story.world.log)).toEqual([]);
    expect(await faultsIn(withLastBy(story.world.log, treasurer))).toEqual([
      expect.stringContaining('was not allowed'),
    ]);
  });

  it('accepts that a member’s signed order on paper replaces its earlier one that was not yet approved', async () => {
    const story = new PurchaseStory().commit();
    const commitment = { enterpriseId: memberId(1), maximumLandedUnitPrice: price('99'), termsVersion: 1 };
    for (const kilos of [150, 160]) story.does(MakeCommitment, { ...commitment, quantity: kg(kilos), evidence: paper });
    expect(story.world.log.slice(-2).map(({ type }) => type)).toEqual(['WordTurnedDown', 'WordRecorded']);
    expect(await faultsIn(story.world.log)).toEqual([]);
  });
});
