// Corrected results of 0.1.0 that `now` in accepted.json can't express: the lines of a text, and figures whose
// `sequence` depends on whether the auditor's look has reached the read model.
import { Client } from '../support/harness/client';
import type { SpawnedServer } from '../support/harness/spawned-server';
import { fileOf } from './release';

interface Pinned {
  /** `at` is that of the entry in accepted.json. `lines` are all but DTSTAMP and PRODID. */
  readonly calendars: readonly { readonly at: string; readonly path: string; readonly lines: readonly string[] }[];
  readonly auditorsFigures: readonly { readonly at: string; readonly query: string; readonly data: object }[];
}

export const pinned = JSON.parse(fileOf('0.1.0', 'pinned.json').toString()) as Pinned;

export async function expectPinnedValues(server: SpawnedServer): Promise<void> {
  for (const { path, lines } of pinned.calendars) {
    const text = await (await fetch(server.url + path)).text();
    expect(text.split('\r\n').filter((line) => /^(?!DTSTAMP|PRODID)./.test(line))).toEqual(lines);
  }
  const auditor = await Client.of(server, 'auditor', 'reop');
  for (const { query, data } of pinned.auditorsFigures) expect(await auditor.ask(query)).toEqual(data);
}
