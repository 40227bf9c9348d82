import type { SpawnedServer } from '../../support/harness/spawned-server';
import type { Receivers } from './receivers';

/** A member's telephone: its browser opens the link in a message, and signs in by the code that is sent to it. */
export class Phone {
  private cookie = '';

  constructor(
    private readonly server: SpawnedServer,
    private readonly receivers: Receivers,
    private readonly number: string,
    /** The link in the newest message. */
    private link: URL,
  ) {}

  /** Enters the member's quantity on the page behind the link. It asks for the price first, as the form does. */
  async takes(quantity: string): Promise<void> {
    if (!this.cookie) await this.signIn();
    const typed = { 'quantity.value': quantity };
    const priced = await this.send(this.link, { ...readHiddenFields(await this.page()), ...typed, ask: 'price' });
    const { status } = await this.send(this.link, { ...readHiddenFields(await priced.text()), ...typed });
    if (status !== 303) throw new Error(`The answer of ${this.number} was not taken: ${status}.`);
  }

  private async signIn(): Promise<void> {
    const to = /name="to" value="(.*?)"/.exec(await this.page())![1]!;
    const then = this.link.pathname + this.link.search;
    await this.send('/enter', { to, then });
    const isCode = ({ type, to }: Receivers['posts'][number]) => type === 'sign_in.code' && to === this.number;
    await this.receivers.until(() => this.receivers.posts.some(isCode), `code for ${this.number}`);
    const { code } = this.receivers.posts.find(isCode)!.parts;
    const entered = await this.send('/enter', { code: code!, then });
    this.cookie = entered.headers.getSetCookie()[0]!.split(';')[0]!;
  }

  private async page(): Promise<string> {
    return (await fetch(this.at(this.link), { headers: { cookie: this.cookie } })).text();
  }

  private send(to: URL | string, fields: Readonly<Record<string, string>>): Promise<Response> {
    const body = new FormData();
    for (const [name, value] of Object.entries(fields)) body.append(name, value);
    const headers = { origin: this.receivers.settings['JOINTLY_PUBLIC_URL']!, cookie: this.cookie };
    return fetch(this.at(to), { method: 'POST', redirect: 'manual', headers, body });
  }

  /** The links begin with the public address, which leads to no server here. */
  private at(to: URL | string): string {
    return `${this.server.url}${typeof to === 'string' ? to : to.pathname + to.search}`;
  }
}

/** Reads the hidden fields of the form with which a member answers. */
function readHiddenFields(page: string): Record<string, string> {
  const form = /<form[^>]* id="answer".*?<\/form>/s.exec(page)?.[0] ?? '';
  const fields = form.matchAll(/<input type="hidden" name="(.*?)" value="(.*?)"/g);
  return Object.fromEntries([...fields].map(([, name, value]) => [name!, value!.replaceAll('&quot;', '"')]));
}
