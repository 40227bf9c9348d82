import { createHash } from 'node:crypto';
import { sortBy } from 'es-toolkit';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { differences, type Release } from '../release';
import { alignLists } from './growing-lists';
import type { Access, Call, ClockMove, Recorded, Route } from './recording';
import { Sender, type Body } from './sender';

/** Withheld fields are listed as they are refused, so their order is not promised. */
function sortWithheld(answer: object): object {
  const { withheld } = answer as NonNullable<Body['extensions']>;
  return withheld ? { ...answer, withheld: sortBy(withheld, [({ path }) => String(path)]) } : answer;
}

/** Sends recorded requests to today's server. Each public method returns where the answers differ. */
export class Program {
  private readonly sender: Sender;

  constructor(
    private readonly release: Release,
    private readonly server: SpawnedServer,
    access: Access,
  ) {
    this.sender = new Sender(server, access);
  }

  async request(routes: readonly Route[]): Promise<string[]> {
    const found: string[] = [];
    for (const route of routes) found.push(...this.compare('route', route, await this.sender.request(route)));
    return found;
  }

  /** @param prefix how the places of these answers begin in accepted.json */
  async send(steps: readonly (Call | ClockMove)[], prefix = 'answer'): Promise<string[]> {
    const found: string[] = [];
    for (const step of steps) {
      const answer = await this.sender.send(step);
      if ('clock' in step) continue;
      found.push(...this.compare(prefix, step, answer));
      if (step.paper && step.paper !== (await this.hashPaper(answer))) found.push(`${step.name} has another paper`);
    }
    return found;
  }

  private compare(prefix: string, { name, answer, grows }: Recorded, current: object): string[] {
    const released = sortWithheld(answer);
    const comparable = grows ? alignLists(released, current) : sortWithheld(current);
    return differences(this.release, `${prefix} ${name}`, released, comparable);
  }

  private async hashPaper(answer: object): Promise<string> {
    const [path = '/evidence'] = /\/evidence\/[^"]+/.exec(JSON.stringify(answer)) ?? [];
    const bytes = await (await fetch(this.server.url + path)).arrayBuffer();
    return createHash('sha256').update(Buffer.from(bytes)).digest('hex');
  }
}
