// Runs the pages' built script in jsdom, without the features that the oldest browsers lack.
import { createRequire } from 'node:module';
import { eventually } from '../../support/harness/client';
import { removeNewerFeatures } from './newer-features';
import type * as Assets from '../../../apps/console/src/look/assets';

type Window = typeof globalThis & { close(): void };

const load = createRequire(__filename);
const { JSDOM } = load('jsdom') as { JSDOM: new (html: string, options: object) => { window: Window } };
const { asset, assets } = load('../../../dist/apps/console/src/look/assets.js') as typeof Assets;

/** Every supported browser has these, but jsdom does not. */
const addOlderFeatures = `
  CSS = { supports: () => true };
  navigator.sendBeacon = () => true;
  scrollTo = () => {};`;

let script: string;
const windows: Window[] = [];

beforeAll(async () => {
  script = await asset(assets.script)!.text();
});
afterEach(() => {
  for (const window of windows.splice(0)) window.close();
});

/** @param setUp code that runs before the script */
export function openWithScript(main: string, setUp = '') {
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
  for (const code of [addOlderFeatures, removeNewerFeatures, setUp, script]) window.eval(code);
  const browserPresses: string[] = [];
  window.addEventListener('submit', (event) => {
    if (!event.defaultPrevented) browserPresses.push(event.submitter?.id ?? 'unknown to scripts');
    event.preventDefault();
  });
  return {
    window,
    requests,
    /** The button of the next form that is left to the browser. */
    nextBrowserPress: () => eventually(async () => browserPresses.shift(), Boolean),
    find: (selector: string) => window.document.querySelector<HTMLElement>(selector)!,
    /** The fields that the script sends next. */
    nextRequest: () => eventually(async () => requests.shift(), Boolean),
  };
}
