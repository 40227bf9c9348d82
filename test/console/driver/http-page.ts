import { setTimeout as pause } from 'node:timers/promises';
import { requireSoundText } from '../../support/harness/broken-text';
import { caughtUp } from '../../support/harness/caught-up';
import { clutterIn } from './clutter';
import { newCookieJar, parse, type Element } from './dom';
import { submission } from './form';
import { checkNewForms } from './form-checks';
import { HttpLocator, type Tab } from './locator';
import type { Finder, Page } from './page';

type Body = FormData | URLSearchParams;

/** One person's browser without scripts: it keeps cookies, follows links and sends forms. */
export class HttpPage implements Page, Tab {
  /** The server's public address, if it has one. Forms have to come from there. */
  publicOrigin: string | undefined;
  /** Headers that each request gets in addition, as from a proxy. */
  furtherHeaders: Readonly<Record<string, string>> = {};
  readonly cookies = newCookieJar();
  private html = '';
  private parsed: Element | undefined;
  /** The addresses that were shown, the present one last. */
  private readonly history: string[] = [];
  private readonly whole = new HttpLocator(this);

  getByRole: Finder['getByRole'] = (...query) => this.whole.getByRole(...query);
  getByLabel: Finder['getByLabel'] = (...query) => this.whole.getByLabel(...query);
  getByText: Finder['getByText'] = (...query) => this.whole.getByText(...query);
  locator: Finder['locator'] = (...query) => this.whole.locator(...query);

  url = () => this.history.at(-1) ?? 'about:blank';
  content = async () => `<!doctype html>${this.root.outerHTML}`;
  goto = (url: string) => this.show(new URL(url));
  reload = () => this.goto(this.history.pop()!);
  goBack = () => this.goto(this.history.splice(-2)[0]!);

  /** A page is parsed only if the test looks at it. It has to be calm, so every stage that a spec reaches is checked. */
  get root(): Element {
    if (this.parsed) return this.parsed;
    const page = parse(this.html);
    const clutter = clutterIn(this.url().replace(/^\w+:\/\/[^/]+/, ''), page);
    if (clutter.length > 0) throw new Error(clutter.join('\n'));
    return (this.parsed = page);
  }

  async follow(link: Element): Promise<void> {
    const url = new URL(link.getAttribute('href')!, this.url());
    if (url.origin !== new URL(this.url()).origin) throw new Error(`This link leaves the server: ${url.href}`);
    await this.show(url);
  }

  async submit(form: Element, pressed: Element | undefined): Promise<void> {
    const { url, body } = submission(form, pressed, this.url());
    await this.show(url, body);
  }

  /** Fetches an address with this person's cookies, follows redirects, and leaves the page as it is. */
  async fetch(url: URL, body?: Body): Promise<Response> {
    const answer = await this.request(url, body);
    for (const cookie of answer.headers.getSetCookie()) this.cookies.setCookieSync(cookie, url.href);
    const location = answer.headers.get('location');
    if (!location) return answer;
    await answer.arrayBuffer();
    return this.fetch(new URL(location, url));
  }

  /** Sends one request with this person's cookies, and keeps none of the cookies in the answer. */
  private async request(url: URL, body?: Body, ownHeaders = {}): Promise<Response> {
    const headers = {
      accept: 'text/html',
      'accept-encoding': 'identity',
      'accept-language': 'en-US',
      cookie: this.cookies.getCookieStringSync(url.href),
      ...this.furtherHeaders,
      ...ownHeaders,
    };
    const sent = body
      ? { method: 'POST', body, headers: { ...headers, origin: this.publicOrigin ?? url.origin } }
      : { headers };
    const answer = await fetch(url, { ...sent, redirect: 'manual' });
    // A busy server says that it did nothing, and when to ask again.
    const isBusy = answer.status === 503 && (await answer.clone().text()).includes('Please wait a moment');
    if (!isBusy) return answer;
    await answer.arrayBuffer();
    await pause(Number(answer.headers.get('retry-after')) * 1_000);
    return this.request(url, body, ownHeaders);
  }

  private async show(url: URL, body?: Body) {
    // A person is slower than the server: by the next click, it has done all that follows from the last one.
    await caughtUp({ url: url.origin });
    const answer = await this.fetch(url, body);
    this.html = await answer.text();
    this.parsed = undefined;
    requireSoundText(answer.url, this.html);
    this.history.push(answer.url);
    await checkNewForms(new URL(answer.url), this.html, (...request) => this.request(...request));
    return { status: () => answer.status };
  }
}
