// Sends the forms of long pages as a browser would, and measures how long others wait meanwhile.
import { setTimeout as pause } from 'node:timers/promises';
import type { HttpPage } from '../console/driver/http-page';
import type { Client } from '../support/harness/client';

/** The fields that a browser sends with the first form for this mutation. Parsing long pages whole would take a minute. */
export function formFor(mutation: string, html: string): FormData | undefined {
  const form = html.split('<form').find((part) => part.includes(`name="do" value="${mutation}"`));
  if (!form) return undefined;
  const fields = new FormData();
  const markup = form.split('</form>')[0]!;
  for (const [, name, options] of markup.matchAll(/<select name="([^"]*)"(.*?)<\/select>/gs)) {
    const chosen = /<option[^>]* selected[^>]*>/.exec(options!) ?? /<option[^>]*>/.exec(options!);
    fields.append(name!, / value="([^"]*)"/.exec(chosen?.[0] ?? '')?.[1] ?? '');
  }
  for (const [input] of markup.matchAll(/<input[^>]*(?:type="hidden"| checked| name="cell\.)[^>]*>/g)) {
    const [name, value] = [/ name="([^"]*)"/, / value="([^"]*)"/].map((attribute) => attribute.exec(input)?.[1] ?? '');
    if (name) fields.append(name, value!.replaceAll('&quot;', '"').replaceAll('&amp;', '&'));
  }
  return fields;
}

export async function open(page: HttpPage, url: string, form?: FormData) {
  const answer = await page.fetch(new URL(url), form);
  const html = await answer.text();
  if (!answer.ok) throw new Error(`${url} answered ${answer.status}: ${html.slice(-2_000)}`);
  return { url: answer.url, html, reloadAfter: parseInt(answer.headers.get('refresh') ?? '') };
}

/** The longest time that somebody else waits for an answer meanwhile, in milliseconds. */
export async function longestWait(bystander: Client, work: Promise<unknown>): Promise<number> {
  let longest = 0;
  let isOver = false;
  const over = work.finally(() => (isOver = true));
  while (!isOver) {
    const start = performance.now();
    await bystander.ask('{ me { roles } }');
    longest = Math.max(longest, performance.now() - start);
    await Promise.race([over, pause(500)]);
  }
  return longest;
}
