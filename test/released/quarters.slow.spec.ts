// `quarters.json` has the figures that release 0.6 gives. If this fails, leave that file as it is, and give the new
// formula a version. `docs/reference/indicators.md` says how.
import { assertEnumType } from 'graphql';
import { Client } from '../support/harness/client';
import { afterTest } from '../support/harness/story';
import { readQuarterFigures } from './quarter-figures';
import { fileOf, releasedSchema, releasedServer, type Release } from './release';

const pinnedReleases: Release[] = ['0.5.0', '0.6.0'];
const readPinned = (release: Release): string => fileOf(release, 'quarters.json').toString();

test.each(pinnedReleases)('The finished quarters in the data of %s keep the figures of 0.6', async (release) => {
  const { server } = await releasedServer(release);
  afterTest(() => server.discard());
  for (const [reader, pinned] of Object.entries(JSON.parse(readPinned(release)) as Record<string, object>)) {
    const client = await Client.of(server, reader, reader.split('-')[0]!);
    const figures = await readQuarterFigures(reader, (query) => client.ask(query));
    expect({ reader, figures }).toEqual({ reader, figures: pinned });
  }
});

test('The pinned quarters have every kind of joint action', () => {
  const pinnedText = pinnedReleases.map(readPinned).join();
  const kinds = assertEnumType(releasedSchema('0.6.0').getType('JointActionKind')).getValues();
  expect(kinds.map(({ name }) => name).filter((name) => !pinnedText.includes(name))).toEqual([]);
});
