import { SpawnedServer } from '../../support/harness/spawned-server';
import { differences, fileOf, releases, type Release } from '../release';
import { allLists, sendLists, type Answers } from './send-lists';

/** The lists that a release read rightly, each with its answer. What it refused or misread is no promise. */
function listPromises(release: Release) {
  const recorded = JSON.parse(fileOf(release, 'lists.json').toString()) as Answers;
  return Object.entries(recorded).filter(([name, answer]) => {
    const isMisread = allLists.find((list) => list.name === name)?.misreadBy?.includes(release);
    return !isMisread && !answer['refused'];
  });
}

describe('A program that imports lists', () => {
  let server: SpawnedServer;
  let answers: Answers;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    answers = await sendLists(server);
  });

  afterAll(() => server.discard());

  it('is refused none of them', () => {
    expect(Object.keys(answers)).toEqual(allLists.map(({ name }) => name));
    expect(Object.entries(answers).filter(([, answer]) => answer['refused'])).toEqual([]);
  });

  it.each(releases)('gets what %s answered', (release) => {
    const promises = listPromises(release);
    expect(promises).not.toEqual([]);
    expect(promises.flatMap(([name, answer]) => differences(release, name, answer, answers[name]))).toEqual([]);
  });
});
