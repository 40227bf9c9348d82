// Law 17, for Home as a real server shows it. Home has notices and tasks that the API's list of tasks lacks.
import { rmSync } from 'node:fs';
import { flatMapAsync } from 'es-toolkit';
import { coordinator, delegateOf, testAssociation, treasurer } from '@jointly/domain/testing';
import type { PersonId } from '@jointly/kernel';
import { parse } from '../../../../console/driver/dom';
import { caughtUp } from '../../../../support/harness/caught-up';
import { Client, moveClock } from '../../../../support/harness/client';
import { signedIn, type Browsing } from '../../../../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../../../../support/harness/spawned-server';
import { writeDataDirectory } from '../../data-directory';
import { members } from '../../founding';
import type { Play } from '../../play';
import { Breach, type Law } from '../law';
import { playUntilAllIsOver } from './afterwards';

const people = [coordinator, treasurer, ...members.map(delegateOf)];

/** A link of a task or a notice on somebody's Home. */
interface Line {
  readonly person: PersonId;
  readonly text: string;
  readonly href: string;
  readonly isNotice: boolean;
}

const describeLine = ({ person, text, href }: Line): string => `${person} reads "${text}", which leads to ${href}`;

/** A supply agreement is no joint action. While it runs, Home offers to open its next round. */
const isAboutJointAction = ({ href }: Line): boolean =>
  !href.includes('/agreement_') &&
  /\/(purchases|rounds|sales|equipment|campaigns|consortia|meetings)\/\w+_|\/recorded(?!\/(new|import))/.test(href);

async function readHome(person: PersonId, open: Browsing): Promise<Line[]> {
  const answer = await open(`/${testAssociation}`);
  if (!answer.ok) throw new Breach(`The Home of ${person} answers ${answer.status}.`);
  const links = parse(await answer.text()).querySelectorAll('main .task a[href], main .notice a[href]');
  return [...links].map((link) => ({
    person,
    text: link.closest('.task, .notice')!.textContent.trim(),
    href: link.getAttribute('href')!,
    isNotice: link.closest('.notice') !== null,
  }));
}

/** Starts a server on the log of a play, and lets `look` read each person's Home. Returns the faults that it finds. */
async function lookAtHomes(played: Play, look: (lines: Line[], open: Browsing) => Promise<string[]>) {
  const directory = freshDirectory();
  await writeDataDirectory(played.fork(), directory, Infinity, people);
  const server = await SpawnedServer.here(directory);
  try {
    await moveClock(server, played.now);
    await caughtUp(server);
    const faults = [];
    for (const person of people) {
      const open = await signedIn(server, await Client.of(server, person, testAssociation));
      faults.push(...(await look(await readHome(person, open), open)));
    }
    if (faults.length > 0) throw new Breach(faults.slice(0, 8).join('\n'), played);
  } finally {
    await server.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

const listBrokenLinks = (lines: Line[], open: Browsing) =>
  flatMapAsync(lines, async (line) => {
    const { status } = await open(line.href.replace(/#.*/, ''));
    return status < 400 ? [] : [`${describeLine(line)}, and that answers ${status}.`];
  });

export const homeStaysFresh: Law = {
  title: 'Law 17, Home shows nothing stale',
  isSlow: true,
  async check(played) {
    await lookAtHomes(played.play, listBrokenLinks);
    await lookAtHomes(await playUntilAllIsOver(played), async (lines) =>
      lines.filter(isAboutJointAction).map((line) => `90 days after all is over, ${describeLine(line)}.`),
    );
  },
};
