import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allCommands } from '@jointly/domain';
import { lowerFirst } from 'es-toolkit';
import { assertObjectType, getNamedType } from 'graphql';
import { earlyReleases, releasedSchema, releases, type Release } from './release';

/** From 0.5 on, this leaves out the mutations that already answered with proposals. */
function listMutations(release: Release): string[] {
  const isEarly = earlyReleases.includes(release);
  return Object.values(releasedSchema(release).getMutationType()!.getFields())
    .filter(({ type }) => isEarly || !('proposals' in assertObjectType(getNamedType(type)).getFields()))
    .map(({ name }) => name);
}

it('The notes on upgrading list each released mutation that has been made to wait for a second person', () => {
  const notes = readFileSync(join(__dirname, '../../docs/upgrading.md'), 'utf8');
  const listed = notes.match(/^\| `[^|]+/gm)?.join() ?? '';
  const released = new Set(releases.flatMap(listMutations));
  const waiting = allCommands
    .filter(({ steps }) => steps)
    .map(({ type }) => lowerFirst(type))
    .filter((name) => released.has(name));
  expect(waiting.length).toBeGreaterThan(20);
  expect(waiting.filter((name) => !listed.includes(`\`${name}\``))).toEqual([]);
});
