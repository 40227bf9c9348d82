import { PerAssociation } from './per-association';

/** A server whose log has one event for each entry of `events`, which names the event's association. */
function openServer(events: string[]) {
  const server = { copiedUpTo: Infinity, foldedUpTo: Infinity, reads: [] as string[], failing: '' };
  const models = {
    log: {
      changedAssociations: (after: bigint, head: bigint) =>
        head > server.copiedUpTo ? undefined : events.slice(Number(after)),
    },
    status: { position: () => BigInt(Math.min(server.foldedUpTo, events.length)) },
    acrossAssociations: { associationIds: async () => events.slice(0, server.foldedUpTo) },
  };
  const counts = new PerAssociation({ models } as never, async (association) => {
    if (association === server.failing) throw new Error('It can’t be read.');
    server.reads.push(association);
    return events.filter((id) => id === association).length;
  });
  return Object.assign(server, { count: async () => Object.fromEntries(await counts.at(BigInt(events.length))) });
}

describe('A value for each association', () => {
  it('is read again only after an event of its own, and once for callers who come together', async () => {
    const events = ['reop', 'samara'];
    const server = openServer(events);
    await Promise.all([server.count(), server.count()]);
    events.push('samara');
    expect(await server.count()).toEqual({ reop: 1, samara: 2 });
    expect(server.reads).toEqual(['reop', 'samara', 'samara']);
  });

  it('has what another server wrote, even if the local copy of the log lacks it', async () => {
    const events = ['reop'];
    const server = openServer(events);
    await server.count();
    server.copiedUpTo = 1;
    events.push('reop');
    expect(await server.count()).toEqual({ reop: 2 });
  });

  it('finds an association that the directory did not list at first', async () => {
    const server = openServer(['reop', 'samara']);
    server.foldedUpTo = 1;
    expect(await server.count()).toEqual({ reop: 1 });
    expect(await server.count()).toEqual({ reop: 1, samara: 1 });
  });

  it('is read again after a failure', async () => {
    const server = openServer(['reop']);
    server.failing = 'reop';
    await expect(server.count()).rejects.toThrow('It can’t be read.');
    server.failing = '';
    expect(await server.count()).toEqual({ reop: 1 });
  });
});
