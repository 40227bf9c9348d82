// Visits the pages of one association. A payment is recorded before each visit, as on a working day.
import { mapAsync, range } from 'es-toolkit';
import { caughtUp } from '../../support/harness/caught-up';
import { Client, proposals, verdict } from '../../support/harness/client';
import { codesFor, signedIn, withCode, type Browsing } from '../../support/harness/sign-in';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { birr, type Village } from '../../support/scenes/village';
import { personOf } from '../../support/scenes/workshop';
import { findAddresses, isDownload, kindOf, openPage } from './addresses';
import { longestWait, measure, type Measured } from './meter';
import { resultsQuery } from './results-query';

/** The login of the person who has each role. */
const roles = {
  treasurer: 'treasurer',
  coordinator: 'coordinator',
  auditor: 'auditor',
  member: 'delegate0',
  agent: 'agent',
  agency: 'agency',
};

export type Role = keyof typeof roles;

/** The addresses that have to answer for each role, whether a link leads to them or not. */
export type RequiredPages = Partial<Record<Role, readonly string[]>>;

/** A page or a download, as one person opens it. */
export interface Visit {
  readonly isFile: boolean;
  /** The processor time of the first visit after a start, in milliseconds. */
  readonly first: number;
  measure(): Promise<Measured>;
  /** How long another person waits meanwhile, in milliseconds. */
  measureWait(): Promise<number>;
}

export class Visits {
  private payments = 0;

  private constructor(
    private readonly server: SpawnedServer,
    private readonly by: Readonly<Record<'coordinator' | 'treasurer' | 'cashier' | 'other', Client>>,
    private readonly payerId: string,
    private readonly year: number,
  ) {}

  /** @param year the last one that was played */
  static async to(server: SpawnedServer, year: number): Promise<Visits> {
    const clientOf = (who: string, association = 'village') => Client.of(server, `${who}@${association}`, association);
    const by = {
      coordinator: await clientOf('coordinator'),
      treasurer: await clientOf('treasurer'),
      cashier: await clientOf('cashier'),
      other: await clientOf('delegate0', 'other'),
    };
    const { enterprises } = await by.treasurer.ask('{ enterprises(first: 1) { nodes { id } } }');
    return new Visits(server, by, enterprises.nodes[0].id, year);
  }

  /** Opens every kind of page once, and returns them by names such as "treasurer: /rounds/… (2)". */
  async findAll(requiredPages: RequiredPages): Promise<Map<string, Visit>> {
    const visits = new Map<string, Visit>();
    const seenByOfficers = new Map<string, number>();
    for (const role of Object.keys(roles) as Role[]) {
      const browse = await this.signIn(role);
      const seen = role === 'member' ? new Map<string, number>() : seenByOfficers;
      const kinds: string[] = [];
      const addresses = await findAddresses(this.server.pid, browse, seen, this.year);
      for (const address of requiredPages[role] ?? [])
        if (!addresses.has(address))
          addresses.set(address, (await measure(this.server.pid, () => openPage(browse, address))).time);
      for (const [address, first] of addresses) {
        const earlier = kinds.filter((kind) => kind === kindOf(address)).length;
        kinds.push(kindOf(address));
        const name = `${role}: ${kindOf(address)}${earlier > 0 ? ` (${earlier + 1})` : ''}`;
        visits.set(name, this.visit(address, browse, first));
      }
    }
    visits.set('member: / after a notification, for each of ten', await this.visitHomesAtOnce());
    return visits.set('treasurer: the query results', await this.visitResults());
  }

  /** Ten members open their Home at the same moment. The time is that of one of them. */
  private async visitHomesAtOnce(): Promise<Visit> {
    const clientOf = (index: number) => Client.of(this.server, `delegate${index}@village`, 'village');
    const phones = await mapAsync(range(1, 11), async (index) => signedIn(this.server, await clientOf(index)));
    const openAll = async (address: string) => (await Promise.all(phones.map((open) => openPage(open, address))))[0]!;
    const { time } = await measure(this.server.pid, () => openAll('/village'));
    const visit = this.visit('/village', openAll, time / phones.length);
    const measureEach = async () => {
      const all = await visit.measure();
      return { ...all, time: all.time / phones.length };
    };
    return { ...visit, measure: measureEach };
  }

  private async visitResults(): Promise<Visit> {
    const ask = async () => Response.json(await this.by.treasurer.ask(resultsQuery));
    return this.visit('/graphql', ask, (await measure(this.server.pid, ask)).time);
  }

  private visit(address: string, browse: Browsing, first: number): Visit {
    const { pid } = this.server;
    const open = () => browse(address);
    return {
      isFile: isDownload(address),
      first,
      measure: () => this.pay().then(() => measure(pid, open)),
      measureWait: () => this.pay().then(() => longestWait(pid, this.by.other, open)),
    };
  }

  async signIn(role: Role): Promise<Browsing> {
    const personId = await personOf(await Client.of(this.server, `${roles[role]}@village`, 'village'));
    const [halves] = await codesFor({ by: this.by } as unknown as Village, [personId]);
    return withCode(this.server, halves!.join(''));
  }

  async pay(): Promise<void> {
    const { treasurer, cashier } = this.by;
    const paid = { amount: birr((++this.payments / 100).toFixed(2)), paidAt: `${this.year}-12-25T08:00:00Z` };
    const payment = { party: { kind: 'MEMBER', id: this.payerId }, direction: 'IN', reference: 'Part', ...paid };
    await cashier.does('decide', verdict(await treasurer.does('enterPayments', { payments: [payment] }, proposals)));
    await caughtUp(this.server);
  }
}
