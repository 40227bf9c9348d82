import * as commands from '@jointly/domain';
import {
  AssetStory,
  coordinator,
  custodian,
  delegateOf,
  easyRules,
  etb,
  idIn,
  january,
  memberId,
  morning,
  oilCluster,
  paper,
  price,
  verifier,
} from '@jointly/domain/testing';
import { lookAt, sealed } from '../testing/look-at';

const first = memberId(1);
const second = memberId(2);

const shownOf = (story: AssetStory) =>
  lookAt(story, async ({ sharedAssets }) => ({
    asset: (await sharedAssets.asset(story.id))!,
    file: (await sharedAssets.file(story.id))!,
  }));

describe('An asset in the read model', () => {
  it('is shown with its rules, phase, acquisition and meter', async () => {
    const story = new AssetStory({ meterUnit: 'kg' });
    expect((await shownOf(story)).asset).toMatchObject({
      id: story.id,
      clusterId: oilCluster,
      title: 'Filter press',
      phase: 'AVAILABLE',
      owner: { kind: 'ASSOCIATION' },
      custodianIds: [custodian],
      rules: easyRules,
      acquisition: { price: etb(600_000), salvage: etb(60_000), lifeYears: 10 },
      commissionedAt: morning,
      meter: '100',
    });
  });

  it('shows each phase from PROPOSED to RETIRED', async () => {
    const phaseOf = async (story: AssetStory) => (await shownOf(story)).asset.phase;
    const proposed = new AssetStory({ until: 'REGISTERED' });
    expect(await phaseOf(proposed)).toBe('PROPOSED');
    expect(await phaseOf(proposed.opensFunding(900))).toBe('FUNDING');
    proposed.does(commands.NameCustodians, { custodians: [custodian] });
    expect(await phaseOf(proposed)).toBe('FUNDING');
    proposed.acquire().wait(24 * 10);
    expect(await phaseOf(proposed.opensFunding(900))).toBe('ACQUIRED');
    const story = new AssetStory();
    expect(await phaseOf(story)).toBe('AVAILABLE');
    story.does(commands.ReportDowntime, { expectedEndAt: january(5, '12:00'), cause: 'BREAKDOWN' }, custodian);
    expect(await phaseOf(story)).toBe('OUT_OF_SERVICE');
    story.at(january(5, '11:00')).does(commands.EndDowntime, {}, custodian);
    story.does(commands.RetireAsset, { reason: 'Worn out.' });
    expect(await phaseOf(story)).toBe('RETIRED');
  });

  it('is listed with the others, the newest first, page by page, and the list can be filtered', async () => {
    const oldest = new AssetStory();
    const [older, newest] = [1, 2].map(() => new AssetStory({ until: 'REGISTERED' }, oldest.world));
    await lookAt(oldest, async ({ sharedAssets }) => {
      const ids = (page: { entries: readonly { id: string }[] }) => page.entries.map(({ id }) => id);
      const page = await sharedAssets.assets({ first: 2 });
      expect([ids(page), page.hasNextPage]).toEqual([[newest!.id, older!.id], true]);
      const after = page.entries[1]!.since;
      expect(ids(await sharedAssets.assets({ first: 2, after }))).toEqual([oldest.id]);
      expect(ids(await sharedAssets.assets({ first: 9 }, { phases: ['AVAILABLE', 'RETIRED'] }))).toEqual([oldest.id]);
      expect(ids(await sharedAssets.assets({ first: 9 }, { kind: 'SPECIALIST' }))).toEqual([]);
      expect(ids(await sharedAssets.assets({ first: 9 }, { clusterId: 'cluster_shoes' }))).toEqual([]);
    });
  });
});

describe('The records of an asset', () => {
  it('list its tariffs by start date, and a replaced one is left out', async () => {
    const story = new AssetStory();
    const from = (day: number) => {
      const terms = { basis: 'HOUR', member: price('90'), nonMember: price('90') } as const;
      return idIn(story.does(commands.SetTariff, { ...terms, startsAt: january(day, '00:00') }), 'tariffId');
    };
    from(30);
    const sooner = from(20);
    const instead = from(30);
    const usual = story.asset.tariffs.first()!.tariffId;
    expect((await shownOf(story)).file.tariffs.map(({ id }) => id)).toEqual([usual, sooner, instead]);
  });

  it('list its baselines, with who declared and who verified them', async () => {
    const story = new AssetStory();
    const hire = { per: 'HOUR', rate: price('180') } as const;
    const quoted = { source: 'Adama hire', quotedAt: january(1, '08:00'), evidence: paper };
    const declared = story.does(commands.DeclareHireBaseline, { basis: 'HIRE_RATE', ...hire, ...quoted });
    story.does(commands.VerifyHireBaseline, { baselineId: idIn(declared, 'baselineId') }, verifier);
    const people = { declaredById: coordinator, verifiedById: verifier };
    expect((await shownOf(story)).file.hireBaselines).toMatchObject([
      { ...hire, ...people, source: { field: sealed('Adama hire') }, verifiedAt: morning },
    ]);
  });

  it('list damages and meter readings, with their corrections', async () => {
    const story = new AssetStory({ meterUnit: 'kg' });
    story.does(commands.ReportDamage, { summary: 'Screw is bent' }, custodian);
    const readingId = idIn(story.does(commands.RecordMeterReading, { reading: '1400' }, custodian), 'readingId');
    story.does(commands.CorrectMeterReading, { readingId, reading: '1040', reason: 'Mistyped' }, custodian);
    const { asset, file } = await shownOf(story);
    expect(file.damages).toMatchObject([{ summary: { field: sealed('Screw is bent') } }]);
    const readings = await lookAt(story, ({ sharedAssets }) => sharedAssets.readings(story.id, { first: 5 }));
    expect(readings.entries).toMatchObject([
      { of: 'READING', reading: '1040', corrections: [{ was: '1400', reason: { field: sealed('Mistyped') } }] },
      { of: 'COMMISSIONING', reading: '100', corrections: [] },
    ]);
    expect(asset.meter).toBe('1040');
    const ids = readings.entries.map(({ id }) => id);
    expect(await lookAt(story, ({ sharedAssets }) => sharedAssets.readingsById(ids))).toHaveLength(2);
  });
});

describe('The shareholders of an asset', () => {
  it('are updated with each issue and transfer of shares', async () => {
    const story = new AssetStory({ shareCapital: { shares: 100, capPercent: 60 } });
    story.does(commands.IssueShare, { enterpriseId: first, shares: 30 });
    for (const shares of [10, 20])
      story.does(commands.TransferShare, { enterpriseId: first, to: second, shares }, delegateOf(first));
    const { asset, file } = await shownOf(story);
    expect(file.shares).toEqual([{ enterpriseId: second, shares: 30 }]);
    expect(asset).toMatchObject({ shareCapital: { shares: 100, issued: 30 } });
  });
});
