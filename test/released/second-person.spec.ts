import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allCommands } from '@jointly/domain';
import { lowerFirst, upperFirst } from 'es-toolkit';
import { fileOf, releasedSchema, releases } from './release';

/** These came with 0.5 or 0.6, and could wait from the start. No program had to change for them. */
const alwaysWaited = [
  'addLateGrant',
  'buyAtKnownPrice',
  'correctAssetDetails',
  'correctCluster',
  'correctCompletedRun',
  'correctFoundersPayee',
  'correctFundingTarget',
  'correctGrant',
  'correctGuaranteedDebt',
  'correctPriceAlone',
  'correctSaleTerms',
  'editMarkProducts',
  'editMarkRequirements',
  'moveBidDeadline',
  'moveSaleDate',
  'reclassifyEnterprise',
  'recordJointAction',
  'recordPastUse',
  'recordSaleDeliveries',
  'withdrawGuaranteeClaim',
  'withdrawMarkLicence',
  'withdrawRecordedAction',
  'withdrawShare',
  'withdrawUse',
];

const mutationsByRelease = releases.map((release) =>
  Object.keys(releasedSchema(release).getMutationType()!.getFields()),
);

/** From 0.7 on, a release's recording says which of its commands can wait. */
function waitedFromStart(mutation: string): boolean {
  const first = releases[mutationsByRelease.findIndex((mutations) => mutations.includes(mutation))]!;
  if (releases.indexOf(first) < releases.indexOf('0.7.0')) return alwaysWaited.includes(mutation);
  return (JSON.parse(fileOf(first, 'waiting.json').toString()) as string[]).includes(upperFirst(mutation));
}

it('The notes on upgrading list each released mutation that has been made to wait for a second person', () => {
  const notes = readFileSync(join(__dirname, '../../docs/upgrading.md'), 'utf8');
  const listed = notes.match(/^\| `[^|]+/gm)?.join() ?? '';
  const released = new Set(mutationsByRelease.flat());
  const waiting = allCommands
    .filter(({ steps }) => steps)
    .map(({ type }) => lowerFirst(type))
    .filter((name) => released.has(name) && !waitedFromStart(name));
  expect(waiting.length).toBeGreaterThan(20);
  expect(waiting.filter((name) => !listed.includes(`\`${name}\``))).toEqual([]);
});
