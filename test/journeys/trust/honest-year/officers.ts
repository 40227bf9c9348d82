// An association whose coordinator and treasurer are both members, and how they keep its books.
import { hash } from 'node:crypto';
import { caughtUp } from '../../../support/harness/caught-up';
import { moveClock, verdict, type Client, type Payload } from '../../../support/harness/client';
import type { SpawnedServer } from '../../../support/harness/spawned-server';
import { birr, found, type Village } from '../../../support/scenes/village';
import { personOf } from '../../../support/scenes/workshop';

/** The same name gives the same file. */
export const paper = (name: string) => ({ uri: `file:${hash('md5', name)}.pdf`, sha256: hash('sha256', name) });

/** A day of 2026. The thirteenth month is January 2027. */
export const day = (month: number, date: number): string => new Date(Date.UTC(2026, month - 1, date, 8)).toISOString();

export const withSlip = { evidence: paper('Bank slip') };

export class Officers {
  private constructor(
    readonly server: SpawnedServer,
    readonly village: Village,
    private readonly people: ReadonlyMap<string, Client>,
  ) {}

  /** The coordinator acts for the first member, and the treasurer for the second. */
  static async on(server: SpawnedServer, memberCount = 5, hasCashier = false): Promise<Officers> {
    const village = await found(server, 'village', memberCount, [
      'coordinator',
      'treasurer',
      ...(hasCashier ? ['cashier' as const] : []),
    ]);
    const { coordinator, treasurer } = village.by;
    const people = new Map<string, Client>();
    for (const client of [coordinator, treasurer, ...village.members.map(({ by }) => by)])
      people.set(await personOf(client), client);
    if (hasCashier) people.set(await personOf(village.by.cashier), village.by.cashier);
    const officers = new Officers(server, village, people);
    for (const [index, personId] of [...people.keys()].slice(0, 2).entries()) {
      const mandate = { ...officers.firm(index), personId, scopes: ['COMMIT', 'BOOK'], evidence: paper(personId) };
      await officers.do('appointDelegate', mandate, coordinator);
    }
    return officers;
  }

  /** The input field that names the member with this index. */
  firm(index: number) {
    return { enterpriseId: this.village.members[index]!.enterpriseId };
  }

  party(index: number) {
    return { kind: 'MEMBER', id: this.firm(index).enterpriseId };
  }

  async goTo(month: number, date: number): Promise<void> {
    await moveClock(this.server, day(month, date));
    await caughtUp(this.server);
  }

  /** Sends a mutation. If it needs approval, the cashier or else the first person whom it waits for approves it. */
  async do(mutation: string, input: object, by = this.village.by.treasurer, selection = ''): Promise<Payload> {
    const payload = await by.does(mutation, input, `${selection} proposals { id noApprover waitsFor { id } }`);
    for (const proposal of payload['proposals']) {
      const approvers = (proposal.waitsFor as { id: string }[]).map(({ id }) => this.people.get(id));
      const second = approvers.find((person) => person === this.village.by.cashier) ?? approvers[0];
      if (!second) throw new Error(`Nobody can approve ${mutation}: ${proposal.noApprover}`);
      await second.does('decide', verdict({ proposals: [proposal] }));
    }
    await caughtUp(this.server);
    return payload;
  }

  /** The open items of a party, with the amounts as numbers. */
  async openItems(partyId: string): Promise<{ id: string; open: number }[]> {
    const query = `{ accountItems(first: 50, partyId: "${partyId}", open: true) { nodes { id open { amount } } } }`;
    const { nodes } = (await this.village.by.treasurer.ask(query)).accountItems;
    return nodes.map(({ id, open }: { id: string; open: { amount: string } }) => ({ id, open: Number(open.amount) }));
  }

  /** The coordinator enters the payments of the treasurer's firm. A negative amount is paid out. */
  pay(party: { kind: string; id: string }, amount: number, paidAt: string, paymentFields: object): Promise<Payload> {
    const { coordinator, treasurer } = this.village.by;
    const payment = { party, direction: amount > 0 ? 'IN' : 'OUT', amount: birr(Math.abs(amount).toFixed(2)), paidAt };
    const by = party.id === this.firm(1).enterpriseId ? coordinator : treasurer;
    return this.do('enterPayments', { payments: [{ ...payment, reference: 'Transfer', ...paymentFields }] }, by);
  }

  /** Adds a bank statement to the party's only payment. */
  async addEvidence(partyId: string): Promise<Payload> {
    const query = `{ accountItems(first: 1, partyId: "${partyId}", kinds: [PAYMENT_IN]) { nodes { id } } }`;
    const { accountItems } = await this.village.by.treasurer.ask(query);
    return this.do('addPaymentEvidence', { itemId: accountItems.nodes[0].id, evidence: paper('Statement') });
  }

  spend(category: string, amount: number, paidAt: string, reason: string, paperName: string): Promise<Payload> {
    return this.do('enterExpense', { category, amount: birr(amount), paidAt, reason, evidence: paper(paperName) });
  }

  async writeOff({ id }: { readonly id: string }, by = this.village.by.treasurer): Promise<void> {
    const [bill] = await this.openItems(id);
    await this.do('writeOff', { itemId: bill!.id, reason: 'It will never pay.' }, by);
  }
}
