import { hash } from 'node:crypto';
import { noop } from 'es-toolkit';
import { entriesOf, exported, purchase } from '@jointly/audit/testing';
import type { RecordedEvent } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { check } from '../check';
import { Views } from './views';

const t = translatorFor('en');
const title = '=1+1 <img src=x onerror=alert(1)>';
const story = purchase();
const baselineNumber = story.world.log.findIndex(({ type }) => type === 'BaselineDeclared') + 1;

/** The export of a purchase with a hostile title, whose baseline has this paper. */
function exportWith(paper: string): string[] {
  const evidence = { uri: 'file:paper', sha256: hash('sha256', paper) };
  const change = (event: RecordedEvent) => {
    if (event.type === 'BulkPurchaseOpened') return { ...event, data: { ...event.data, title } };
    return event.type === 'BaselineDeclared' ? { ...event, data: { ...event.data, evidence } } : event;
  };
  return exported(entriesOf(story.world.log.map(change)));
}

async function open(lines: readonly string[], papers: readonly string[] = []) {
  const log = new File([lines.join('\n')], 'log.ndjson');
  const files = papers.map((paper) => new File([paper], 'paper.pdf', { type: 'text/html' }));
  return new Views(await check({ log, kept: [], typed: '', papers: files }, t, noop), log.name, t);
}

describe('The views of the offline verifier', () => {
  it('keep a user’s text as text, in pages and in saved tables', async () => {
    const views = await open(exportWith(''));
    for (const view of ['day', 'months', 'compare'])
      for (const id of ['', story.id, story.members[0]]) {
        const { html } = await views.render(`#view=${view}&of=${id}`);
        expect([html.includes('&lt;img src=x'), html.includes('<img')]).toEqual([true, false]);
      }
    const { files } = await views.render('#view=day');
    expect(await files.at(-1)!.text()).toContain(`\r\n'${title},`);
  });

  it('show the same saving on a member’s own page as in the list of members', async () => {
    const views = await open(exportWith(''));
    const [, members] = (await views.render('#view=day')).files;
    const [totals] = (await views.render(`#view=day&of=${story.members[0]}`)).files;
    const [, saved] = new RegExp(`^${story.members[0]},([\\d.]+),`, 'm').exec(await members!.text())!;
    expect(Number(saved)).toBeGreaterThan(0);
    expect(await totals!.text()).toContain(`\r\nSaved (ETB),${saved}\r\n`);
  });

  it.each(['day=2026-02-30', 'day=x', 'day=0000-01-01', 'day=9999-12-31', 'from=0001-01-01', 'of=nobody', 'entry=-1'])(
    'answer the address with %s',
    async (field) => {
      const views = await open(exportWith(''));
      for (const view of ['day', 'months', 'compare', 'entry'])
        expect((await views.render(`#view=${view}&${field}&of=${story.members[0]}`)).html).toContain('<h2');
    },
  );

  it.each([
    ['%PDF-1.7', 'application/pdf', true],
    ['<script>alert(1)</script>', 'application/octet-stream', false],
    ['<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>', 'application/octet-stream', false],
  ])('give the paper %s the type %s, whatever its file says', async (paper, type, canBeOpened) => {
    const { html, files } = await (
      await open(exportWith(paper), [paper])
    ).render(`#view=entry&entry=${baselineNumber}`);
    expect(files.map((file) => file.type)).toEqual([type]);
    expect([html.includes('Open the paper'), html.includes('Save the paper')]).toEqual([canBeOpened, true]);
  });

  it('do not offer a changed paper as an entry’s paper', async () => {
    const views = await open(exportWith('%PDF-1.7 100'), ['%PDF-1.7 900']);
    const { html, files, outcome } = await views.render(`#view=entry&entry=${baselineNumber}`);
    expect([outcome, files, html]).toEqual(['bad', [], expect.stringContaining('is not among your files')]);
  });

  it('say in the verdict that papers are missing, and name them', async () => {
    const { html } = await (await open(exportWith('%PDF-1.7'), ['%PDF-1.7'])).render('');
    expect(html).toMatch(/<h2[^>]*>1 paper is missing\.[^]*The missing papers[^]*The paper of entry \d+, recorded on/);
  });

  it('name the cause of damage, fold its consequences away, and show no figures', async () => {
    const { html, isVerdict } = await (await open(exportWith('').toSpliced(19, 1))).render('#view=day');
    expect(isVerdict).toBe(true);
    expect(html).toMatch(/What is wrong<\/h3><ul><li>Entry 20 of reop is missing from the file\.<\/li><li>Rights and/);
    expect(html).toMatch(/<details><summary>What may follow from this[^]*number 20 of the sequence is missing/);
    expect(html).not.toContain('See savings');
  });
});
