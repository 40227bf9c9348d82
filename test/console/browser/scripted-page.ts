// Runs the pages' built script in jsdom, without the features that the oldest browsers lack.
import { createRequire } from 'node:module';
import { eventually } from '../../support/harness/client';
import type * as Assets from '../../../apps/console/src/look/assets';

type Window = typeof globalThis & { close(): void };

const load = createRequire(__filename);
const { JSDOM } = load('jsdom') as { JSDOM: new (html: string, options: object) => { window: Window } };
const { asset, assets } = load('../../../dist/apps/console/src/look/assets.js') as typeof Assets;

/** Before Chrome 112 and Safari 16.4, `FormData` ignores the pressed button. */
const removeNewerFeatures = `FormData = class extends FormData { constructor(form) { super(form) } }`;

let script: string;
const windows: Window[] = [];

beforeAll(async () => {
  script = await asset(assets.script)!.text();
});
afterEach(() => {
  for (const window of windows.splice(0)) window.close();
});

export function openWithScript(main: string) {
  const { window } = new JSDOM(`<html lang="en"><main>${main}</main>`, {
    url: 'http://localhost/village',
    runScripts: 'outside-only',
  });
  windows.push(window);
  const requests: string[] = [];
  window.fetch = (_url, options) => {
    requests.push(new URLSearchParams([...(options!.body as URLSearchParams)]).toString());
    return new Promise(() => {});
  };
  window.eval(removeNewerFeatures);
  window.eval(script);
  return {
    find: (selector: string) => window.document.querySelector<HTMLElement>(selector)!,
    /** The fields that the script sends next. */
    nextRequest: () => eventually(async () => requests.shift(), Boolean),
  };
}
